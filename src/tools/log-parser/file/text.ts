import { decodeLeniently, removeNuls } from '#common/utils/decodeLeniently.ts';
import { IS_WORK_FILE, isWorkFile } from '#engine/simulation/scenarios/workFileFormat.ts';
import { NOT_A_LOG } from './isLog.ts';
import { LogParseError } from './logParseError.ts';

const startsWith = (bytes: Uint8Array, ...signature: readonly number[]): boolean =>
  signature.every((byte, index) => bytes[index] === byte);

/** ANSI colour codes and Markdown code fences. */
const DECORATION = /[^\P{Cc}\s]\[[\d;]*m|^```.*$/gmu;

/** Non-breaking spaces, which browsers write before "PM". */
const NON_BREAKING_SPACES = /[\u00a0\u202f]/g;

export function decodeLogText(file: Uint8Array | string): string {
  if (isWorkFile(file)) throw new LogParseError('file', `This file ${IS_WORK_FILE}.`);
  if (typeof file !== 'string') {
    if (startsWith(file, 0x50, 0x4b, 0x03, 0x04))
      throw new LogParseError(
        'file',
        `This ${NOT_A_LOG}, but a ZIP file, an Excel workbook or another Office file. Unpack it, or save the sheet as CSV.`,
      );
    if (startsWith(file, 0x1f, 0x8b))
      throw new LogParseError('file', 'This file is compressed (gzip). Unpack it first.');
  }
  const text = (typeof file === 'string' ? removeNuls(file) : decodeLeniently(file))
    .replace(/^\ufeff/, '')
    .replace(DECORATION, '')
    .replace(NON_BREAKING_SPACES, ' ');
  if (!/\S/.test(text)) throw new LogParseError('file', 'The file is empty.');
  return text;
}
