import type { Preset } from '../../../scenarios/preset.ts';
import type { Parameters, Scenario } from '../../../scenarios/types.ts';
import type { WorkQueue } from '../types.ts';

/** House values of the work-queue scenarios: 40 seconds, watched at their own pace. */
const HOUSE = { seed: 7, untilMs: 40_000, speed: 1, headline: 'done' } as const;

/** Completes a work-queue scenario. */
export function workQueueScenario(id: string, preset: Preset<WorkQueue>): Scenario {
  const parameters: Parameters = preset.parameters ?? {};
  return { ...HOUSE, script: [], ...preset, format: 1, world: 'work-queue', preset: id, parameters };
}
