import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js';

const LINE_FEED = 0x0a;
const CHUNK_LENGTH = 8_192;

/**
 * Decodes a log or a configuration in UTF-8, UTF-16 or Windows-1252, and never fails. Statistical detectors such as
 * chardet misread these files, because they are almost all ASCII.
 */
export function decodeLeniently(bytes: Uint8Array): string {
  const marked = getBOMEncoding(bytes);
  const encoding = marked ?? guessUnmarkedEncoding(bytes);
  if (encoding === 'utf-8') return removeNuls(decodeUtf8OrAnsi(bytes));
  if (hasAppendedBytes(bytes, encoding)) return removeNuls(decodeUtf8OrAnsi(bytes.subarray(marked === null ? 0 : 2)));
  return removeNuls(legacyHookDecode(bytes, encoding));
}

/** In UTF-16, an ASCII first character has one zero byte. */
function guessUnmarkedEncoding([first, second]: Uint8Array): string {
  if (first !== 0 && second === 0) return 'utf-16le';
  return first === 0 && second !== 0 ? 'utf-16be' : 'utf-8';
}

/** Whether a program has appended 8-bit lines to a UTF-16 file: they end it, or have shifted its end by a byte. */
function hasAppendedBytes(bytes: Uint8Array, encoding: string): boolean {
  if (bytes.at(-1) === LINE_FEED) return bytes.at(-2) !== 0;
  return encoding === 'utf-16le' && bytes.at(-1) === 0 && bytes.length % 2 === 1;
}

function decodeUtf8OrAnsi(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    const text = legacyHookDecode(bytes);
    return isMostlyInvalid(text) ? legacyHookDecode(bytes, 'windows-1252') : text;
  }
}

/** Tells Windows-1252 from UTF-8 with a stray byte or a character cut off. */
function isMostlyInvalid(utf8: string): boolean {
  let balance = 0;
  for (const [character] of utf8.matchAll(/\P{ASCII}/gu)) balance += character === '\ufffd' ? 1 : -1;
  return balance > 0;
}

/** NULs are padding, or half of the UTF-16 that PowerShell appended. One `replaceAll` would need gigabytes for so many. */
export function removeNuls(text: string): string {
  if (!text.includes('\0')) return text;
  const chunks: string[] = [];
  for (let start = 0; start < text.length; start += CHUNK_LENGTH) {
    const chunk = text.slice(start, start + CHUNK_LENGTH);
    chunks.push(chunk.split('\0').join(''));
  }
  return chunks.join('');
}
