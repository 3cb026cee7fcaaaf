import { expect, test } from 'vitest';
import { workTracker } from '#worlds/load-balancing/model/protocol/workTracker.ts';
import type { AnyEntry, View } from '#worlds/load-balancing/model/types.ts';

/** The client waits for job 1, and may request it twice. */
const view = {
  parameters: { maxAttempts: 2, clientTimeoutMs: 1_000 },
  process: () => ({ kind: 'clients', data: { waiting: new Map([[1, {}]]) } }),
} as unknown as View;

type Entries = readonly (readonly [kind: string, address: string, data: object])[];

/** An entry's time is its index. */
const track = (entries: Entries) =>
  entries.reduce(
    (tracker, [kind, address, data], n) =>
      workTracker.step(tracker, { id: n + 1, atMicros: n, causeId: 0, kind, address, data } as AnyEntry, view),
    workTracker.start,
  );

const lostAfter = (entries: Entries): number => track(entries).lost.size;

test('the running totals cover the copies that still wait', () => {
  const tracker = track([
    ...[1, 2, 3, 4, 5].map((itemId) => ['itemCreated', 'clients', { itemId }] as const),
    ...[2, 3, 4].map((itemId) => ['jobDispatched', 'dispatcher', { itemId, to: 'worker-1' }] as const),
    ['jobStolen', 'worker-2', { itemId: 3 }],
    ['workStarted', 'worker-1', { itemId: 2 }],
    ['jobRefused', 'dispatcher', { itemId: 1 }],
  ]);
  // Jobs 3 and 4 wait at workers, and job 5 at the load balancer.
  expect(tracker).toMatchObject({ atWorkerCount: 2, sinceSumMicros: 2 + 3 + 4 });
});

test('a job whose result never arrived is lost with the reply, unless another result is in flight', () => {
  const first = [
    ['itemCreated', 'clients', { itemId: 1 }],
    ['workStarted', 'worker-1', { itemId: 1 }],
    ['workFinished', 'worker-1', { itemId: 1 }],
    ['messageDropped', 'album', { message: { kind: 'result', itemId: 1 } }],
  ] as const;
  const second = [
    ['jobRetried', 'clients', { itemId: 1, attempt: 2 }],
    ['workStarted', 'worker-2', { itemId: 1, attempt: 2 }],
    ['workFinished', 'worker-2', { itemId: 1, attempt: 2 }],
  ] as const;
  const answered = ['clientAnswered', 'clients', { itemId: 1, isDone: true }] as const;
  expect(lostAfter([...first, answered])).toBe(1);
  expect(lostAfter([...first, ...second, answered])).toBe(0);
});
