import type { SceneDescription } from '../scene/sceneDescription.ts';
import type { LaneDescription } from '../scene/spaceTime/laneWorld.ts';
import type { Catalogue } from '../simulation/scenarios/catalogue.ts';
import { byWorld } from './order.ts';

/*
 * Dynamic imports by world id, for the page, which loads one world at a time. The CLI, the lab and the tests import all worlds
 * statically (`released.ts`).
 */

/** A world with its library scenarios. */
export const catalogueLoaders = byWorld(import.meta.glob<Catalogue>('./*/catalogue.ts', { import: 'catalogue' }));

/** How it is drawn. */
export const stageLoaders = byWorld(import.meta.glob<SceneDescription>('./*/stage.ts', { import: 'stage' }));

/** What each process says on its lane, where all messages are drawn. */
export const laneLoaders = byWorld(import.meta.glob<LaneDescription>('./*/lanes.ts', { import: 'lanes' }));
