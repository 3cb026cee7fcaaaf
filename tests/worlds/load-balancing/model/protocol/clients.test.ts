import { describe, expect, it } from 'vitest';
import { policies } from '#worlds/load-balancing/model/protocol/index.ts';
import { DistributionRun, uploads } from '../../../../support/distribution.ts';

const quiet = { arrivalRatePerSecond: 0, processingMs: 1_000, linkMs: 100, submitLinkMs: 50 };

describe('clients', () => {
  it('give up after their timeout, but the worker still does the job', () => {
    const run = new DistributionRun({ ...quiet, workers: 1, clientTimeoutMs: 2_000 }, uploads(2, 1_000));
    run.runUntil(9_000);
    expect(run.facts('clientGaveUp').map(({ itemId, atMs }) => [itemId, atMs])).toEqual([[9_002, 3_000]]);
    expect(run.times('workFinished')).toEqual([2_150, 3_150]);
    expect(run.facts('clientAnswered').map(({ itemId }) => itemId)).toEqual([9_001]);
    expect(run.metric('inTime')).toBe(1);
    expect(run.metric('completions')).toBe(2);
  });

  it('do not time out after a reply or a rejection', () => {
    const parameters = { ...quiet, workers: 1, openJobsLimit: 1, clientTimeoutMs: 2_000 };
    const run = new DistributionRun(parameters, uploads(2, 1_000)).runUntil(9_000);
    expect(run.times('clientRefused')).toEqual([1_100]);
    expect(run.times('clientAnswered')).toEqual([2_200]);
    expect(run.times('clientGaveUp')).toEqual([]);
  });
});

describe('the same jobs arrive at the same times', () => {
  const jobsOf = (parameters: Record<string, unknown>, script: Parameters<typeof uploads>[0] = 0) =>
    new DistributionRun(parameters, uploads(script, 3_000), 5)
      .runUntil(20_000)
      .facts('itemCreated')
      .filter(({ itemId }) => (itemId as number) < 9_000)
      .map(({ itemId, size, atMs }) => [itemId, size, atMs]);
  const busy = { arrivals: 'poisson', itemSize: 'exponential', bigJobEvery: 4, arrivalRatePerSecond: 4 };
  const expected = jobsOf(busy);

  it.each(policies.map(({ id }) => id))('under the policy %s', (dispatchPolicy) => {
    expect(expected.length).toBeGreaterThan(40);
    expect(jobsOf({ ...busy, dispatchPolicy, workers: 3, openJobsLimit: 5, clientTimeoutMs: 1_000 })).toEqual(expected);
  });

  it('even with manual uploads in between', () => {
    expect(jobsOf(busy, 3)).toEqual(expected);
  });
});
