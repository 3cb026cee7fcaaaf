import type { Hindsight } from '../simulation/scenarios/hindsight.ts';
import { byWorld } from './order.ts';

/** What could have saved a run of each world, by its id. */
export const hindsightOf = byWorld(
  import.meta.glob<Hindsight>('./*/hindsight.ts', { eager: true, import: 'hindsight' }),
);
