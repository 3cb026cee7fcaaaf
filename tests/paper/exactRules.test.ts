import { describe, expect, it } from 'vitest';
import { getDesiredWorkers } from '../../src/worlds/distribution/protocol/autoscaler.ts';
import { allowsRequest, CLOSED, recordOutcome } from '../../src/worlds/distribution/protocol/breaker.ts';
import type { Breaker } from '../../src/worlds/distribution/protocol/dispatcher.ts';
import { backoffDelayMs } from '../../src/worlds/work-queue/protocol/retries/exponential.ts';
import { DistributionRun, set, uploads } from '../support/distribution.ts';
import { NO_DELAY, WorkQueueRun } from '../support/workQueue.ts';

/** Delays before the first retries, in seconds, as the world makes them: hidden in the queue after each failure. */
function delays(parameters: Record<string, unknown>, count: number): number[] {
  const run = new WorkQueueRun({
    ...NO_DELAY,
    itemCount: 1,
    workers: 1,
    processingMs: 0,
    poisonItems: [1],
    retryStrategy: 'exponential',
    jitter: 'none',
    ...parameters,
  }).runUntil(3_000_000);
  return run
    .facts('itemReleased')
    .slice(0, count)
    .map((fact) => (fact.delayMs as number) / 1_000);
}

describe('published delays', () => {
  it('Kubernetes Job: 10, 20, 40, 80, 160, 320, 360 s (job.md)', () => {
    expect(delays({ backoffBaseMs: 5_000, backoffCapMs: 360_000 }, 7)).toEqual([10, 20, 40, 80, 160, 320, 360]);
  });

  it('Kubernetes Job: backoffLimit 6 is seven attempts', () => {
    const run = new WorkQueueRun({
      ...NO_DELAY,
      itemCount: 1,
      workers: 1,
      processingMs: 0,
      poisonItems: [1],
      retryStrategy: 'exponential',
      backoffBaseMs: 5_000,
      backoffCapMs: 360_000,
      maxAttempts: 7,
    }).runUntil(3_000_000);
    expect(run.facts('workStarted')).toHaveLength(7);
  });

  it('Cloud Tasks, min 10 s, max 300 s, 3 doublings: 10, 20, 40, 80, 160, 240, 300, 300 s (queue.proto)', () => {
    const found = delays({ backoffBaseMs: 5_000, backoffCapMs: 300_000, backoffMaxDoublings: 3 }, 8);
    expect(found).toEqual([10, 20, 40, 80, 160, 240, 300, 300]);
  });

  it('Pub/Sub retry policy: from 10 s to at most 600 s (google.pubsub.v1.RetryPolicy)', () => {
    const found = delays({ backoffBaseMs: 5_000, backoffCapMs: 600_000 }, 9);
    expect(found[0]).toBe(10);
    expect(Math.max(...found)).toBe(600);
  });

  it('AWS: base·2ⁿ from n = 1 (architecture blog)', () => {
    const backoff = { baseMs: 5, factor: 2, capMs: 2_000, maxDoublings: 0, jitter: 'none' } as const;
    expect([1, 2, 3, 9].map((n) => backoffDelayMs(backoff, n, 0, () => 0))).toEqual([10, 20, 40, 2_000]);
  });
});

describe('retries multiply over layers', () => {
  it('each delivery that tries three times, four deliveries: 3 × 4 calls (SRE workbook: aᵏ)', () => {
    // Two layers: the worker’s own attempts, and the queue’s deliveries (each holder dies before it settles).
    const run = new WorkQueueRun(
      {
        ...NO_DELAY,
        itemCount: 1,
        workers: 1,
        processingMs: 100,
        poisonItems: [1],
        retryStrategy: 'immediate',
        maxAttempts: 0,
        maxReceiveCount: 4,
        visibilityTimeoutMs: 1_000,
      },
      [1, 2, 3, 4].flatMap((n) => [
        { atMs: n * 1_000 + 250, do: 'crash', target: 'worker-1' },
        { atMs: n * 1_000 + 300, do: 'restart', target: 'worker-1' },
      ]),
    ).runUntil(20_000);
    expect(run.facts('itemDelivered')).toHaveLength(4);
    expect(run.facts('workStarted')).toHaveLength(12);
  });
});

describe('a worker with nothing to do takes half of what another one has waiting', () => {
  it.each([
    [1, 1],
    [2, 1],
    [3, 2],
    [7, 4],
    [8, 4],
  ])('of %i jobs it takes %i, the oldest (Go, runtime/proc.go: n − n/2)', (waiting, taken) => {
    // Worker 1 has one job in hand and the others waiting before worker 2 may take any.
    const script = [
      ...uploads(waiting + 1, 1_000),
      ...Array.from({ length: waiting + 1 }, () => ({ atMs: 1_000, do: 'assign', target: 'worker-1' })),
      set(2_000, 'dispatchPolicy', 'workStealing'),
    ];
    const parameters = { arrivalRatePerSecond: 0, processingMs: 60_000, workers: 2, dispatchPolicy: 'byHand' };
    const run = new DistributionRun({ ...parameters, submitLinkMs: 0 }, script).runUntil(3_000);
    const ids = run.facts('jobStolen').map(({ itemId }) => itemId);
    expect(ids).toEqual(Array.from({ length: taken }, (_, k) => 9_002 + k));
  });
});

describe('a storm of retries ends by itself below the hidden capacity, and not above', () => {
  /** Four workers and one second of work: C = 4 jobs a second. */
  const CAPACITY = 4;

  /** How many jobs are done in time in a minute, long after ten seconds in which nothing was done. */
  function doneInTime(retries: number, share: number): { readonly done: number; readonly arriving: number } {
    const arrivalRatePerSecond = (share * CAPACITY) / (1 + retries);
    const run = new DistributionRun(
      { dispatchPolicy: 'leastBusy', clientTimeoutMs: 3_000, maxAttempts: 1 + retries, arrivalRatePerSecond },
      [set(20_000, 'processingMs', 60_000), set(30_000, 'processingMs', 1_000)],
    );
    const before = run.runUntil(1_200_000).figure('inTime')!;
    return { done: run.runUntil(1_260_000).figure('inTime')! - before, arriving: 60 * arrivalRatePerSecond };
  }

  // Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021: where each job may be asked for 1 + R times.
  it.each([1, 2, 3])('C ÷ (1 + R), with %i retries', (retries) => {
    const below = doneInTime(retries, 0.9);
    expect(Math.abs(below.done - below.arriving)).toBeLessThanOrEqual(1);
    expect(doneInTime(retries, 1.1).done).toBe(0);
  });
});

describe('the autoscaler of Kubernetes (horizontal-pod-autoscale.md)', () => {
  const parameters = { minWorkers: 1, maxWorkers: 100, jobsPerWorker: 2 };

  it.each([
    ['twice the target doubles three pods', 3, 12, 6],
    ['half of the target halves them', 6, 6, 3],
    ['what is not whole is rounded up', 3, 7, 4],
    ['10% above the target changes nothing', 10, 22, 10],
    ['and so does 10% below', 10, 18, 10],
    ['a little more does', 10, 23, 12],
  ])('%s', (_, workers, unfinished, wanted) => {
    expect(getDesiredWorkers(unfinished, { ...parameters, workers })).toBe(wanted);
  });
});

describe('circuit breakers', () => {
  const afterAnswers = (breaker: Breaker, answers: string) =>
    [...answers].reduce((now, answer) => recordOutcome(now, 1, answer === '+', { breakerFailures: 5 }), breaker);

  it('five failures in a row, and no success between them (Envoy, consecutive_5xx)', () => {
    expect(afterAnswers(CLOSED, '----').is).toBe('closed');
    expect(afterAnswers(CLOSED, '----+----').is).toBe('closed');
    expect(afterAnswers(CLOSED, '----+-----').is).toBe('open');
  });

  it('half open, one test decides: a success closes it, a failure opens it again (Polly)', () => {
    expect(allowsRequest({ is: 'halfOpen' })).toBe(true);
    const tested: Breaker = { is: 'halfOpen', test: 1 };
    expect(allowsRequest(tested)).toBe(false);
    expect(afterAnswers(tested, '+')).toEqual(CLOSED);
    expect(afterAnswers(tested, '-').is).toBe('open');
  });
});
