import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js';

/** The end of a line without the zero bytes of UTF-16. It's too long to be Chinese text by chance. */
const EIGHT_BIT_LINE = /[ -~]{2}\r\n(?!\0)|[ -~]{10}(?:\n(?!\0)|$)/;
const LAST_LATIN_LETTER = '\u024f';
const CHUNK_LENGTH = 8_192;

/**
 * Decodes a log or a configuration in UTF-8, UTF-16 or Windows-1252, and never fails. Statistical detectors such as
 * chardet misread these files, because they are almost all ASCII.
 */
export function decodeLeniently(bytes: Uint8Array): string {
  const marked = getBOMEncoding(bytes);
  const encoding = marked ?? guessUnmarkedEncoding(bytes);
  if (encoding === 'utf-8') return removeNuls(decodeUtf8OrAnsi(bytes));
  const hasAppendedLines = EIGHT_BIT_LINE.test(new TextDecoder('windows-1252').decode(bytes));
  if (hasAppendedLines) return removeNuls(decodeUtf8OrAnsi(bytes.subarray(marked === null ? 0 : 2)));
  return removeNuls(legacyHookDecode(bytes, encoding));
}

/** In UTF-16, an ASCII first character has one zero byte. */
function guessUnmarkedEncoding([first, second]: Uint8Array): string {
  if (first !== 0 && second === 0) return 'utf-16le';
  return first === 0 && second !== 0 ? 'utf-16be' : 'utf-8';
}

function decodeUtf8OrAnsi(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    const text = legacyHookDecode(bytes);
    return isMostlyInvalid(text) ? legacyHookDecode(bytes, 'windows-1252') : text;
  }
}

/** Tells Windows-1252 from UTF-8 with a stray or cut byte. Its bytes can be valid by chance, but rarely as a Latin letter. */
function isMostlyInvalid(utf8: string): boolean {
  let balance = 0;
  for (const [character] of utf8.matchAll(/\P{ASCII}/gu)) {
    if (character === '\ufffd') balance += 2;
    else balance -= character <= LAST_LATIN_LETTER ? 2 : 1;
  }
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
