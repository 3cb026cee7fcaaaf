import { IS_WORK_FILE, isWorkFile } from '../../simulation/scenarios/workFileFormat.ts';
import { NOT_A_LOG } from './isLog.ts';
import { LogParseError } from './logParseError.ts';

const startsWith = (bytes: Uint8Array, ...signature: readonly number[]): boolean =>
  signature.every((byte, index) => bytes[index] === byte);

/** Detects UTF-16 (Excel's "Unicode text") by its byte order mark. Invalid UTF-8 later falls back to Windows-1252. */
function detectEncoding(bytes: Uint8Array): string {
  if (startsWith(bytes, 0xff, 0xfe)) return 'utf-16le';
  if (startsWith(bytes, 0xfe, 0xff)) return 'utf-16be';
  return 'utf-8';
}

function decode(bytes: Uint8Array): string {
  try {
    return new TextDecoder(detectEncoding(bytes), { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

/** ANSI colour codes and Markdown code fences. */
const DECORATION = /[^\P{Cc}\s]\[[\d;]*m|^```.*$/gmu;

/** Non-breaking spaces, which browsers write before "PM". */
const NON_BREAKING_SPACES = /[\u00a0\u202f]/g;

const CHUNK_LENGTH = 8_192;

/** They are half of a UTF-16 file without a byte order mark. One `replaceAll` would need gigabytes for so many. */
function removeNulCharacters(text: string): string {
  if (!text.includes('\0')) return text;
  const chunks: string[] = [];
  for (let start = 0; start < text.length; start += CHUNK_LENGTH) {
    const chunk = text.slice(start, start + CHUNK_LENGTH);
    chunks.push(chunk.split('\0').join(''));
  }
  return chunks.join('');
}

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
  const undecorated = (typeof file === 'string' ? file : decode(file))
    .replace(/^\ufeff/, '')
    .replace(DECORATION, '')
    .replace(NON_BREAKING_SPACES, ' ');
  const text = removeNulCharacters(undecorated);
  if (!/\S/.test(text)) throw new LogParseError('file', 'The file is empty.');
  return text;
}
