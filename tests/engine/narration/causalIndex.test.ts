import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { CausalIndex } from '#engine/narration/causalIndex.ts';

test('finds what a scan of the indexed entries finds, although ids have gaps', async () => {
  const entry = fc.record({ id: fc.integer({ min: 1, max: 40 }), causeId: fc.nat(40) });
  await fc.assert(
    fc.property(fc.uniqueArray(entry, { selector: ({ id }) => id, maxLength: 30 }), fc.nat(5), (unsorted, cut) => {
      const entries = unsorted.toSorted((a, b) => a.id - b.id);
      const indexed = entries.slice(0, Math.max(0, entries.length - cut));
      const index = new CausalIndex(entries, indexed.length);
      for (let id = 0; id <= 41; id++) expect(index.get(id)).toBe(indexed.find((other) => other.id === id));
      for (const { id } of indexed)
        expect(index.listEffects(id)).toEqual(indexed.filter(({ causeId }) => causeId === id));
    }),
  );
});
