import { IGNORED_SCENARIO_KEYS } from '#engine/simulation/scenarios/migrations/ignoredKeys.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';

/** What an earlier release saved lacks the parameters that were added since, and may have fields that links now drop. */
export function migrateScenario(world: World, saved: Scenario): Scenario {
  const fields = Object.entries(saved).filter(([key]) => !IGNORED_SCENARIO_KEYS.includes(key));
  const parameters = { ...getDefaultParameters(world), ...saved.parameters };
  return { ...(Object.fromEntries(fields) as Scenario), parameters };
}

/** Up to 1.4.0, a step had its whole script, and no `delta`. */
export const migrateUndoStep = <Step extends { readonly state: { readonly scenario: Scenario } }>(
  step: Step,
): Step => ({
  delta: { sharedCount: 0, rest: step.state.scenario.script },
  ...step,
});
