import { getCentre } from '../parts/box.ts';
import type { Shape } from '../sceneDescription.ts';

/** The dashed outline of a lane, where a pool has no workers. */
export const emptyLane: Shape<string> = {
  sizes: [{ name: 'plain', width: [104, 560], height: [26, 56] }],
  draw(label, { box }, painter) {
    const { unit } = painter;
    painter.box(box, { fill: 'none', stroke: 'var(--line-strong)', strokeWidth: 2 * unit, strokeDasharray: '6 5' }, 10);
    painter.text(getCentre(box), label, { px: 20 * unit, isStrong: true, anchor: 'middle', widthPx: box.width });
  },
};
