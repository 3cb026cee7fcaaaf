import { MAX_SEED } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { PlanFailure, PlanRunner } from './tryPlan.ts';

/** Changed code draws other timeouts, so under one seed a plan can pass by luck. */
const RETEST_SEEDS = 8;

export type RetestResult = { readonly seeds: number; readonly skippedSeeds: number; readonly failure?: PlanFailure };

export const withLaterSeed = (plan: FaultPlan, offset: number): FaultPlan => ({
  ...plan,
  seed: (plan.seed + offset) % (MAX_SEED + 1),
});

/** Tries a plan under its own seed and then under others, up to the first failure. */
export async function retestPlan(plan: FaultPlan, run: PlanRunner): Promise<RetestResult> {
  let skippedSeeds = 0;
  for (let offset = 0; offset < RETEST_SEEDS; offset++) {
    const outcome = await run(withLaterSeed(plan, offset));
    if (outcome.kind === 'failed') return { seeds: offset + 1, skippedSeeds, failure: outcome.failure };
    if (outcome.kind === 'skipped') skippedSeeds++;
  }
  return { seeds: RETEST_SEEDS, skippedSeeds };
}
