import type { Line } from '../narration/commentator.ts';
import type { Difference } from '../narration/oneVoice.ts';
import type { Reasons } from '../narration/why.ts';
import { byWorld } from './order.ts';

/** What may be said of each world, by its id. */
export const linesOf = byWorld(import.meta.glob<readonly Line[]>('./*/captions.ts', { eager: true, import: 'lines' }));

/** What the two sides of a comparison decide differently, where a world can say it. */
export const differenceOf = byWorld(
  import.meta.glob<Difference>('./*/difference.ts', { eager: true, import: 'difference' }),
);

/** What each world can explain, by its id. */
export const reasonsOf = byWorld(import.meta.glob<Reasons>('./*/reasons.ts', { eager: true, import: 'reasons' }));
