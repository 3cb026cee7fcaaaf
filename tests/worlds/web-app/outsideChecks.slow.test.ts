import { mean, sum } from 'd3-array';
import { expect, it } from 'vitest';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { FAULTS, type Step, startSite } from './support.ts';

it('Little’s law: the busy threads equal the rate times the holding time', () => {
  let heldMicros = 0;
  const site = startSite([], {}, 1, (entry) => {
    if (entry.kind === 'requestHandled') heldMicros += entry.data.heldMicros;
  });
  const busy = Array.from({ length: 3_000 }, (_, index) =>
    sum(getProcesses(site.at((index + 1) / 10).view, 'server'), ({ data }) => data!.callCount),
  );
  const { served } = site.at(300).metrics;
  const [rate, holdingSeconds] = [served! / 300, heldMicros / 1e6 / served!];
  expect(mean(busy)! / (rate * holdingSeconds)).toBeCloseTo(1, 1);
});

// Bronson, Aghayev, Charapko and Zhu, Metastable Failures in Distributed Systems (HotOS 2021), section 2.1.
// Every request is one query, and the database can do 10 a second.
const BRONSON = {
  cores: 2,
  queryMs: 200,
  contention: 0,
  cacheTtlMs: 0,
  buyProbability: 0,
  uploadProbability: 0,
  maxAttempts: 2,
};

it('at 93% load with one retry, a stall leaves twice the attempts and no useful work, for good', () => {
  const site = startSite(FAULTS.stall, { ...BRONSON, arrivalRatePerSecond: 9.3 });
  expect(site.at(10).metrics.retries).toBe(0);
  const { arrivals, retries, served } = site.between(240, 300);
  expect((arrivals! + retries!) / arrivals!).toBeCloseTo(2, 1);
  expect(served).toBe(0);
});

it('below 50% load, it recovers', () => {
  expect(startSite(FAULTS.stall, { ...BRONSON, arrivalRatePerSecond: 4.5 }).between(240, 300).retries).toBe(0);
});

// Huang and others, Metastable Failures in the Wild (OSDI 2022). Only the direction is checked.
it('a shorter timeout makes a lost cache more dangerous', () => {
  const steps: Step[] = [[10, { do: 'restartCache', forMs: 1 }]];
  const countFailures = (clientTimeoutMs: number) =>
    sum([1, 2, 3, 4, 5], (seed) => startSite(steps, { clientTimeoutMs }, seed).at(90).metrics.failedViews);
  expect(countFailures(2_000)).toBeGreaterThan(2 * countFailures(8_000));
});

// Site Reliability Engineering, chapter 21, Handling Overload.
it.each([
  [0, 3],
  [0.1, 1.1],
])(
  'while everything fails, three attempts with a retry budget of %f multiply the load by %f',
  (retryBudget, factor) => {
    const { arrivals, retries } = startSite([[0, { do: 'crash', target: 'balancer' }]], { retryBudget }).between(
      30,
      120,
    );
    expect((arrivals! + retries!) / arrivals!).toBeCloseTo(factor, 1);
  },
);
