import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import * as sorted from '#engine/simulation/kernel/sortedMap.ts';

it('agrees with a sorted Map, and leaves earlier versions unchanged', async () => {
  const edits = fc.array(fc.tuple(fc.nat(30), fc.option(fc.nat())), { maxLength: 60, size: 'max' });
  await fc.assert(
    fc.property(edits, (list) => {
      const model = new Map<number, number>();
      let map: sorted.SortedMap<number>;
      const versions = list.map(([key, value]) => {
        if (value === null) model.delete(key);
        else model.set(key, value);
        map = value === null ? sorted.remove(map, key) : sorted.set(map, key, value);
        return { map, entries: [...model].sort(([a], [b]) => a - b) };
      });
      for (const { map, entries } of versions) {
        const values = entries.map(([, value]) => value);
        expect(entries.map(([key]) => sorted.get(map, key))).toEqual(values);
        expect([sorted.slice(map), sorted.slice(map, 2, 5)]).toEqual([values, values.slice(2, 5)]);
        expect(sorted.find(map, (value) => value % 3 === 0)).toBe(values.find((value) => value % 3 === 0));
        expect(sorted.lastKey(map)).toBe(entries.at(-1)?.[0]);
      }
    }),
    { numRuns: 30 },
  );
});

it('stays balanced when keys come in order', () => {
  const getDepth = (map: sorted.SortedMap<number>): number =>
    map ? 1 + Math.max(getDepth(map.left), getDepth(map.right)) : 0;
  let map: sorted.SortedMap<number>;
  for (let key = 1; key <= 10_000; key++) map = sorted.set(map, key, key);
  expect(getDepth(map)).toBeLessThan(50);
});
