import { describe, expect, test } from 'vitest';
import { decodeConfig } from '#tools/config-check/reader/decode.ts';
import { decodeLogText } from '#tools/log-parser/file/text.ts';

const join = (...parts: readonly (string | Uint8Array | readonly number[])[]) =>
  Buffer.concat(parts.map((part) => Buffer.from(part as string)));
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

const ENGLISH = 'the worker has started the next job\r\n';
const ACCENT = 'José\r\n';
const RUSSIAN = '# Очередь заказов\r\n';

const CASES: readonly (readonly [form: string, bytes: Uint8Array, text: string])[] = [
  ['UTF-8 with one late accent', join(ENGLISH.repeat(20_000), ACCENT), ENGLISH.repeat(20_000) + ACCENT],
  ['UTF-8 with replacement characters', join('\ufffd\ufffd', ACCENT), `\ufffd\ufffd${ACCENT}`],
  ['UTF-8 that is cut inside a character', join(ACCENT, [0xc3]), `${ACCENT}\ufffd`],
  ['UTF-8 with a stray byte', join(ACCENT, [0xff], ENGLISH), `${ACCENT}\ufffd${ENGLISH}`],
  ['Windows-1252', join('Jos', [0xe9], ' 5 ', [0x80]), 'José 5 €'],
  ['Windows-1252 with a pair that is valid UTF-8', join([0x84], 'F', [0xfc, 0xdf, 0x93]), '„Füß“'],
  ['Windows-1252 with one such pair and one invalid byte', join([0x84], 'gro', [0xdf, 0x93]), '„groß“'],
  ['big-endian UTF-16 that ends with the byte of a line feed', utf16('\ufeff# 以上').swap16(), '# 以上'],
  ['UTF-16 with Chinese lines whose bytes are all ASCII', utf16('\ufeff# 中中中中中中\n'), '# 中中中中中中\n'],
  ['ASCII after one NUL', join([0], ENGLISH.trim()), ENGLISH.trim()],
  [
    'unmarked UTF-16 around a line of even length',
    join(utf16(ENGLISH), 'done\r\n', utf16(ENGLISH)),
    `${ENGLISH}done\r\n${ENGLISH}`,
  ],
  ['unmarked UTF-16 before an unfinished line', join(utf16(ENGLISH), ENGLISH.trim()), ENGLISH + ENGLISH.trim()],
  ['UTF-16', utf16(`\ufeff${RUSSIAN}`), RUSSIAN],
  ['big-endian UTF-16', utf16(`\ufeff${RUSSIAN}`).swap16(), RUSSIAN],
  ['UTF-16 without a byte order mark', utf16(RUSSIAN), RUSSIAN],
  ['big-endian UTF-16 without a byte order mark', utf16(RUSSIAN).swap16(), RUSSIAN],
  ['UTF-16 that is cut inside a character', utf16(`\ufeff${RUSSIAN}x`).subarray(0, -1), `${RUSSIAN}\ufffd`],
  ['big-endian UTF-16 that is cut', utf16(`\ufeff${RUSSIAN}x`).swap16().subarray(0, -1), `${RUSSIAN}\ufffd`],
  ['NUL padding', join(new Uint8Array(511), RUSSIAN, new Uint8Array(512)), RUSSIAN],
  ['UTF-8 that PowerShell appended to', join(RUSSIAN, utf16(ENGLISH)), RUSSIAN + ENGLISH],
  ['UTF-16 that cmd appended to', join(utf16(`\ufeff${ACCENT}`), 'done\r\n'), `${ACCENT}done\r\n`],
  [
    'UTF-16 that cmd and then PowerShell appended to',
    join(utf16(`\ufeff${ACCENT}`), 'end\r\n', utf16(ENGLISH)),
    `${ACCENT}end\r\n${ENGLISH}`,
  ],
];

describe.each(CASES)('%s', (_, bytes, text) => {
  test('is decoded as a log', () => {
    expect(decodeLogText(bytes)).toBe(text);
  });

  test('is decoded as a configuration', () => {
    expect(decodeConfig('a', bytes)).toEqual({ name: 'a', text });
  });
});
