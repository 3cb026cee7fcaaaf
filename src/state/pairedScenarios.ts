import type { Scenario } from '../simulation/scenarios/types.ts';
import { getCatalogue } from './catalogues.ts';

/** Returns a scenario and those paired with it, in library order. Empty if it has no pair. */
export function getPairedScenarios(scenario: Scenario): readonly Scenario[] {
  const ids = new Set([scenario.preset, ...(scenario.pair ?? [])]);
  if (ids.size < 2) return [];
  return getCatalogue(scenario.world)
    .presets.filter(({ preset }) => ids.has(preset))
    .map((preset) => (preset.preset === scenario.preset ? scenario : preset));
}
