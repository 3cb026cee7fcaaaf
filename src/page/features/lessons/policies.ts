import type { MetricResults } from '#engine/simulation/scenarios/runResult.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { runBatch } from './runBatch.ts';

/** One dispatch policy's metrics for a scenario. */
export type PolicyRun = { readonly id: string; readonly label: string; readonly measures: MetricResults<MetricId> };

/** Runs the scenario in workers with every dispatch policy except the manual one. */
export async function runPolicies(scenario: Scenario, isCancelled: () => boolean): Promise<readonly PolicyRun[]> {
  const parameter = getLoadedWorld(scenario.world)?.parameters.find(({ name }) => name === 'dispatchPolicy');
  const policies = parameter?.kind === 'choice' ? parameter.choices.filter(({ value }) => value !== 'byHand') : [];
  const runs: PolicyRun[] = [];
  await runBatch(
    scenario,
    policies.map(({ value }) => ({ seed: scenario.seed, vary: { dispatchPolicy: value } })),
    ({ measures }, index) => runs.push({ id: policies[index]!.value, label: policies[index]!.label, measures }),
    isCancelled,
  );
  return runs;
}
