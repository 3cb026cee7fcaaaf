import { crc32, deflateSync } from 'node:zlib';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { linkIn, withLink } from '../../../src/features/share/pictureLink.ts';

const LINK = '#/play?s=naive&r=3&t=862.5&e=7';
const ADDRESS = `https://example.org/lockstep/${LINK}`;

function chunkOf(kind: string, content: Uint8Array): Buffer {
  const inside = Buffer.concat([Buffer.from(kind), content]);
  const numbers = Buffer.alloc(8);
  numbers.writeUInt32BE(content.length, 0);
  numbers.writeUInt32BE(crc32(inside), 4);
  return Buffer.concat([numbers.subarray(0, 4), inside, numbers.subarray(4)]);
}

/** One grey pixel. */
const PIXEL = Buffer.concat([
  Buffer.from('89504e470d0a1a0a', 'hex'),
  chunkOf('IHDR', Buffer.from('00000001000000010800000000', 'hex')),
  chunkOf('IDAT', deflateSync(Buffer.from([0, 128]))),
  chunkOf('IEND', Buffer.alloc(0)),
]);
/** The same with a text of somebody's. */
const withText = (text: string) =>
  Buffer.concat([PIXEL.subarray(0, 33), chunkOf('tEXt', Buffer.from(text, 'latin1')), PIXEL.subarray(33)]);

test('a picture carries its link as the standard has it, and gives it back', () => {
  const picture = withLink(PIXEL, ADDRESS);
  expect(Buffer.from(picture)).toEqual(withText(`URL\0${ADDRESS}`));
  expect(linkIn(picture)).toBe(LINK);
  expect(linkIn(PIXEL)).toBeUndefined();
});

test.each([
  ['another address', 'URL\0https://example.org/'],
  ['a script', 'URL\0javascript:alert(1)'],
  ['a link with a line break', `URL\0${LINK}\nmore`],
  ['a text of another kind', `Comment\0${ADDRESS}`],
  ['a link that is too long', `URL\0${ADDRESS}${'a'.repeat(30_000)}`],
])('%s in a picture is no link', (_, text) => {
  expect(linkIn(withText(text))).toBeUndefined();
});

test('whatever a file holds, its link begins with #/ and has plain letters alone', () => {
  const whole = withLink(PIXEL, ADDRESS);
  const damaged = fc
    .record({ at: fc.nat(whole.length), gone: fc.nat(20), instead: fc.uint8Array({ maxLength: 12 }) })
    .map(({ at, gone, instead }) => Buffer.concat([whole.subarray(0, at), instead, whole.subarray(at + gone)]));
  fc.assert(
    fc.property(fc.oneof(damaged, fc.uint8Array({ maxLength: 200 })), (bytes) => {
      expect(linkIn(bytes) ?? '#/').toMatch(/^#\/[!-~]*$/);
    }),
    { seed: 7, numRuns: 2_000 },
  );
});
