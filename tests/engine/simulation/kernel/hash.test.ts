import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { digestEntry, digestHex, startDigest } from '#engine/simulation/kernel/hash.ts';
import type { Json, TraceEntry } from '#engine/simulation/kernel/types.ts';

const BASE: TraceEntry = {
  id: 2,
  atMicros: 1_500,
  kind: 'messageSent',
  address: 'worker-2',
  causeId: 1,
  data: { to: 'broker', nested: { list: [1, -2.5, 'ä🂡', null, true, false, []], empty: {} } },
};

function hashEntries(...entries: TraceEntry[]): string {
  return digestHex(entries.reduce(digestEntry, startDigest()));
}

/** The digest of an entry whose data holds this value. */
function hashValue(value: Json | undefined): string {
  return hashEntries({ ...BASE, data: { value } });
}

const entry: fc.Arbitrary<TraceEntry> = fc.record({
  id: fc.nat(),
  atMicros: fc.nat(),
  kind: fc.string(),
  address: fc.string(),
  causeId: fc.nat(),
  data: fc.dictionary(fc.string(), fc.jsonValue() as fc.Arbitrary<Json>, { noNullPrototype: true }),
});

describe('the digest of a trace', () => {
  // Computed by a second implementation in another language. Changing these changes the hash of every run.
  it('matches the reference values', () => {
    const started: TraceEntry = { id: 1, atMicros: 0, kind: 'processStarted', address: 'broker', causeId: 0, data: {} };
    expect(hashEntries()).toBe('928a35752db4bff6');
    expect(hashEntries(started)).toBe('75952a3db66b5fe2');
    expect(hashEntries(started, BASE)).toBe('65c6b0c7d83273b6');
  });

  it('is 16 hexadecimal digits', async () => {
    await fc.assert(
      fc.property(fc.array(entry, { maxLength: 5 }), (entries) => /^[0-9a-f]{16}$/.test(hashEntries(...entries))),
    );
  });

  it('changes with every single field', () => {
    const changed: TraceEntry[] = [
      { ...BASE, id: 3 },
      { ...BASE, atMicros: 1_501 },
      { ...BASE, kind: 'messageSenu' },
      { ...BASE, address: 'worker-3' },
      { ...BASE, causeId: 0 },
      { ...BASE, data: {} },
      { ...BASE, data: { ...BASE.data, to: 'Broker' } },
      { ...BASE, data: { ...BASE.data, more: null } },
      { ...BASE, data: { nested: BASE.data.nested } },
      { ...BASE, data: { ...BASE.data, nested: { list: [], empty: {} } } },
      { ...BASE, id: BASE.causeId, causeId: BASE.id },
      { ...BASE, kind: BASE.address, address: BASE.kind },
    ];
    const hexes = [BASE, ...changed].map((e) => hashEntries(e));
    expect(new Set(hexes).size).toBe(hexes.length);
  });

  it('differs exactly when the serialised entries differ', async () => {
    await fc.assert(
      fc.property(entry, entry, (a, b) => {
        const text = (e: TraceEntry) =>
          JSON.stringify([e.id, e.atMicros, e.kind, e.address, e.causeId, sorted(e.data)]);
        expect(hashEntries(a) === hashEntries(b)).toBe(text(a) === text(b));
      }),
    );
  });

  it('depends on the order and number of entries', () => {
    const other = { ...BASE, id: 3 };
    const hexes = [[], [BASE], [other], [BASE, other], [other, BASE], [BASE, BASE]].map((entries) =>
      hashEntries(...entries),
    );
    expect(new Set(hexes).size).toBe(hexes.length);
  });

  it('ignores key order, undefined fields and the sign of zero', () => {
    const nested = { y: 1, x: { b: 2, a: 3 } };
    const turned = { x: { a: 3, b: 2 }, y: 1 };
    expect(hashEntries({ ...BASE, data: { p: 1, q: nested } })).toBe(
      hashEntries({ ...BASE, data: { q: turned, p: 1 } }),
    );
    expect(hashEntries({ ...BASE, data: { p: 1, gone: undefined } })).toBe(hashEntries({ ...BASE, data: { p: 1 } }));
    expect(hashValue(-0)).toBe(hashValue(0));
    expect(hashEntries({ ...BASE, data: { '10': 1, '9': 2, a: 3 } })).toBe(
      hashEntries({ ...BASE, data: { a: 3, '9': 2, '10': 1 } }),
    );
  });

  it('encodes values unambiguously', () => {
    const values: (Json | undefined)[] = [
      undefined,
      null,
      false,
      true,
      0,
      1,
      '',
      '0',
      '1',
      'null',
      'ab',
      'ba',
      '\0a',
      'a\0',
      'a',
      [],
      {},
      [null],
      [[]],
      [[], []],
      [[[]]],
      ['ab', 'c'],
      ['a', 'bc'],
      ['abc'],
      [['a'], 'b'],
      [['a', 'b']],
      ['a', 'b'],
      { a: 'b' },
      { '0': 'a', '1': 'b' },
      { a: { b: 1 } },
      { a: {}, b: 1 },
      { a: null },
      0.1,
      0.1 + Number.EPSILON / 16,
      2 ** 53,
      2 ** 53 - 1,
      Number.NaN,
      Number.POSITIVE_INFINITY,
    ];
    const hexes = values.map(hashValue);
    expect(new Set(hexes).size).toBe(values.length);
  });

  it('has no collisions among 20,000 similar entries, and almost none in each half', () => {
    const hexes = Array.from({ length: 20_000 }, (_, i) => hashEntries({ ...BASE, id: i }));
    expect(new Set(hexes).size).toBe(20_000);
    for (const half of [0, 8]) {
      // 0.05 collisions are expected among 20,000 random 32-bit values.
      expect(new Set(hexes.map((hex) => hex.slice(half, half + 8))).size).toBeGreaterThan(19_996);
    }
  });
});

/** Sorts all keys, so that equal values serialise equally. */
function sorted(value: Json | { readonly [key: string]: Json | undefined } | undefined): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? 0 : value;
  return Object.entries(value)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, part]) => ({ key, part: sorted(part) }));
}
