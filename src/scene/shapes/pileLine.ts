import { CARD } from '../painter.ts';
import { getCentre } from '../parts/box.ts';
import { selectShown } from '../parts/selectShown.ts';
import type { JobAppearance } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';
import { type TallyProps, tally } from './tally.ts';

const CARD_SCALE = 0.7;
/** In layout units. */
const CARD_SLOT = CARD.width * CARD_SCALE + 12;

/** A pile for a phone: a tally with its latest job. It is as wide as the workers' row, which keeps their links apart. */
export const pileLine: Shape<TallyProps & { readonly jobs: readonly JobAppearance[] }> = {
  sizes: [{ name: 'line', width: [170, 900], height: [30, 34] }],
  draw(props, placement, painter) {
    const { box } = placement;
    const slot = CARD_SLOT * painter.unit;
    tally.draw(props, placement, painter);
    if (painter.measureTightly(props.labels[0]!) + 2 * slot > box.width) return;
    const at = { x: box.x + box.width - slot / 2, y: getCentre(box).y };
    for (const job of selectShown(props.jobs, 1, (one) => painter.getRank(one), true))
      painter.card(job, at, { scale: CARD_SCALE });
  },
};
