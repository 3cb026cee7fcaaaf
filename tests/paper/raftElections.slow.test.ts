import { describe, expect, it } from 'vitest';
import {
  FIGURE_16_MEDIANS,
  leadsInTimeUnderLoss,
  splitsFirstVote,
  splitVoteProbability,
  timeWithoutLeaderMs,
} from './raftElections.ts';

/** A quick check of Figure 16 of the Raft paper. `npm run paper` uses 1,000 seeds and a tolerance of 5 %. */
describe('time without a leader (Figure 16)', () => {
  const SEEDS = 256;
  // Four standard errors of the median's relative rank, 1/(2√n) each.
  const RANK_TOLERANCE = (4 * 0.5) / Math.sqrt(SEEDS);

  const times = (minMs: number, maxMs: number, seeds: number) =>
    Array.from({ length: seeds }, (_, k) => timeWithoutLeaderMs({ minMs, maxMs }, k + 1)).sort((a, b) => a - b);
  const quantileAt = (sorted: readonly number[], share: number) => sorted[Math.round(share * (sorted.length - 1))]!;

  it.each(FIGURE_16_MEDIANS.filter((row) => row.onlyOrder !== true))(
    '$minMs–$maxMs ms: the paper’s median, $medianMs ms, is within our confidence interval',
    ({ minMs, maxMs, medianMs }) => {
      const sorted = times(minMs, maxMs, SEEDS);
      expect(medianMs).toBeGreaterThan(quantileAt(sorted, 0.5 - RANK_TOLERANCE));
      expect(medianMs).toBeLessThan(quantileAt(sorted, 0.5 + RANK_TOLERANCE));
    },
  );

  it('grows as the timeout range narrows, and is infinite without randomness', () => {
    const medians = [
      [150, 150, 5],
      [150, 151, 40],
      [150, 155, 60],
      [150, 175, 60],
    ].map(([minMs, maxMs, seeds]) => quantileAt(times(minMs!, maxMs!, seeds!), 0.5));
    expect(medians[0]).toBe(Number.POSITIVE_INFINITY);
    expect(medians).toEqual([...medians].sort((a, b) => b - a));
    expect(new Set(medians).size).toBe(medians.length);
  });
});

describe('split votes with equal latency on every link (Ongaro 2014, 9.1)', () => {
  it('the closed form matches the dissertation: 0.06 %, 5.2 % and 18.1 % with four of five servers up', () => {
    expect(splitVoteProbability(5, 1, 0.01)).toBeCloseTo(0.0006, 4);
    expect(splitVoteProbability(5, 1, 0.1)).toBeCloseTo(0.052, 3);
    expect(splitVoteProbability(5, 1, 0.2)).toBeCloseTo(0.181, 3);
  });

  it.each([
    { servers: 5, failed: 0, latencyShare: 0.2 },
    { servers: 5, failed: 1, latencyShare: 0.1 },
    { servers: 5, failed: 1, latencyShare: 0.2 },
    { servers: 5, failed: 2, latencyShare: 0.1 },
    { servers: 3, failed: 0, latencyShare: 0.2 },
    { servers: 3, failed: 1, latencyShare: 0.1 },
    { servers: 9, failed: 2, latencyShare: 0.2 },
  ])(
    '$servers servers, $failed of them down, latency $latencyShare of the range',
    ({ servers, failed, latencyShare }) => {
      const SEEDS = 800;
      const expected = splitVoteProbability(servers, failed, latencyShare);
      let splits = 0;
      for (let seed = 1; seed <= SEEDS; seed++) if (splitsFirstVote(servers, failed, latencyShare, seed)) splits++;
      const standardError = Math.sqrt((expected * (1 - expected)) / SEEDS);
      expect(Math.abs(splits / SEEDS - expected), `${splits / SEEDS} against ${expected}`).toBeLessThan(
        4 * standardError,
      );
    },
  );
});

describe('a cluster with message loss and leader crashes', () => {
  it.each([0.02, 0.1, 0.3])('elects a new leader in time at a loss rate of %d', (loss) => {
    for (let seed = 1; seed <= 10; seed++) expect(leadsInTimeUnderLoss(loss, seed), `seed ${seed}`).toBe(true);
  });
});
