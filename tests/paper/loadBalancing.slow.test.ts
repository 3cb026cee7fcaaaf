import { describe, expect, it } from 'vitest';
import { LOAD_BALANCING_CASES, timesInSystem } from './loadBalancing.ts';
import { dropWarmUp } from './queueModels.ts';
import { batchMeans, mean } from './statistics.ts';

/**
 * A quick check: fixed seeds, and four standard errors from batch means. For the full run: `npm run paper -- Sharing`.
 */
const JOBS = 12_000;

const runs = LOAD_BALANCING_CASES.map((row) => ({ ...row, times: dropWarmUp(timesInSystem(row, JOBS, 1)) }));

describe('mean time in the system', () => {
  it.each(runs)('$label, $workers workers, ρ = $rho: $expected', ({ times, expected }) => {
    const { mean: found, standardError } = batchMeans(times);
    expect(standardError).toBeLessThan(0.08 * expected);
    expect(Math.abs(found - expected), `${found} against ${expected}`).toBeLessThan(4 * standardError);
  });

  it('decreases in this order for the same jobs: random, round robin, two choices, shortest queue, shared queue', () => {
    const found = runs.filter(({ workers }) => workers === 4).map(({ times }) => mean(times));
    expect(found).toHaveLength(5);
    expect(found).toEqual(found.toSorted((a, b) => b - a));
  });
});
