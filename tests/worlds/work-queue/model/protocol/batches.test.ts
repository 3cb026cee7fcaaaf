import { describe, expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { BATCH_FAILED_REASON } from '#worlds/work-queue/model/protocol/index.ts';
import { world } from '#worlds/work-queue/world.ts';
import { NO_DELAY, WorkQueueRun } from '../../../../support/workQueue.ts';

/** The worker fetches all four jobs at 2 s. Each takes a second. */
const batch = {
  ...NO_DELAY,
  batchFailure: 'wholeBatch',
  arrivals: 'bursts',
  burstSize: 4,
  itemCount: 4,
  arrivalRatePerSecond: 4,
  workers: 0,
  processingMs: 1_000,
  fetchCount: 4,
  visibilityTimeoutMs: 7_000,
};
/** A long poll would return with the first job alone, and so split the batch. */
const broken = { poisonItems: [3], maxReceiveCount: 2, longPollMs: 0, pollIntervalMs: 1_500 };
const play = (parameters: Record<string, unknown>, ...script: ScenarioEntry[]) =>
  new WorkQueueRun({ ...batch, ...parameters }, [
    { atMs: 2_000, do: 'set', parameter: 'workers', value: 1 },
    ...script,
  ]).runUntil(60_000);
const getIds = (run: WorkQueueRun, kind: string) => run.facts(kind).map(({ itemId }) => itemId);

describe('batchFailure: perJob', () => {
  it('deletes the good jobs, and dead-letters only the bad one', () => {
    const run = play({ ...broken, batchFailure: 'perJob' });
    expect(getIds(run, 'itemDeleted')).toEqual([1, 2, 4]);
    expect(getIds(run, 'itemDeadLettered')).toEqual([3]);
    expect(run.metric('duplicates')).toBe(0);
  });
});

describe('batchFailure: wholeBatch', () => {
  it('deletes the jobs together, after the last one', () => {
    expect(play({}).times('itemDeleted')).toEqual([6_000, 6_000, 6_000, 6_000]);
  });

  it('stops at the first failure, repeats the good jobs, and dead-letters all', () => {
    const run = play(broken);
    expect(getIds(run, 'workStarted')).toEqual([1, 2, 3, 1, 2, 3]);
    expect(run.facts('batchFailed')[0]).toMatchObject({ itemId: 3, doneIds: [1, 2], unstartedIds: [4] });
    expect(run.facts('itemDeleted')).toEqual([]);
    expect(run.deadLetters.map(({ reason }) => reason === BATCH_FAILED_REASON)).toEqual([true, true, false, true]);
    expect(run.metric('duplicates')).toBe(2);
  });

  it('lists the dead letters that are done apart from the others', () => {
    const { simulation } = play(broken);
    const places = world.metrics.flatMap(
      ({ id, jobPlaces }) => jobPlaces?.(simulation.view, simulation.foldState(id)) ?? [],
    );
    expect(places.filter(({ count }) => count > 0).map(({ title, jobs }) => [title, jobs.map(({ id }) => id)])).toEqual(
      [
        ['Dead letters', [3, 4]],
        ['Done, but also dead letters', [1, 2]],
      ],
    );
  });

  // https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-errorhandling.html, "Backoff strategy for failed invocations"
  it.each(['requeue', 'exponential'])('returns the jobs when their visibility timeout ends (%s)', (retryStrategy) => {
    const run = play({ ...broken, retryStrategy });
    expect(run.times('workFailed')[0]).toBe(5_000);
    expect(run.times('itemVisible').slice(0, 4)).toEqual([9_000, 9_000, 9_000, 9_000]);
    expect(run.times('itemDelivered', { itemId: 1 })).toEqual([2_000, 9_500]);
  });

  it('hides all jobs for the backoff of the failed one, if that ends later', () => {
    const run = play({ ...broken, retryStrategy: 'exponential', backoffBaseMs: 3_000 });
    expect(run.times('itemVisible').slice(0, 4)).toEqual([11_000, 11_000, 11_000, 11_000]);
  });

  it('survives a failure that an immediate retry fixes', () => {
    const fix = { atMs: 4_500, do: 'set', parameter: 'poisonMended', value: true };
    const run = play({ ...broken, retryStrategy: 'immediate' }, fix);
    expect(getIds(run, 'workStarted')).toEqual([1, 2, 3, 3, 4]);
    expect(run.times('itemDeleted')).toEqual([7_000, 7_000, 7_000, 7_000]);
  });

  it.each(['immediate', 'requeue', 'exponential'])('gives up only the job that failed (%s)', (retryStrategy) => {
    const run = play({ poisonItems: [3], maxAttempts: 2, retryStrategy });
    expect(run.facts('itemDeleted', { why: 'givenUp' })).toMatchObject([{ itemId: 3 }]);
    expect([run.metric('completions'), run.metric('lost'), run.metric('inQueue')]).toEqual([3, 1, 0]);
  });

  it('gives each job all its attempts, however many batches have failed before', () => {
    const run = play({ poisonItems: [2, 4], maxAttempts: 2 });
    expect(getIds(run, 'workFailed')).toEqual([2, 2, 4, 4]);
  });

  it('changes nothing if jobs are deleted before the work', () => {
    const naive = { ...broken, retryStrategy: 'none' };
    expect(play(naive).entries).toEqual(play({ ...naive, batchFailure: 'perJob' }).entries);
  });

  it('renews the leases of the whole batch, even if each job is shorter than the heartbeat interval', () => {
    const run = play({ visibilityTimeoutMs: 2_000, heartbeatMs: 1_500 });
    expect(run.facts('visibilityExpired')).toEqual([]);
    expect(run.facts('visibilityChanged')).toHaveLength(8);
    expect(run.metric('inQueue')).toBe(0);
  });

  it('keeps a prefetched batch when the one before it fails', () => {
    const secondBurst = { itemCount: 8, arrivalRatePerSecond: 2.5 };
    const run = play({ poisonItems: [3], maxReceiveCount: 1, fetchCount: 6, fetchAgain: 'early', ...secondBurst });
    expect(run.times('itemDelivered', { itemId: 5 })).toEqual([3_200]);
    expect(getIds(run, 'itemDeadLettered')).toEqual([1, 2, 3, 4]);
    expect(getIds(run, 'itemDeleted')).toEqual([5, 6, 7, 8]);
  });

  it('counts undeleted jobs against the prefetch limit', () => {
    const run = play({ burstSize: 8, itemCount: 8, arrivalRatePerSecond: 8, fetchAgain: 'early' });
    expect(run.times('itemDelivered').slice(4)).toEqual([6_000, 6_000, 6_000, 6_000]);
  });

  it('holds for a batch that was fetched before the setting changed', () => {
    const run = play({}, { atMs: 3_500, do: 'set', parameter: 'batchFailure', value: 'perJob' });
    expect(run.times('itemDeleted')).toEqual([6_000, 6_000, 6_000, 6_000]);
  });

  it('gets the finished jobs back after a crash', () => {
    const run = play({ visibilityTimeoutMs: 10_000 }, { atMs: 4_500, do: 'crash', target: 'holder-of:1' });
    expect(run.times('crashed')).toEqual([4_500]);
    expect(getIds(run, 'visibilityExpired')).toEqual([1, 2, 3, 4]);
  });

  it('finishes the batch on a stop signal, or releases all of it', () => {
    const signal = { atMs: 2_100, do: 'terminate', target: 'worker-1' };
    expect(getIds(play({}, signal), 'itemDeleted')).toEqual([1, 2, 3, 4]);
    const run = play({ onTerminate: 'release', gracePeriodMs: 3_000 }, signal);
    expect(getIds(run, 'itemReleased')).toEqual([1, 2, 3, 4]);
    expect(run.facts('itemDeleted')).toEqual([]);
  });
});
