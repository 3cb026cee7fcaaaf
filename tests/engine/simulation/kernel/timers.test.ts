import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  cancel,
  createKernelHarness,
  type KernelHarness,
  ms,
  stubProcess,
  tellCommand,
  timer,
} from '../../../support/kernelHarness.ts';

const getFiredTimers = (world: KernelHarness) =>
  world.trace('timerFired').map(({ name, atMs }) => `${name} at ${atMs}`);

/** One timer command per millisecond. A null `afterMs` cancels the timer. */
const orders = fc.array(
  fc.record({ name: fc.constantFrom('a', 'b', 'c'), afterMs: fc.option(fc.integer({ min: 0, max: 9 })) }),
  { minLength: 30, maxLength: 60 },
);

test('a timer fires according to its last start, and simultaneous timers fire in that start order', async () => {
  await fc.assert(
    fc.property(orders, fc.nat(30), (all, copiedAtMs) => {
      const running = new Map<string, number>();
      const expected: string[] = [];
      for (let nowMs = 0; nowMs < 100; nowMs++) {
        const order = all[nowMs];
        if (order !== undefined) running.delete(order.name);
        if (order !== undefined && order.afterMs !== null) running.set(order.name, nowMs + order.afterMs);
        for (const [name, dueMs] of running) if (dueMs === nowMs) expected.push(`${name} at ${dueMs}`);
      }
      const script = all.map(
        ({ name, afterMs }, atMs) =>
          [atMs, tellCommand('p', afterMs === null ? cancel(name) : timer(name, afterMs))] as const,
      );
      const { simulation } = createKernelHarness({ processes: { p: stubProcess() }, script }).runUntil(copiedAtMs);
      const snapshot = simulation.snapshot();
      // Later events in the first run must not affect its snapshot.
      simulation.runUntil(ms(100));
      const world = createKernelHarness({ processes: { p: stubProcess() }, script }).runUntil(copiedAtMs);
      world.simulation.restore(snapshot);
      expect(getFiredTimers(world.runUntil(100))).toEqual(expected);
    }),
    { numRuns: 60 },
  );
});

test('a timer that came due during a pause and is restarted before it is handled fires at its new time', () => {
  const p = stubProcess({
    on: (event) => (event.type === 'timer' && event.name === 'first' ? [timer('second', 5)] : []),
  });
  const script = [
    [0, tellCommand('p', timer('first', 2), timer('second', 3))],
    [1, { do: 'pause', target: 'p', forMs: 2 }],
  ] as const;
  expect(getFiredTimers(createKernelHarness({ processes: { p }, script }).runUntil(20))).toEqual([
    'first at 3',
    'second at 8',
  ]);
});

test('a postponed timer survives compaction of the event queue', () => {
  // Each is due before the one that it replaces, so each needs its own queue entry.
  const flood = Array.from({ length: 1_100 }, (_, index) => timer('flood', 2_000 - index));
  const world = createKernelHarness({ processes: { p: stubProcess() } }).tell(
    'p',
    timer('put off', 5),
    timer('put off', 7),
    ...flood,
  );
  expect(world.runUntil(1).simulation.snapshot().eventQueue.length).toBeLessThan(100);
  expect(getFiredTimers(world.runUntil(3_000))).toEqual(['put off at 7', 'flood at 901']);
});
