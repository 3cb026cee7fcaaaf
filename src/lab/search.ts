import type { FaultMix } from '../scenarios/faultMix.ts';
import type { Scenario, World } from '../scenarios/types.ts';
import { breakOf } from './breaking.ts';
import { withFaults } from './faults.ts';
import { type ShrinkOptions, type Shrunk, shrink } from './shrink.ts';
import { tookWords } from './tookWords.ts';

/** The invariants to target, and the faults to inject. */
export type Attack = {
  /** Invariant ids. Violating any one of them is enough. */
  readonly promises: readonly string[];
  readonly mix: FaultMix;
};

/**
 * Runs a scenario with one seed and its random faults. If an invariant is violated, returns the shrunk scenario, with a
 * summary of what causes the violation as its `watch` text.
 */
export function attack(
  scenario: Scenario,
  world: World,
  { promises, mix }: Attack,
  seed: number,
  options: ShrinkOptions = {},
): Shrunk | undefined {
  const faulty = withFaults({ ...scenario, seed }, world, mix);
  const violation = breakOf(faulty, world, ...promises);
  const found = violation && shrink(faulty, world, violation.promise, { ...options, isRandom: true });
  return found && { ...found, scenario: { ...found.scenario, watch: tookWords(found, world)[0]! } };
}
