import { describe, expect, it } from 'vitest';
import type { Checker } from '#engine/simulation/invariants/checker.ts';
import type { TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { conservation, describeImbalance } from '#worlds/work-queue/model/invariants/conservation.ts';
import { deadLetterKeepsReason } from '#worlds/work-queue/model/invariants/deadLetterKeepsReason.ts';
import { queueBounded } from '#worlds/work-queue/model/invariants/queueBounded.ts';
import { NO_DELAY, WorkQueueRun } from '../../../support/workQueue.ts';

const one = { ...NO_DELAY, itemCount: 1, workers: 1, processingMs: 1_000 };

/** A view in which one process's data is replaced, to feed a checker a corrupted state. */
function viewWith(run: WorkQueueRun, address: string, data: unknown): WorldView {
  const { view } = run.simulation;
  const real = view.process(address)!;
  return {
    nowMicros: view.nowMicros,
    parameters: view.parameters,
    addresses: () => view.addresses(),
    inFlight: () => view.inFlight(),
    rules: () => view.rules(),
    process: (asked) => (asked === address ? { ...real, kind: real.kind, data } : view.process(asked)),
  };
}

function verdictAfter(watcher: Checker<never>, entry: TraceEntry, view: WorldView) {
  const state = watcher.step(watcher.start, entry, view);
  return watcher.verdict(state, { atMicros: 0, view });
}

describe('noJobLost', () => {
  it('holds while the job is in a message, the queue, a worker or the dead-letter queue', () => {
    const run = new WorkQueueRun({
      itemCount: 3,
      poisonItems: [2],
      maxReceiveCount: 2,
      failureProbability: 0.3,
      visibilityTimeoutMs: 3_000,
    });
    for (let ms = 0; ms < 30_000; ms += 50) expect(run.runUntil(ms).verdict('noJobLost').kind, `at ${ms}`).toBe('kept');
  });

  it('names the job, time and reason when its last copy is lost with a message', () => {
    // The naive worker deletes the job from the queue first; the result is then lost on its way to the store.
    const run = new WorkQueueRun({ ...one, storeLinkMs: 500, retryStrategy: 'none' }, [
      { atMs: 2_200, do: 'cut', from: 'worker-1', to: 'result-store' },
    ]).runUntil(2_499);
    expect(run.verdict('noJobLost').kind).toBe('kept');
    run.runUntil(9_000);
    // The worker still holds it until it gives up waiting for the store.
    expect(run.verdict('noJobLost')).toMatchObject({ kind: 'broken', because: expect.stringMatching(/job 1/) });
  });

  it('counts a dead letter that no process has any more', () => {
    const run = new WorkQueueRun({ ...one, poisonItems: [1], maxReceiveCount: 1 }, [
      { atMs: 4_000, do: 'crash', target: 'dead-letter-queue' },
      { atMs: 4_100, do: 'wipeDisk', target: 'dead-letter-queue' },
    ]);
    expect(run.runUntil(4_050).verdict('noJobLost').kind).toBe('kept');
    expect(run.runUntil(4_200).verdict('noJobLost')).toMatchObject({
      kind: 'broken',
      atMicros: 4_100_000,
      because: expect.stringMatching(/disk of dead-letter-queue/),
    });
  });

  it('does not count a job that the queue never acknowledged', () => {
    const run = new WorkQueueRun(one, [{ atMs: 500, do: 'crash', target: 'broker' }]).runUntil(60_000);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('treats a paused worker as still holding its job', () => {
    const run = new WorkQueueRun({ ...one, retryStrategy: 'none' }, [
      { atMs: 1_500, do: 'pause', target: 'worker-1' },
    ]).runUntil(60_000);
    expect(run.verdict('noJobLost').kind).toBe('kept');
    expect(run.metric('open')).toBe(1);
  });
});

describe('eachJobTakesEffectOnce', () => {
  it('is violated by the second effect, not by the second delivery', () => {
    const run = new WorkQueueRun({ ...one, workers: 2, visibilityTimeoutMs: 400 });
    expect(run.runUntil(1_900).verdict('eachJobTakesEffectOnce').kind).toBe('kept');
    expect(run.facts('itemDelivered').length).toBeGreaterThan(1);
    expect(run.runUntil(2_400).verdict('eachJobTakesEffectOnce')).toMatchObject({
      kind: 'broken',
      atMicros: 2_400_000,
    });
  });
});

describe('checkers inspect process data, not reported facts', () => {
  const run = new WorkQueueRun({ ...one, poisonItems: [1], maxReceiveCount: 1 }).runUntil(5_000);
  const arrived = run.entries.find((entry) => entry.kind === 'letterArrived')!;
  const enqueued = run.entries.find((entry) => entry.kind === 'itemEnqueued')!;
  const delivered = run.entries.find((entry) => entry.kind === 'messageDelivered' && entry.address === 'broker')!;

  it('deadLetterKeepsReason detects a dead letter without a reason', () => {
    const deadLetters = run.deadLetters.map((deadLetter) => ({ ...deadLetter, reason: '' }));
    const view = viewWith(run, 'dead-letter-queue', { letters: deadLetters });
    expect(verdictAfter(deadLetterKeepsReason as never, arrived, view)).toMatchObject({
      kind: 'broken',
      because: 'Job 1 became a dead letter, but it has no reason.',
    });
    expect(verdictAfter(deadLetterKeepsReason as never, arrived, run.simulation.view).kind).toBe('kept');
  });

  it('queueBounded detects a queue above its limit', () => {
    const view = { ...viewWith(run, 'broker', { messages: { size: 7 } }), parameters: { queueCapacity: 6 } };
    expect(verdictAfter(queueBounded as never, enqueued, view)).toMatchObject({ kind: 'broken' });
  });

  it('conservation detects counts that do not add up', () => {
    const view = viewWith(run, 'broker', { ...run.queue, counts: { ...run.queue.counts, enqueued: 5 } });
    expect(verdictAfter(conservation as never, delivered, view)).toMatchObject({ kind: 'broken' });
  });

  it('imbalance detects lost and misplaced messages', () => {
    expect(describeImbalance(run.queue)).toBeUndefined();
    expect(describeImbalance({ ...run.queue, counts: { ...run.queue.counts, deleted: 3 } })).toBeDefined();
    expect(describeImbalance({ ...run.queue, inFlight: 1 })).toBeDefined();
  });
});
