import { describe, expect, it } from 'vitest';
import { allowsRequest, type Breaker, CLOSED, recordOutcome } from '#worlds/common/model/breaker.ts';
import { getDesiredWorkers } from '#worlds/load-balancing/model/protocol/autoscaler.ts';
import { backoffDelayMs } from '#worlds/work-queue/model/protocol/retries/exponential.ts';
import { DistributionRun, set, uploads } from '../support/distribution.ts';
import { NO_DELAY, WorkQueueRun } from '../support/workQueue.ts';

/** The delays before the first retries, in seconds: how long the queue hides the job after each failure. */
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

describe('retries multiply across layers', () => {
  it('four deliveries with three attempts each make 3 × 4 calls (SRE workbook: aᵏ)', () => {
    // Two layers: the worker's own attempts, and the queue's redeliveries (the worker crashes before it acknowledges).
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

describe('an idle worker steals half of the queue of another worker', () => {
  it.each([
    { waiting: 1, taken: 1 },
    { waiting: 2, taken: 1 },
    { waiting: 3, taken: 2 },
    { waiting: 7, taken: 4 },
    { waiting: 8, taken: 4 },
  ])('of $waiting jobs it steals the oldest $taken (Go, runtime/proc.go: n − n/2)', ({ waiting, taken }) => {
    // Before stealing is enabled, worker 1 is processing one job and has the rest queued.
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

describe('a retry storm ends by itself below the hidden capacity, but not above it', () => {
  /** Four workers and one second of work: C = 4 jobs a second. */
  const CAPACITY = 4;

  /** How many jobs finish in time during one minute, long after a ten-second stall. */
  function doneInTime(retries: number, share: number): { readonly done: number; readonly arriving: number } {
    const arrivalRatePerSecond = (share * CAPACITY) / (1 + retries);
    const run = new DistributionRun(
      { dispatchPolicy: 'leastBusy', clientTimeoutMs: 3_000, maxAttempts: 1 + retries, arrivalRatePerSecond },
      [set(20_000, 'processingMs', 60_000), set(30_000, 'processingMs', 1_000)],
    );
    const before = run.runUntil(1_200_000).metric('inTime')!;
    return { done: run.runUntil(1_260_000).metric('inTime')! - before, arriving: 60 * arrivalRatePerSecond };
  }

  // Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021. Each job may be submitted 1 + R times.
  it.each([1, 2, 3])('C ÷ (1 + R), with %i retries', (retries) => {
    const below = doneInTime(retries, 0.9);
    expect(Math.abs(below.done - below.arriving)).toBeLessThanOrEqual(1);
    expect(doneInTime(retries, 1.1).done).toBe(0);
  });
});

describe('the Kubernetes autoscaler (horizontal-pod-autoscale.md)', () => {
  const parameters = { minWorkers: 1, maxWorkers: 100, jobsPerWorker: 2 };

  it.each([
    ['twice the target doubles three pods', { workers: 3, unfinished: 12, desired: 6 }],
    ['half of the target halves them', { workers: 6, unfinished: 6, desired: 3 }],
    ['what is not whole is rounded up', { workers: 3, unfinished: 7, desired: 4 }],
    ['10% above the target changes nothing', { workers: 10, unfinished: 22, desired: 10 }],
    ['and so does 10% below', { workers: 10, unfinished: 18, desired: 10 }],
    ['a little more does', { workers: 10, unfinished: 23, desired: 12 }],
  ])('%s', (_, { workers, unfinished, desired }) => {
    expect(getDesiredWorkers(unfinished, { ...parameters, workers })).toBe(desired);
  });
});

describe('circuit breakers', () => {
  const afterOutcomes = (breaker: Breaker, outcomes: string) =>
    [...outcomes].reduce((state, outcome) => recordOutcome(state, 1, outcome === '+', { breakerFailures: 5 }), breaker);

  it('opens after five consecutive failures (Envoy, consecutive_5xx)', () => {
    expect(afterOutcomes(CLOSED, '----').is).toBe('closed');
    expect(afterOutcomes(CLOSED, '----+----').is).toBe('closed');
    expect(afterOutcomes(CLOSED, '----+-----').is).toBe('open');
  });

  it('when half open, one probe decides: success closes it, failure reopens it (Polly)', () => {
    expect(allowsRequest({ is: 'halfOpen' })).toBe(true);
    const tested: Breaker = { is: 'halfOpen', test: 1 };
    expect(allowsRequest(tested)).toBe(false);
    expect(afterOutcomes(tested, '+')).toEqual(CLOSED);
    expect(afterOutcomes(tested, '-').is).toBe('open');
  });
});
