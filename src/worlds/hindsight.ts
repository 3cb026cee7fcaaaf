import type { Hindsight } from '../simulation/scenarios/hindsight.ts';
import { byWorld } from './order.ts';

/** Each world's candidate fixes for hindsight analysis, by world id. */
export const hindsightByWorld = byWorld(
  import.meta.glob<Hindsight>('./*/hindsight.ts', { eager: true, import: 'hindsight' }),
);
