import { allScenarios, type ScenarioIndexEntry } from '../allScenarios.prepared.ts';
import { type FailureIndexEntry, failureIndex } from '../failureIndex.prepared.ts';

/** One result: a scenario, a failure with the scenario that teaches it, or a failure with a case of its own. */
export type Hit =
  | { readonly world: string; readonly entry: ScenarioIndexEntry; readonly failure?: undefined }
  | { readonly world: string; readonly entry?: ScenarioIndexEntry; readonly failure: FailureIndexEntry };

export const SCENARIO_HITS: readonly Hit[] = allScenarios.flatMap(({ world, entries }) =>
  entries.map((entry) => ({ world, entry })),
);

/** Undefined for a scenario that the page doesn't list. */
export const getPresetHit = (preset: string | undefined): Hit | undefined =>
  SCENARIO_HITS.find(({ entry }) => entry!.scenarios.some((scenario) => scenario.preset === preset));

export const FAILURE_HITS: readonly Hit[] = failureIndex.map((failure) => ({
  world: failure.world,
  entry: getPresetHit(failure.preset)?.entry,
  failure,
}));

/** Keeps the first hit for each scenario. A scenario that was found by itself names the failure that it teaches. */
export function mergeHits(hits: readonly Hit[]): readonly Hit[] {
  const byTarget = new Map<object, Hit>();
  for (const hit of hits) {
    const target = hit.entry ?? hit;
    if (!byTarget.has(target)) byTarget.set(target, hit.failure ? hit : withFailure(hit, hits));
  }
  return [...byTarget.values()];
}

const withFailure = (hit: Hit, found: readonly Hit[]): Hit =>
  [...found, ...FAILURE_HITS].find(({ failure }) => failure && failure.preset === hit.entry!.scenarios[0]!.preset) ??
  hit;
