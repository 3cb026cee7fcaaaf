import { describe, expect, it } from 'vitest';
import { DistributionRun, set, uploads } from '../../../../support/distribution.ts';

const quiet = { arrivalRatePerSecond: 0, processingMs: 10_000, linkMs: 100, submitLinkMs: 50, workers: 1 };
const stubborn = { ...quiet, clientTimeoutMs: 2_000, maxAttempts: 3 };

describe('a client that gets no reply', () => {
  it('retries immediately up to its limit, and then gives up', () => {
    const run = new DistributionRun(stubborn, uploads(1, 1_000)).runUntil(20_000);
    expect(run.facts('jobRetried').map(({ attempt, atMs }) => [attempt, atMs])).toEqual([
      [2, 3_000],
      [3, 5_000],
    ]);
    expect(run.times('clientGaveUp')).toEqual([7_000]);
    expect([run.metric('arrivals'), run.metric('calls')]).toEqual([1, 3]);
  });

  it('does not cancel earlier attempts: the worker does them all', () => {
    const run = new DistributionRun({ ...stubborn, processingMs: 2_500 }, uploads(1, 1_000));
    expect(run.runUntil(5_200).queueOf(1)).toEqual([9_001]);
    expect(run.runUntil(20_000).times('workFinished')).toEqual([3_650, 6_150, 8_650]);
    // Each reply is late: by then the client is waiting for its next attempt.
    expect(run.metric('inTime')).toBe(0);
    expect(run.facts('effectApplied').map(({ times }) => times)).toEqual([1, 2, 3]);
    expect(run.dispatcher).toMatchObject({ unfinished: [0], open: { size: 0 } });
  });

  it('waits before retrying if backoff is on', () => {
    const run = new DistributionRun({ ...stubborn, backoffBaseMs: 500 }, uploads(1, 1_000)).runUntil(20_000);
    expect(run.times('jobRetried')).toEqual([4_000, 8_000]);
  });
});

it.each([
  ['rejected', { openJobsLimit: 1, processingMs: 60_000 }, 2],
  ['given a failure', { brokenWorkers: [1] }, 1],
])('a client that is %s also retries', (_, parameters, jobs) => {
  const run = new DistributionRun({ ...quiet, maxAttempts: 3, ...parameters }, uploads(jobs, 1_000)).runUntil(20_000);
  expect(run.facts('jobRetried').map(({ attempt }) => attempt)).toEqual([2, 3]);
});

describe('the retry budget', () => {
  const parameters = { ...stubborn, retryBudget: 0.5, workers: 20 };

  it('allows two retries at first, and earns more from replies', () => {
    const run = new DistributionRun(parameters, [
      ...uploads(5, 1_000),
      // Two answers earn one more retry.
      set(8_000, 'processingMs', 100),
      ...uploads(2, 9_000),
      set(10_000, 'processingMs', 10_000),
      ...uploads(3, 11_000),
    ]);
    expect(run.runUntil(8_000).times('jobRetried')).toHaveLength(2);
    expect(run.runUntil(20_000).times('jobRetried')).toHaveLength(3);
    expect(run.facts('clientGaveUp', { isOverBudget: true }).length).toBeGreaterThan(0);
  });
});

describe('a job whose worker crashes', () => {
  const crash = { atMs: 1_500, do: 'crash', target: 'worker-1' };

  it('is not lost while its client can still retry', () => {
    const run = new DistributionRun({ ...stubborn, workers: 2 }, [...uploads(1, 1_000), crash]).runUntil(20_000);
    expect(run.verdict('noJobLost').kind).toBe('kept');
  });

  it('is lost if its client has no timeout', () => {
    const parameters = { ...stubborn, clientTimeoutMs: 0 };
    const run = new DistributionRun(parameters, [...uploads(1, 1_000), crash]).runUntil(20_000);
    expect(run.verdict('noJobLost').kind).toBe('broken');
  });
});
