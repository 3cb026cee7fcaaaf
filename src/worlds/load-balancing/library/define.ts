import type { LibraryScenario, Preset } from '#engine/simulation/scenarios/preset.ts';
import type { Comparison, Side } from '#engine/simulation/scenarios/types.ts';
import type { DistributionMetricId } from '../model/metrics/index.ts';
import { getPolicy, type PolicyId } from '../model/protocol/index.ts';
import type { Distribution } from '../model/types.ts';

export type DistributionPreset = Preset<Distribution, DistributionMetricId>;

/** Each preset's question is answered by this time, although jobs keep arriving. */
export const SETTLED_MS = 20_000;

const DEFAULTS = { seed: 7, untilMs: 60_000, speed: 1, headline: 'longestWait' } as const;

/** Creates a distribution scenario, filling in the defaults. */
export function distributionScenario<Id extends string>(id: Id, preset: DistributionPreset): LibraryScenario<Id> {
  const parameters = preset.parameters ?? {};
  return { ...DEFAULTS, script: [], ...preset, format: 1, world: 'distribution', preset: id, parameters };
}

const side = (dispatchPolicy: PolicyId): Side<Distribution> => ({
  label: getPolicy(dispatchPolicy).label,
  parameters: { dispatchPolicy },
});

/** Compares two policies on the same jobs. */
export const comparePolicies = (first: PolicyId, second: PolicyId): Comparison<Distribution> => ({
  first: side(first),
  second: side(second),
});
