import type { Preset } from '../../../scenarios/preset.ts';
import type { Comparison, Scenario, Side } from '../../../scenarios/types.ts';
import { getPolicy, type PolicyId } from '../protocol/index.ts';
import type { Distribution } from '../types.ts';

/** House values: questions are answered by then, and jobs keep coming. */
export const SETTLED_MS = 20_000;

const HOUSE = { seed: 7, untilMs: 60_000, speed: 1, headline: 'longestWait' } as const;

/** Completes a scenario of shared work. */
export function distributionScenario(id: string, preset: Preset<Distribution>): Scenario {
  const parameters = preset.parameters ?? {};
  return { ...HOUSE, script: [], ...preset, format: 1, world: 'distribution', preset: id, parameters };
}

const side = (dispatchPolicy: PolicyId): Side<Distribution> => ({
  label: getPolicy(dispatchPolicy).label,
  parameters: { dispatchPolicy },
});

/** Two policies on the same jobs. */
export const policies = (first: PolicyId, second: PolicyId): Comparison<Distribution> => ({
  first: side(first),
  second: side(second),
});
