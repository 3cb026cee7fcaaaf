import { findPreset } from '#engine/simulation/scenarios/catalogue.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';

export const presetIds: readonly string[] = catalogue.presets.map((preset) => preset.preset ?? '');

/** A preset with all its parameters filled in. */
export function getPreset(id: string): Scenario {
  const found = findPreset(catalogue, id);
  if (!found.ok) throw new Error(found.problem.sentence);
  return found.value;
}

export function getPresetWorld(id: string): World {
  const { world } = getPreset(id);
  return catalogue.worlds.find((candidate) => candidate.id === world)!;
}
