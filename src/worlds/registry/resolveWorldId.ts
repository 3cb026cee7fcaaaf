import { refusePreset, refuseWorld } from '#engine/simulation/scenarios/catalogue.ts';
import { migratePresetId } from '#engine/simulation/scenarios/migrations/onCallRounds.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import { getWorldIdOfPreset, worldIndex } from './worldIndex.ts';

export const ALL_PRESET_IDS: readonly string[] = worldIndex.flatMap(({ presets }) => presets);

/**
 * Resolves the world id from a scenario's `preset`, or else its `world`, without loading any world. Errors are worded
 * as in a check against the full catalogue.
 */
export function resolveWorldId(input: { readonly preset?: unknown; readonly world?: unknown }): Checked<string> {
  const { preset, world } = input;
  if (preset !== undefined && preset !== null) {
    const found = getWorldIdOfPreset(migratePresetId(preset));
    if (found !== undefined) return accept(found);
    return refusePreset(preset, ALL_PRESET_IDS);
  }
  const named = worldIndex.find((entry) => entry.world === world);
  if (named !== undefined) return accept(named.world);
  return refuseWorld(
    world,
    worldIndex.map((entry) => entry.world),
  );
}
