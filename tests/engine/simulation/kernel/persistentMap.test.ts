import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hashText32 } from '#engine/simulation/kernel/mix32.ts';
import { createPersistentMap, emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { countNewObjects } from '../../../support/reachability.ts';

type Key = string | number;

/** Pairs of strings with the same 32-bit hash, found by brute force. */
const COLLIDING = (() => {
  const seen = new Map<number, string>();
  const pairs: [string, string][] = [];
  for (let i = 0; pairs.length < 3 && i < 1_000_000; i += 1) {
    const text = `job:${i}`;
    const hash = hashText32(text);
    const other = seen.get(hash);
    if (other === undefined) seen.set(hash, text);
    else pairs.push([other, text]);
  }
  return pairs;
})();

const key: fc.Arbitrary<Key> = fc.oneof(
  fc.integer({ min: -3, max: 40 }),
  fc.double({ noNaN: true }),
  fc.constantFrom('1', '2', '', ...COLLIDING.flat()),
  fc.string({ maxLength: 2 }),
);
const change = fc.oneof(
  { weight: 3, arbitrary: fc.record({ do: fc.constant('set' as const), key, value: fc.nat(3) }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('delete' as const), key }) },
);

/** Shared by all versions of all maps, so that a stale result would show. */
const minCache = new WeakMap<object, number>();

function expectSame(map: PersistentMap<Key, number>, model: ReadonlyMap<Key, number>): void {
  expect(map.size).toBe(model.size);
  expect(new Map(map)).toEqual(model);
  expect([...map.keys()]).toEqual([...map.entries()].map(([k]) => k));
  expect([...map.values()]).toEqual([...map.entries()].map(([, v]) => v));
  expect(map.min((value) => value, minCache)).toBe(Math.min(...model.values()));
  const visited: [Key, number][] = [];
  map.forEach((value, k) => {
    visited.push([k, value]);
  });
  expect(visited).toEqual([...map]);
}

describe('PersistentMap', () => {
  it('behaves like a Map under any changes, and never mutates earlier versions', async () => {
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 80 }), (changes) => {
        let map = emptyMap<Key, number>();
        const model = new Map<Key, number>();
        const versions: [PersistentMap<Key, number>, Map<Key, number>][] = [[map, new Map()]];
        for (const step of changes) {
          if (step.do === 'set') {
            map = map.set(step.key, step.value);
            model.set(step.key, step.value);
          } else {
            map = map.delete(step.key);
            model.delete(step.key);
          }
          expect(map.get(step.key)).toBe(model.get(step.key));
          expect(map.has(step.key)).toBe(model.has(step.key));
          versions.push([map, new Map(model)]);
        }
        for (const [version, content] of versions) expectSame(version, content);
      }),
    );
  });

  it('iterates in an order that depends only on its contents', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(fc.tuple(key, fc.nat()), { selector: ([k]) => k, comparator: 'SameValueZero', maxLength: 60 }),
        fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
        fc.integer({ min: 0, max: 60 }),
        (entries, dice, detours) => {
          const straight = createPersistentMap(entries);
          const shuffled = entries
            .map((entry) => ({ entry, rank: dice.next().value as number }))
            .sort((a, b) => a.rank - b.rank)
            .map(({ entry }) => entry);
          // Reach the same contents another way: add extra keys first, and delete them last.
          const strangers = Array.from({ length: detours }, (_, i) => `stranger ${i}`);
          let winding = createPersistentMap<Key, number>(strangers.map((name) => [name, 0]));
          for (const [k, v] of shuffled) winding = winding.set(k, -1).set(k, v);
          for (const name of strangers) winding = winding.delete(name);
          expect([...winding]).toEqual([...straight]);
        },
      ),
    );
  });

  it('handles hash collisions in any order of insertion and deletion', () => {
    expect(COLLIDING).toHaveLength(3);
    for (const [a, b] of COLLIDING) {
      const ab = emptyMap<string, number>().set(a, 1).set(b, 2);
      const ba = emptyMap<string, number>().set(b, 2).set(a, 1);
      expect([...ab]).toEqual([...ba]);
      expect([...ab.set(a, 3)].sort()).toEqual(
        [
          [a, 3],
          [b, 2],
        ].sort(),
      );
      expect([...ab.delete(a)]).toEqual([[b, 2]]);
      expect([...ab.delete(b)]).toEqual([[a, 1]]);
      expect([...ab.delete('elsewhere')]).toEqual([...ab]);
    }
  });

  it('distinguishes 1 from "1", treats -0 as 0, and rejects NaN', () => {
    const map = createPersistentMap<Key, string>([
      [1, 'number'],
      ['1', 'text'],
      [-0, 'zero'],
    ]);
    expect(map.get(1)).toBe('number');
    expect(map.get('1')).toBe('text');
    expect(map.get(0)).toBe('zero');
    expect([...map.keys()].some((k) => Object.is(k, -0))).toBe(false);
    expect(() => map.set(Number.NaN, 'x')).toThrow();
  });

  it('distinguishes an absent key from an undefined value', () => {
    const map = emptyMap<string, undefined>().set('a', undefined);
    expect(map.has('a')).toBe(true);
    expect(map.size).toBe(1);
    expect(map.has('b')).toBe(false);
  });

  it('passes the current value to update', () => {
    const count = (n: number | undefined) => (n ?? 0) + 1;
    expect(emptyMap<string, number>().update('a', count).update('a', count).get('a')).toBe(2);
  });

  // Keyframes keep many versions, so a change must not copy the whole map.
  it('needs little extra memory for a changed version of a large map', () => {
    const map = createPersistentMap<number, number>(Array.from({ length: 20_000 }, (_, i) => [i, i]));
    for (const changed of [map.set(777, -1), map.set(99_999, 1), map.delete(777)]) {
      expect(countNewObjects(map, changed)).toBeLessThan(50);
    }
  });
});
