import { describe, expect, it } from 'vitest';
import { IS_FULL_SWEEP } from '../support/fullSweep.ts';
import {
  acceptsStaleWrite,
  countGrantsInLockDelay,
  countWatchesFired,
  ELECTION_VARIANTS,
  hasTwoLeaders,
  leadsInTime,
  measureStepDown,
  measureTakeover,
} from './elections.ts';

/** Only a few seeds here. `npm run paper` uses 1,000 or more. */
const seedsTo = (count: number) => Array.from({ length: count }, (_, k) => k + 1);

describe('Kubernetes defaults (client-go, leaderelection.go: 15 s, 10 s, 2 s × (1 + 1.2·U))', () => {
  it('a standby acquires the lease 15 to 23.8 s after the last renewal, 13 to 23.8 s after the crash', () => {
    const results = seedsTo(60).map(measureTakeover);
    for (const { sinceRenewal, sinceCrash } of results) {
      expect(sinceRenewal).toBeGreaterThanOrEqual(15);
      expect(sinceRenewal).toBeLessThanOrEqual(23.8);
      expect(sinceCrash).toBeGreaterThanOrEqual(13);
      expect(sinceCrash).toBeLessThanOrEqual(23.8);
    }
    // With two standbys and two uniform waits each, the samples should spread across the range.
    const sorted = results.map(({ sinceRenewal }) => sinceRenewal).sort((a, b) => a - b);
    expect(sorted[0]).toBeLessThan(17);
    expect(sorted.at(-1)).toBeGreaterThan(19);
  });

  it('the old leader steps down 10 to 12 s after its last renewal', () => {
    for (const seed of seedsTo(40)) {
      const seconds = measureStepDown(seed);
      expect(seconds).toBeGreaterThanOrEqual(10);
      expect(seconds).toBeLessThanOrEqual(12);
    }
  });

  it('there are never two leaders while clock rates differ by less than lease / renew deadline, for any offsets', () => {
    for (const seed of seedsTo(IS_FULL_SWEEP ? 60 : 30))
      expect(hasTwoLeaders(seed, 1, 1.499), `seed ${seed}`).toBe(false);
  });

  it('two leaders are possible beyond that ratio', () => {
    expect(seedsTo(20).some((seed) => hasTwoLeaders(seed, 2.5, 3))).toBe(true);
  });
});

describe('ZooKeeper’s recipe for leader election', () => {
  it.each([2, 3, 5, 9])(
    'with %i candidates, a leader crash fires one watch, or all the others in the naive variant',
    (n) => {
      for (const seed of seedsTo(5)) {
        expect(countWatchesFired(n, true, seed)).toBe(1);
        expect(countWatchesFired(n, false, seed)).toBe(n - 1);
      }
    },
  );
});

describe('Consul’s sessions', () => {
  it('nobody acquires the lock during the lock delay after an invalidation', () => {
    const results = seedsTo(12).map(countGrantsInLockDelay);
    expect(results.reduce((sum, { invalidations }) => sum + invalidations, 0)).toBeGreaterThan(12);
    expect(results.map(({ grants }) => grants)).toEqual(results.map(() => 0));
  });
});

describe.each(Object.keys(ELECTION_VARIANTS))('%s, with message loss', (strategy) => {
  it.each([0.02, 0.1])('at a loss rate of %d, leaderless periods stay within the bound', (loss) => {
    for (const seed of seedsTo(IS_FULL_SWEEP ? 20 : 8))
      expect(leadsInTime(strategy, loss, seed), `seed ${seed}`).toBe(true);
  });
});

describe('fencing tokens (Kleppmann 2016)', () => {
  it('with fencing, storage never accepts a stale write under random faults', () => {
    for (const seed of seedsTo(80)) expect(acceptsStaleWrite(seed, true), `seed ${seed}`).toBe(false);
  });

  it('without fencing, it sometimes does', () => {
    expect(seedsTo(80).some((seed) => acceptsStaleWrite(seed, false))).toBe(true);
  });
});
