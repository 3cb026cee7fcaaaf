import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPresetWorld } from '../../../engine/curriculum/support/library.ts';

/** Validates and runs a scenario. */
export function run(scenario: Scenario) {
  const world = getPresetWorld(scenario.preset ?? '');
  const checked = checkScenario(scenario, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return runScenario(scenario, world);
}
