import { sumBy } from '#common/utils/math.ts';
import type { SceneLayout } from './layout.ts';
import { OPAQUE } from './masks.ts';
import type { Painter } from './painter.ts';
import { type Box, centredBox, distanceToBox, getCentre, inflate, overlap } from './parts/box.ts';
import type { Placement } from './sceneDescription.ts';

/** In layout units. */
const FONT_SIZE = 18;
const PADDING = 4;

/** Writes a warning in the middle of the ring, unless even the smallest font would cover a process or a label. */
export function drawRingWarning(lines: readonly string[], { groups, placements }: SceneLayout, painter: Painter): void {
  const ring = groups.find(({ group }) => group.as === 'ring')?.placements ?? [];
  if (ring.length === 0) return;
  const { unit } = painter;
  const getMean = (axis: 'x' | 'y') => sumBy(ring, ({ body }) => getCentre(body)[axis]) / ring.length;
  const centre = { x: getMean('x'), y: getMean('y') };
  for (const px of [FONT_SIZE * unit, painter.minFontPx]) {
    const lineHeight = 1.2 * painter.fontSize(px);
    const width = Math.max(...lines.map((line) => painter.measureText(line, px, true)));
    const box = inflate(centredBox(centre, width, lines.length * lineHeight), PADDING * unit);
    if ([...placements.values()].some((placement) => covers(box, placement))) continue;
    painter.box(box, {
      ...OPAQUE,
      fill: 'var(--state-failed-soft)',
      stroke: 'var(--state-failed)',
      strokeWidth: 1.5 * unit,
    });
    for (const [i, line] of lines.entries()) {
      const y = centre.y + (i - (lines.length - 1) / 2) * lineHeight;
      painter.text({ ...centre, y }, line, { px, anchor: 'middle', isStrong: true, tone: 'failed' });
    }
    return;
  }
}

function covers(box: Box, { body, isRound, label }: Placement): boolean {
  if (label !== undefined && overlap(label.box, box)) return true;
  return isRound ? distanceToBox(getCentre(body), box) < body.width / 2 : overlap(body, box);
}
