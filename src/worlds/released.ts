import { makeCatalogue } from '../simulation/scenarios/catalogue.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { worlds } from './index.ts';
import { byWorld } from './order.ts';

/** All presets, grouped by world in front page order. The page loads only one world's presets at a time. */
export const library: readonly Scenario[] = Object.values(
  byWorld(import.meta.glob<readonly Scenario[]>('./*/library/index.ts', { eager: true, import: 'library' })),
).flat();

/** The worlds and presets that the page and the CLI offer. */
export const catalogue = makeCatalogue(worlds, library);
