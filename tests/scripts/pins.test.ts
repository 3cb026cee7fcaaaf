import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { listDistinctCases, pack, type Snapshot, unpack } from '../../scripts/pins/snapshots.ts';
import { getPinPath, PIN_KINDS, packPins, readPins } from '../../scripts/pins/store.ts';

const toSnapshots = (contents: readonly unknown[]) =>
  contents.map((content, minor): Snapshot => [`1.${minor}.0`, content]);

test('stores each name of a set once, with the releases that have it', () => {
  const snapshots = toSnapshots([{ ids: ['a', 'b'] }, { ids: ['a', 'b'] }, { ids: ['a', 'c'] }, { ids: ['a', 'b'] }]);
  const packed = pack(snapshots, /ids/);
  expect(packed.pins).toEqual({ ids: { '@1.0.0+': ['a'], '@1.0.0-1.1.0, 1.3.0+': ['b'], '@1.2.0': ['c'] } });
  expect(unpack(packed)).toEqual(snapshots);
});

test('a set in another order is no change', () => {
  const { pins } = pack(toSnapshots([{ ids: ['a', 'b'] }, { ids: ['b', 'a'] }]), /ids/);
  expect(pins).toEqual({ '@1.0.0+': { ids: ['a', 'b'] } });
});

test('any snapshots round-trip, with the order of their lists', async () => {
  // Few keys and values, so that the releases overlap.
  const { json } = fc.letrec((tie) => ({
    json: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(null, false, 0, 'a'),
      fc.array(tie('json'), { maxLength: 2 }),
      fc.dictionary(fc.constantFrom('a', 'b'), tie('json')),
    ),
  }));
  await fc.assert(
    fc.property(fc.array(json, { maxLength: 6 }).map(toSnapshots), (snapshots) => {
      expect(unpack(JSON.parse(JSON.stringify(pack(snapshots))))).toEqual(snapshots);
    }),
    { numRuns: 500 },
  );
});

test.each(['@1.0.1+', '@1.0.0-1.9.0', '@1.1.0-1.0.0'])('the range %s throws instead of dropping its pins', (key) => {
  expect(() => unpack({ releases: ['1.0.0', '1.1.0'], pins: { [key]: 1 } })).toThrow(key);
});

test.each(['@1.0.0', '[0]'])('refuses the key %s, which would be read back as something else', (key) => {
  expect(() => pack(toSnapshots([{ [key]: 1 }]))).toThrow(key);
});

test.each(PIN_KINDS)('a release that changes nothing adds nothing to %s', (kind) => {
  const snapshots = readPins(kind);
  const { pins } = packPins(kind, [...snapshots, ['99.0.0', snapshots.at(-1)![1]]]);
  expect(pins).toEqual(JSON.parse(readFileSync(getPinPath(kind), 'utf8')).pins);
});

test('lists a case once, under its first release, and again if it has changed', () => {
  const snapshots = toSnapshots([
    { line: 'a', status: 0 },
    { status: 0, line: 'a' },
    { line: 'a', status: 1 },
  ]);
  expect(listDistinctCases(snapshots, (content) => [content])).toEqual([snapshots[0], snapshots[2]]);
});
