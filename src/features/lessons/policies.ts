import type { MetricResults } from '../../analysis/run.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { worldOf } from '../../state/catalogues.ts';
import { runMany } from './lab.ts';

/** What a policy makes of the jobs of a scenario. */
export type PolicyRun = { readonly id: string; readonly label: string; readonly measures: MetricResults };

/** Every policy on the same jobs, one after the other in the lab's workers; not the one that needs a hand. */
export async function runPolicies(scenario: Scenario, isCancelled: () => boolean): Promise<readonly PolicyRun[]> {
  const parameter = worldOf(scenario.world)?.parameters.find(({ name }) => name === 'dispatchPolicy');
  const policies = parameter?.kind === 'choice' ? parameter.choices.filter(({ value }) => value !== 'byHand') : [];
  const runs: PolicyRun[] = [];
  await runMany(
    scenario,
    policies.map(({ value }) => ({ seed: scenario.seed, vary: { dispatchPolicy: value } })),
    ({ measures }, place) => runs.push({ id: policies[place]!.value, label: policies[place]!.label, measures }),
    isCancelled,
  );
  return runs;
}
