import { describe, expect, it } from 'vitest';
import {
  findChaosViolations,
  getUnguaranteedInvariants,
  randomClusterParameters,
} from '../../../../support/raftChaos.ts';

/**
 * Clusters of any size and with any safe options, under all kinds of faults, seed by seed. All invariants hold, except
 * those that an option gives up. For the full sweep: `npm run sim -- sweep chaos-raft`.
 */
describe('chaos: varied clusters', () => {
  const SEEDS = 150;
  const PARTS = 10;

  it.each(Array.from({ length: PARTS }, (_, part) => part))('keeps what it promises, part %i', (part) => {
    const found: string[] = [];
    for (let seed = 1 + part; seed <= SEEDS; seed += PARTS) {
      const parameters = { ...randomClusterParameters(seed), faultsUntilMs: 3_000 };
      for (const [promise, because] of findChaosViolations(seed, { parameters, untilMs: 4_500 })) {
        if (!getUnguaranteedInvariants(parameters).includes(promise))
          found.push(`seed ${seed}: ${promise} at ${because}`);
      }
    }
    expect(found).toEqual([]);
  });
});
