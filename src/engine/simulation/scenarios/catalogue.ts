import { migratePresetId } from './migrations/onCallRounds.ts';
import { getDefaultParameters } from './parameters.ts';
import type { Checked, Scenario, World } from './types.ts';
import { accept, describeValue, didYouMean, findClosestMatch, formatSuggestion, refuse } from './validation.ts';

/**
 * The worlds and presets that a scenario can refer to. A preset is a scenario whose `preset` field holds its own id.
 * Its parameters are complete here, even if its file lists only those that differ from the defaults.
 */
export type Catalogue = { readonly worlds: readonly World[]; readonly presets: readonly Scenario[] };

/** Builds a catalogue, filling in each preset's default parameters. */
export function makeCatalogue(worlds: readonly World[], library: readonly Scenario[]): Catalogue {
  const presets = library.map((scenario) => {
    const world = worlds.find((candidate) => candidate.id === scenario.world);
    if (world === undefined) return scenario;
    return { ...scenario, parameters: { ...getDefaultParameters(world), ...scenario.parameters } };
  });
  return { worlds, presets };
}

/** Looks up a world by id. The error suggests the closest match. */
export function findWorld(catalogue: Catalogue, id: unknown): Checked<World> {
  const world = catalogue.worlds.find((candidate) => candidate.id === id);
  if (world !== undefined) return accept(world);
  return refuseWorld(
    id,
    catalogue.worlds.map((candidate) => candidate.id),
  );
}

/** The error for an unknown world. `ids` are the valid ones. */
export function refuseWorld(id: unknown, ids: readonly string[]) {
  return refuse('world', `world is ${describeValue(id)}: expected ${ids.join(' or ')}${didYouMean(id, ids)}`);
}

/** Looks up a preset by id. The error suggests the closest match. */
export function findPreset(catalogue: Catalogue, id: unknown): Checked<Scenario> {
  const preset = catalogue.presets.find((candidate) => candidate.preset === migratePresetId(id));
  if (preset !== undefined) return accept(preset);
  return refusePreset(id, getPresetIds(catalogue));
}

export const getPresetIds = ({ presets }: Catalogue): string[] => presets.map(({ preset }) => preset ?? '');

/** The error for an unknown preset. `ids` are the valid ones. */
export function refusePreset(id: unknown, ids: readonly string[]) {
  const suggestion = findClosestMatch(id, ids);
  const sentence = `there is no scenario ${describeValue(id)} in the library${formatSuggestion(suggestion)}`;
  return refuse('preset', sentence, { kind: 'scenario', suggestion });
}

/** The preset that a scenario is based on, if any. */
export function getBasePreset(catalogue: Catalogue, scenario: Scenario): Scenario | undefined {
  return catalogue.presets.find((candidate) => candidate.preset === scenario.preset);
}
