import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getLoadedPreset } from './catalogues.ts';

export type TextField = 'title' | 'question' | 'answers' | 'watch' | 'stops';

/** Whether a scenario still has its preset's words in this field. */
export const isLibraryText = (scenario: Scenario, field: TextField): boolean =>
  sortedJson(scenario[field] ?? null) === sortedJson(getLoadedPreset(scenario.preset)?.[field] ?? null);
