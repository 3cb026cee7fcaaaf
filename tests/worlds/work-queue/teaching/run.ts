import { runScenario } from '../../../../src/analysis/run.ts';
import { checkScenario } from '../../../../src/simulation/scenarios/schema.ts';
import type { Scenario } from '../../../../src/simulation/scenarios/types.ts';
import { catalogue } from '../../../../src/worlds/registry/library.ts';
import { getPresetWorld } from '../../../curriculum/support/library.ts';

/** Validates and runs a scenario. */
export function run(scenario: Scenario) {
  const world = getPresetWorld(scenario.preset ?? '');
  const checked = checkScenario(scenario, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return runScenario(scenario, world);
}
