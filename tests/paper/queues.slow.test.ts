import { describe, expect, it } from 'vitest';
import { dropWarmUp, getMarkovParameters, runQueue } from './queueModels.ts';
import { batchMeans, erlangC, mean } from './statistics.ts';

/**
 * Quick checks of the textbook formulas: ρ = 0.5, fixed seeds, and a tolerance of four standard errors from batch
 * means. `npm run paper` does longer runs and higher loads.
 */
const JOBS = 12_000;
const RHO = 0.5;

function expectMeanNear(values: readonly number[], expected: number): void {
  const { mean: estimate, standardError } = batchMeans(values);
  // The run must be long enough for a narrow tolerance, or anything would pass.
  expect(standardError).toBeLessThan(0.08 * Math.max(expected, 0.2));
  expect(Math.abs(estimate - expected), `${estimate} against ${expected}`).toBeLessThan(4 * standardError);
}

describe('M/M/1 at ρ = 0.5', () => {
  const run = runQueue(getMarkovParameters(RHO, 1, JOBS), 1);

  it('mean time in system 1/(1−ρ) = 2', () => expectMeanNear(dropWarmUp(run.times), 1 / (1 - RHO)));
  it('mean wait ρ/(1−ρ) = 1', () => expectMeanNear(dropWarmUp(run.waits), RHO / (1 - RHO)));

  it('one in 100 takes longer than ln(100)/(1−ρ) = 9.210', () => {
    const share = dropWarmUp(run.times).map((time) => (time > Math.log(100) / (1 - RHO) ? 1 : 0));
    const { mean: estimate, standardError } = batchMeans(share);
    expect(Math.abs(estimate - 0.01)).toBeLessThan(4 * standardError);
  });
});

describe.each([2, 5])('M/M/%i at ρ = 0.5', (servers) => {
  const run = runQueue(getMarkovParameters(RHO, servers, JOBS), 2);

  it('mean wait by Erlang C', () =>
    expectMeanNear(dropWarmUp(run.waits), erlangC(servers, servers * RHO) / (servers * (1 - RHO))));
  it('probability of waiting by Erlang C', () =>
    expectMeanNear(
      dropWarmUp(run.waits).map((wait) => (wait > 0 ? 1 : 0)),
      erlangC(servers, servers * RHO),
    ));
});

describe('M/M/1/K at ρ = 0.5, K = 3 including the job in service', () => {
  const run = runQueue(getMarkovParameters(RHO, 1, JOBS, { queueCapacity: 3, submitAttempts: 1 }), 3);

  it('dropped (1−ρ)ρᴷ/(1−ρᴷ⁺¹) of all arrivals', () => {
    const expected = ((1 - RHO) * RHO ** 3) / (1 - RHO ** 4);
    expectMeanNear(
      dropWarmUp(run.dropped).map((isDropped) => (isDropped ? 1 : 0)),
      expected,
    );
  });
});

describe('Little’s law, exactly', () => {
  it.each([1, 2, 3, 4, 5])('∫N(t)dt = Σ time in system in a run that starts and ends empty (seed %i)', (seed) => {
    const run = runQueue(getMarkovParameters(0.8, 2, 300), seed);
    expect(run.times).toHaveLength(300);
    const sum = run.times.reduce((total, time) => total + time, 0);
    expect(run.area).toBeCloseTo(sum, 6);
  });
});

describe('attempts until success or dead letter, p = 0.3, three receives', () => {
  const jobs = 6_000;
  const run = runQueue(
    getMarkovParameters(RHO, 4, jobs, {
      failureProbability: 0.3,
      maxReceiveCount: 3,
      retryStrategy: 'requeue',
      itemSize: 'constant',
    }),
    4,
  );

  it('mean attempts (1−p³)/(1−p) = 1.39', () => {
    const deviation = Math.sqrt((1 * 0.7 + 4 * 0.21 + 9 * 0.09 - 1.39 ** 2) / jobs);
    expect(Math.abs(run.attempts / jobs - 1.39)).toBeLessThan(4 * deviation);
  });

  it('dead-lettered p³ = 0.027', () => {
    const deviation = Math.sqrt((0.027 * 0.973) / jobs);
    expect(Math.abs(run.deadLettered / jobs - 0.027)).toBeLessThan(4 * deviation);
  });
});

it('the batch means used above are uncorrelated', () => {
  const run = runQueue(getMarkovParameters(RHO, 1, JOBS), 5);
  const values = dropWarmUp(run.times);
  const size = Math.floor(values.length / 20);
  const means = Array.from({ length: 20 }, (_, k) => mean(values.slice(k * size, (k + 1) * size)));
  const centre = mean(means);
  const variance = means.reduce((sum, value) => sum + (value - centre) ** 2, 0);
  const lagged = means.slice(1).reduce((sum, value, k) => sum + (value - centre) * (means[k]! - centre), 0);
  // 2/√20: the usual bound for no correlation at lag 1.
  expect(Math.abs(lagged / variance)).toBeLessThan(2 / Math.sqrt(20));
});
