import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import type { Checked } from './types.ts';
import { accept, refuse } from './validation.ts';

/** Decodes a file by its byte order mark, or else as UTF-8. Other encodings are ambiguous, so they are rejected. */
export function decodeText(bytes: Uint8Array, name: string): Checked<string> {
  // UTF-16 without a byte order mark can be valid UTF-8, in which every other character is NUL.
  if (bytes.subarray(0, 2).includes(0)) return refuseEncoding(name, 1);
  try {
    return accept(new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true }).decode(bytes));
  } catch {
    const validStart = legacyHookDecode(bytes).split('\ufffd', 1)[0]!;
    return refuseEncoding(name, validStart.split('\n').length);
  }
}

const refuseEncoding = (name: string, line: number) =>
  refuse(`line ${line}`, `${name} is not text in UTF-8 (line ${line}): save it with the encoding UTF-8`);
