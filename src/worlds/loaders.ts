import type { HarmRules } from '../failures/harmRules.ts';
import type { WorldFacts } from '../scene/result/fact.ts';
import type { SceneDescription } from '../scene/sceneDescription.ts';
import type { LaneDescription } from '../scene/spaceTime/laneWorld.ts';
import type { Catalogue } from '../simulation/scenarios/catalogue.ts';
import { byWorld } from './order.ts';

/*
 * Dynamic imports by world id, for the page, which loads one world at a time. The CLI, the analysis code and the tests
 * import all worlds statically (`released.ts`).
 */

/** A world with its presets. */
export const catalogueLoaders = byWorld(import.meta.glob<Catalogue>('./*/catalogue.ts', { import: 'catalogue' }));

/** A world's scene description. */
export const stageLoaders = byWorld(import.meta.glob<SceneDescription>('./*/stage.ts', { import: 'stage' }));

/** The labels on each process's lane in the message sequence view. */
export const laneLoaders = byWorld(import.meta.glob<LaneDescription>('./*/lanes.ts', { import: 'lanes' }));

/** What can go wrong in a world. */
export const harmRuleLoaders = byWorld(import.meta.glob<HarmRules>('./*/harms.ts', { import: 'harmRules' }));

/** What the Result view draws. */
export const factLoaders = byWorld(import.meta.glob<WorldFacts>('./*/facts.ts', { import: 'facts' }));
