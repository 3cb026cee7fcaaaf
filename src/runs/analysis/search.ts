import type { FaultMix } from '#engine/simulation/scenarios/faultMix.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { describeShrinkResult } from './descriptions.ts';
import { addRandomFaults } from './randomFaults.ts';
import { type ShrinkOptions, type ShrinkResult, shrink } from './shrink.ts';
import { findViolation } from './violations.ts';

/** The invariants to target, and the faults to inject. */
export type FuzzTarget = {
  /** Invariant ids. Violating any one of them is enough. */
  readonly promises: readonly string[];
  readonly mix: FaultMix;
};

/**
 * Runs a scenario with one seed and its random faults. If an invariant is violated, returns the shrunk scenario, with a
 * summary of what causes the violation as its `watch` text.
 */
export function fuzzWithSeed(
  scenario: Scenario,
  world: World,
  { promises, mix }: FuzzTarget,
  seed: number,
  options: ShrinkOptions = {},
): ShrinkResult | undefined {
  const faulty = addRandomFaults({ ...scenario, seed }, world, mix);
  const violation = findViolation(faulty, world, ...promises);
  const found = violation && shrink(faulty, world, violation.promise, { ...options, isRandom: true });
  return found && { ...found, scenario: { ...found.scenario, watch: describeShrinkResult(found, world)[0]! } };
}
