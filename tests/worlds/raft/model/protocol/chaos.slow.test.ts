import { describe, expect, it } from 'vitest';
import { findChaosViolations } from '../../../../support/raftChaos.ts';

/** A shortened `chaos-raft` preset on several seeds. All invariants hold. */
describe('chaos: the preset', () => {
  const SEEDS = 100;
  const PARTS = 10;
  const parameters = { faultsUntilMs: 3_000 };

  it.each(Array.from({ length: PARTS }, (_, part) => part))('keeps every promise, part %i', (part) => {
    const found: string[] = [];
    for (let seed = 1 + part; seed <= SEEDS; seed += PARTS) {
      for (const [promise, because] of findChaosViolations(seed, { parameters, untilMs: 4_500 })) {
        found.push(`seed ${seed}: ${promise} at ${because}`);
      }
    }
    expect(found).toEqual([]);
  });

  it('does not blame a server that resumes, counts old votes and starts an outdated term', () => {
    const timeouts = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 155 };
    const mix = { messageLossProbability: 0, operationIntervalMs: 10, servers: 3, ...timeouts };
    expect([
      ...findChaosViolations(71, { parameters: { ...mix, readMode: 'lease', clockDriftBound: 1 }, untilMs: 6_000 }),
    ]).toEqual([]);
  });
});
