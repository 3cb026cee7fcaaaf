import { crc32, deflateSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { embedLinkInPng, extractLinkFromPng } from '#page/features/share/pictureLink.ts';

const LINK = '#/play?s=naive&r=3&t=862.5&e=7';
const FULL_URL = `https://example.org/lockstep/${LINK}`;

function createChunk(kind: string, content: Uint8Array): Buffer {
  const inside = Buffer.concat([Buffer.from(kind), content]);
  const numbers = Buffer.alloc(8);
  numbers.writeUInt32BE(content.length, 0);
  numbers.writeUInt32BE(crc32(inside), 4);
  return Buffer.concat([numbers.subarray(0, 4), inside, numbers.subarray(4)]);
}

/** One grey pixel. */
const PIXEL = Buffer.concat([
  Buffer.from('89504e470d0a1a0a', 'hex'),
  createChunk('IHDR', Buffer.from('00000001000000010800000000', 'hex')),
  createChunk('IDAT', deflateSync(Buffer.from([0, 128]))),
  createChunk('IEND', Buffer.alloc(0)),
]);
/** The same PNG with a tEXt chunk. */
const withText = (text: string) =>
  Buffer.concat([PIXEL.subarray(0, 33), createChunk('tEXt', Buffer.from(text, 'latin1')), PIXEL.subarray(33)]);

test('writes the link as a standard tEXt chunk, and reads it back', () => {
  const picture = embedLinkInPng(PIXEL, FULL_URL);
  expect(Buffer.from(picture)).toEqual(withText(`URL\0${FULL_URL}`));
  expect(extractLinkFromPng(picture)).toBe(LINK);
  expect(extractLinkFromPng(PIXEL)).toBeUndefined();
});

test.each([
  ['another address', 'URL\0https://example.org/'],
  ['a script', 'URL\0javascript:alert(1)'],
  ['a link with a line break', `URL\0${LINK}\nmore`],
  ['a text of another kind', `Comment\0${FULL_URL}`],
  ['a link that is too long', `URL\0${FULL_URL}${'a'.repeat(30_000)}`],
])('rejects %s in a PNG', (_, text) => {
  expect(extractLinkFromPng(withText(text))).toBeUndefined();
});

test('for any bytes, the link starts with #/ and is printable ASCII', async () => {
  const whole = embedLinkInPng(PIXEL, FULL_URL);
  const damaged = fc
    .record({ at: fc.nat(whole.length), gone: fc.nat(20), instead: fc.uint8Array({ maxLength: 12 }) })
    .map(({ at, gone, instead }) => Buffer.concat([whole.subarray(0, at), instead, whole.subarray(at + gone)]));
  await fc.assert(
    fc.property(fc.oneof(damaged, fc.uint8Array({ maxLength: 200 })), (bytes) => {
      expect(extractLinkFromPng(bytes) ?? '#/').toMatch(/^#\/[!-~]*$/);
    }),
    { numRuns: 2_000 },
  );
});
