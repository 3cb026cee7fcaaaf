import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { InFlightMessages } from '#engine/simulation/kernel/inFlightMessages.ts';
import type { InFlight } from '#engine/simulation/kernel/types.ts';

const createFlight = (id: number, held = false) => ({ id, held }) as InFlight;

const step = fc.record({
  verb: fc.constantFrom('add', 'add', 'add', 'add', 'land', 'land', 'land', 'land', 'hold', 'look', 'copy'),
  number: fc.nat(),
});

test('InFlightMessages behaves like a Map by sequence number, and its copies are immutable', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 200, maxLength: 400 }), fc.boolean(), (steps, isWatched) => {
      let flights = new InFlightMessages();
      const model = new Map<number, InFlight>();
      const copies: [unknown, unknown][] = [];
      let last = 0;
      for (const { verb, number } of steps) {
        // Usually an in-flight message; otherwise a delivered one, or an unused sequence number.
        const seq = [...model.keys()][number % (model.size + 1)] ?? number % (last + 2);
        if (verb === 'add') {
          last += 1 + (number % 3);
          model.set(last, createFlight(last));
          flights.add(last, createFlight(last));
        } else if (verb === 'land') {
          model.delete(seq);
          flights.replace(seq, undefined);
        } else if (verb === 'hold') {
          if (model.has(seq)) model.set(seq, createFlight(seq, true));
          flights.replace(seq, createFlight(seq, true));
        } else if (isWatched && verb === 'look') expect(flights.all()).toEqual([...model.values()]);
        else if (isWatched) {
          const copy = flights.copy();
          copies.push([copy, { seqs: [...model.keys()], flights: [...model.values()] }]);
          if (number % 2 === 0) flights = new InFlightMessages(copy);
        }
        expect([flights.size, flights.get(seq)]).toEqual([model.size, model.get(seq)]);
      }
      expect(flights.all()).toEqual([...model.values()]);
      for (const [copy, expected] of copies) expect(copy).toEqual(expected);
    }),
    { numRuns: 30 },
  );
});
