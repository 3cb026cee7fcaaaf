import { makeCatalogue } from '../simulation/scenarios/catalogue.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { worlds } from './index.ts';
import { byWorld } from './order.ts';

/** Every library scenario, world by world, in the order of the front door. The page takes one world's at a time. */
export const library: readonly Scenario[] = Object.values(
  byWorld(import.meta.glob<readonly Scenario[]>('./*/library/index.ts', { eager: true, import: 'library' })),
).flat();

/** The worlds and the library of this release: what page and terminal offer. */
export const catalogue = makeCatalogue(worlds, library);
