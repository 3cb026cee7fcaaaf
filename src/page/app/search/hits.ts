import { allScenarios, type ScenarioIndexEntry } from '#worlds/registry/scenarios/allScenarios.prepared.ts';

export type ScenarioHit = { readonly world: string; readonly entry: ScenarioIndexEntry };

export const SCENARIO_HITS: readonly ScenarioHit[] = allScenarios.flatMap(({ world, entries }) =>
  entries.map((entry) => ({ world, entry })),
);

/** Undefined for a scenario that the page doesn't list. */
export const getPresetHit = (preset: string): ScenarioHit | undefined =>
  SCENARIO_HITS.find(({ entry }) => entry.scenarios.some((scenario) => scenario.preset === preset));
