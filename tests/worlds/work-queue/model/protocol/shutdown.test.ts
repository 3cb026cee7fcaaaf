import { describe, expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getReleaseAfterMs, SHUTDOWN_REASON } from '#worlds/work-queue/model/protocol/index.ts';
import { NO_DELAY, WorkQueueRun } from '../../../../support/workQueue.ts';

/** Worker 1 starts the only job at 1 s. Worker 2 is idle. */
const longJob = {
  ...NO_DELAY,
  workers: 2,
  itemCount: 1,
  arrivalRatePerSecond: 1,
  processingMs: 60_000,
  visibilityTimeoutMs: 100_000,
  gracePeriodMs: 30_000,
};
/** Worker 1 fetches four of eight jobs at 2 s. */
const prefetched = {
  ...longJob,
  workers: 0,
  arrivals: 'bursts',
  burstSize: 8,
  itemCount: 8,
  arrivalRatePerSecond: 8,
  processingMs: 20_000,
  fetchCount: 4,
};
const setWorkers = (atMs: number, value: number) => ({ atMs, do: 'set', parameter: 'workers', value });
const terminate = (atMs: number, more = {}) => ({ atMs, do: 'terminate', target: 'worker-1', ...more });
const play = (parameters: Record<string, unknown>, ...script: ScenarioEntry[]) =>
  new WorkQueueRun(parameters, script).runUntil(300_000);
const getStops = (run: WorkQueueRun) => run.facts('crashed').map(({ stop, atMs }) => [stop, atMs]);

describe('onTerminate: finish', () => {
  it('finishes and deletes its job, then exits', () => {
    const run = play({ ...longJob, linkMs: 100 }, terminate(40_000));
    expect(getStops(run)).toEqual([['exited', 61_200]]);
    expect(run.times('itemDeleted')).toEqual([61_300]);
    expect([run.metric('interrupted'), run.metric('wastedWorkMs'), run.metric('retries')]).toEqual([0, 0, 0]);
  });

  it.each([
    ['terminate', 0, terminate(2_750)],
    ['a scale-in', 30_000, setWorkers(2_750, 0)],
  ])('does a prefetch that arrives after its last job, after %s', (_, gracePeriodMs, stop) => {
    const early = { processingMs: 100, linkMs: 300, fetchCount: 2, fetchAgain: 'early', gracePeriodMs };
    // It starts job 2, and asks for job 3.
    const run = play({ ...prefetched, ...early }, setWorkers(2_000, 1), stop);
    expect(run.facts('visibilityExpired')).toEqual([]);
    expect(run.results.effects).toBe(3);
  });

  it('is killed when the grace period ends, and its job waits for the visibility timeout', () => {
    const run = play(longJob, terminate(5_000));
    expect(getStops(run)).toEqual([['killed', 35_000]]);
    expect(run.times('workStarted')).toEqual([1_000, 101_000]);
    expect([run.metric('interrupted'), run.metric('wastedWorkMs'), run.metric('retries')]).toEqual([1, 34_000, 1]);
  });

  it('keeps renewing its lease while it drains', () => {
    const run = play({ ...longJob, visibilityTimeoutMs: 10_000, heartbeatMs: 4_000 }, terminate(35_000));
    expect(run.facts('visibilityExpired')).toEqual([]);
    expect(getStops(run)).toEqual([['exited', 61_000]]);
  });

  it('loses a job that was deleted before the work, if it is killed', () => {
    expect(play({ ...longJob, retryStrategy: 'none' }, terminate(5_000)).verdict('noJobLost')).toMatchObject({
      kind: 'broken',
      because: expect.stringContaining('was killed with job 1'),
    });
  });
});

describe('onTerminate: ignore', () => {
  const ignoring = { ...longJob, workers: 1, itemCount: 9, processingMs: 8_000, onTerminate: 'ignore' };

  it('keeps fetching until it is killed', () => {
    const run = play(ignoring, terminate(5_000));
    expect(run.times('signalIgnored')).toEqual([5_000]);
    expect(run.times('workStarted')).toEqual([1_000, 9_000, 17_000, 25_000, 33_000]);
    expect(getStops(run)).toEqual([['killed', 35_000]]);
  });

  it.each([{}, { longPollMs: 0, pollIntervalMs: 700 }])(
    'uses up the grace period even if it is idle: %o',
    (polling) => {
      expect(getStops(play({ ...ignoring, ...polling }, terminate(200_000)))).toEqual([['killed', 230_000]]);
    },
  );

  it('never stops without a grace period', () => {
    const run = play({ ...ignoring, gracePeriodMs: 0 }, terminate(5_000));
    expect(getStops(run)).toEqual([]);
    expect(run.results.effects).toBe(9);
  });

  it('is killed on a scale-in', () => {
    const run = play(ignoring, setWorkers(5_000, 0));
    expect(getStops(run)).toEqual([['killed', 35_000]]);
    expect(run.times('left')).toEqual([35_000]);
  });
});

describe('onTerminate: release', () => {
  const onTerminate = 'release';
  const releasing = { ...longJob, onTerminate };

  it('releases its job after 25 of 30 s, and another worker starts it at once', () => {
    const run = play(releasing, terminate(5_000));
    expect(run.facts('itemReleased')).toMatchObject([{ atMs: 30_000, delayMs: 0, reason: SHUTDOWN_REASON }]);
    expect(run.times('workStarted')).toEqual([1_000, 30_000]);
    expect(getStops(run)).toEqual([['exited', 30_000]]);
    const metrics = ['interrupted', 'wastedWorkMs', 'retries', 'failures'];
    expect(metrics.map((id) => run.metric(id))).toEqual([1, 29_000, 1, 0]);
  });

  it('releases at most 5 s before the deadline', () => {
    expect([6, 6_000, 30_000, 600_000].map(getReleaseAfterMs)).toEqual([5, 5_000, 25_000, 595_000]);
  });

  it.each([
    { gracePeriodMs: 30_000, signalAtMs: 40_000 },
    { gracePeriodMs: 0, signalAtMs: 5_000 },
  ])('finishes a job for which there is time (grace period $gracePeriodMs ms)', ({ gracePeriodMs, signalAtMs }) => {
    const run = play({ ...releasing, gracePeriodMs }, terminate(signalAtMs));
    expect(run.facts('itemReleased')).toEqual([]);
    expect(getStops(run)).toEqual([['exited', 61_000]]);
  });

  it('also releases on a scale-in', () => {
    const run = play({ ...releasing, workers: 1 }, setWorkers(5_000, 0));
    expect(run.times('itemReleased')).toEqual([30_000]);
    expect(run.times('left')).toEqual([30_000]);
    expect(run.metric('interrupted')).toBe(1);
  });

  it('keeps its deadline after a second signal and a change of the setting', () => {
    const change = { atMs: 6_000, do: 'set', parameter: 'onTerminate', value: 'finish' };
    expect(play(releasing, terminate(5_000), change).times('itemReleased')).toEqual([30_000]);
    expect(play(releasing, terminate(5_000), setWorkers(15_000, 0)).times('itemReleased')).toEqual([30_000]);
  });

  it('releases prefetched jobs too, whose first attempt is still to come', () => {
    const run = play({ ...prefetched, onTerminate }, setWorkers(2_000, 1), terminate(5_000, { forMs: 30_000 }));
    expect(run.facts('jobsReleased')).toMatchObject([{ atMs: 30_000, itemIds: [2, 3, 4] }]);
    expect(run.results.effects).toBe(8);
    expect(run.metric('retries')).toBe(1);
  });

  it('releases a job at once that was on its way when the signal came', () => {
    const run = play({ ...releasing, linkMs: 300 }, terminate(1_400));
    expect(run.times('jobsReleased')).toEqual([1_600]);
    expect(run.facts('workStarted')).toMatchObject([{ address: 'worker-2', atMs: 2_200, attempt: 1 }]);
    expect(getStops(run)).toEqual([['exited', 1_600]]);
  });

  it.each([100, 5_000])('releases a prefetch that was on its way (jobs of %i ms)', (processingMs) => {
    const parameters = { ...prefetched, onTerminate, processingMs, linkMs: 300, fetchCount: 2, fetchAgain: 'early' };
    // It starts job 2, and asks for job 3.
    const run = play(parameters, setWorkers(2_000, 1), terminate(2_600 + processingMs + 50));
    expect(run.facts('jobsReleased')).toMatchObject([{ itemIds: [3] }]);
    expect(run.facts('visibilityExpired')).toEqual([]);
    expect(run.results.effects).toBe(2);
  });

  it('does a job twice whose result was on its way', () => {
    const run = play({ ...releasing, storeLinkMs: 1_000 }, terminate(36_500));
    expect(run.times('workInterrupted')).toEqual([61_500]);
    expect(run.metric('duplicates')).toBe(1);
  });

  it('goes on with a job that the queue has deleted, and releases only the others', () => {
    const parameters = { ...prefetched, onTerminate, retryStrategy: 'none', processingMs: 30_000 };
    const run = play(parameters, setWorkers(2_000, 1), terminate(5_000));
    expect(run.facts('jobsReleased')).toMatchObject([{ atMs: 30_000, itemIds: [2, 3, 4] }]);
    expect(getStops(run)).toEqual([['exited', 32_000]]);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('is killed without releasing anything, if it hears the signal late', () => {
    const run = play(releasing, { atMs: 4_000, do: 'pause', target: 'worker-1', forMs: 10_000 }, terminate(5_000));
    expect(run.facts('itemReleased')).toEqual([]);
    expect(getStops(run)).toEqual([['killed', 35_000]]);
  });

  it('uses up no attempt, but a delivery', () => {
    const broken = play({ ...releasing, poisonItems: [1], maxAttempts: 2 }, terminate(5_000));
    expect(broken.facts('workFailed').map(({ decision }) => decision)).toEqual(['release', 'giveUp']);
    const limited = play({ ...releasing, maxReceiveCount: 1 }, terminate(5_000));
    expect(limited.deadLetters).toMatchObject([{ reason: SHUTDOWN_REASON, receives: 1 }]);
  });

  it('works as usual after a restart', () => {
    const run = play({ ...releasing, workers: 1 }, terminate(5_000, { forMs: 27_000 }));
    expect(run.times('workStarted')).toEqual([1_000, 32_000]);
    expect(run.times('itemDeleted')).toEqual([92_000]);
    expect(run.process('worker-1').status).toBe('up');
  });
});
