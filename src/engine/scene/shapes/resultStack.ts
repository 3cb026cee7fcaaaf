import { CARD } from '../painter.ts';
import { getCentre, inflate } from '../parts/box.ts';
import type { JobAppearance } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';
import { drawStoreFrame, type StoreHeading } from './storeFrame.ts';

export type ResultStackProps = StoreHeading & { readonly results: readonly JobAppearance[] };

/** The first cards keep their size and place when the next ones arrive. */
const RESERVED_CARDS = 3;
/** How far a card lies from the one below it, as a share of its size. */
const OFFSET = { x: 0.62, y: 0.3 };
const MAX_SCALE = 2.6;

/** Every result of one job, as large cards that pile up. */
export const resultStack: Shape<ResultStackProps> = {
  sizes: [{ name: 'stack', width: [90, 600], height: [22, 260] }],
  draw({ results, ...heading }, { box }, painter) {
    const inside = drawStoreFrame(heading, box, painter);
    if (inside === undefined) return;
    const { unit } = painter;
    const space = inflate(inside, -7 * unit);
    const steps = Math.max(RESERVED_CARDS, results.length) - 1;
    const scale = Math.min(
      MAX_SCALE,
      space.width / (CARD.width * unit * (1 + steps * OFFSET.x)),
      space.height / (CARD.height * unit * (1 + steps * OFFSET.y)),
    );
    const { x, y } = getCentre(space);
    for (const [i, job] of results.entries()) {
      const shift = (i - steps / 2) * scale * unit;
      painter.card(job, { x: x + shift * OFFSET.x * CARD.width, y: y - shift * OFFSET.y * CARD.height }, { scale });
    }
  },
};
