import { refusePreset, refuseWorld } from '../simulation/scenarios/catalogue.ts';
import type { Checked } from '../simulation/scenarios/types.ts';
import { accept } from '../simulation/scenarios/validation.ts';
import { worldIndex, worldOfPreset } from './worldIndex.ts';

/**
 * Which world a scenario's data speak of, before anything else is known of them: the preset's, or the one that is named.
 * What names none is refused in the same words as when all worlds are at hand.
 */
export function worldNamedBy(input: { readonly preset?: unknown; readonly world?: unknown }): Checked<string> {
  const { preset, world } = input;
  if (preset !== undefined && preset !== null) {
    const found = worldOfPreset(preset);
    if (found !== undefined) return accept(found);
    return refusePreset(
      preset,
      worldIndex.flatMap(({ presets }) => presets),
    );
  }
  const named = worldIndex.find((one) => one.world === world);
  if (named !== undefined) return accept(named.world);
  return refuseWorld(
    world,
    worldIndex.map((one) => one.world),
  );
}
