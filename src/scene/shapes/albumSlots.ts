import { CARD, type Painter, round1 } from '../painter.ts';
import type { Box } from '../parts/box.ts';

const GAP = 8;

/** Draws a placeholder with four photo corners in each empty slot of an album. */
export function drawEmptySlots(painter: Painter, box: Box, from: number, count: number, scale: number): void {
  const scaledUnit = painter.unit * scale;
  const [w, h, corner] = [CARD.width * scaledUnit, CARD.height * scaledUnit, 5.5 * scaledUnit];
  const [stepX, stepY] = [w + GAP * scaledUnit, h + GAP * scaledUnit];
  const columns = Math.max(1, Math.floor((box.width + GAP * scaledUnit) / stepX));
  const empty = Array.from({ length: Math.max(0, count - from) }, (_, index) => ({
    x: box.x + ((from + index) % columns) * stepX,
    y: box.y + Math.floor((from + index) / columns) * stepY,
  }));
  if (empty.length === 0) return;
  const paper = empty.map(({ x, y }) => `M${round1(x)} ${round1(y)}h${round1(w)}v${round1(h)}h${round1(-w)}Z`);
  const corners = empty.flatMap(({ x, y }) => [
    `M${round1(x)} ${round1(y + corner)}v${round1(-corner)}h${round1(corner)}Z`,
    `M${round1(x + w - corner)} ${round1(y)}h${round1(corner)}v${round1(corner)}Z`,
    `M${round1(x + w)} ${round1(y + h - corner)}v${round1(corner)}h${round1(-corner)}Z`,
    `M${round1(x + corner)} ${round1(y + h)}h${round1(-corner)}v${round1(-corner)}Z`,
  ]);
  painter.path(paper.join(''), { fill: 'var(--surface)', stroke: 'var(--line)', strokeWidth: round1(painter.unit) });
  painter.path(corners.join(''), { fill: 'var(--line-strong)' });
}

/** How many photos fit in a box. */
export function countPhotoSlots(box: Box, unit: number): number {
  const count = (length: number, itemLength: number) => Math.floor((length + GAP * unit) / ((itemLength + GAP) * unit));
  return count(box.width, CARD.width) * count(box.height, CARD.height);
}
