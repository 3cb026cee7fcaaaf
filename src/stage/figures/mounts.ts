import type { Box } from '../parts/box.ts';
import { CARD, type Pen, r } from '../pen.ts';

const GAP = 8;

/** Draws a placeholder with four photo corners in each empty slot of an album. */
export function mounts(pen: Pen, box: Box, from: number, count: number, scale: number): void {
  const u = pen.unit * scale;
  const [w, h, corner] = [CARD.width * u, CARD.height * u, 5.5 * u];
  const [stepX, stepY] = [w + GAP * u, h + GAP * u];
  const columns = Math.max(1, Math.floor((box.width + GAP * u) / stepX));
  const empty = Array.from({ length: Math.max(0, count - from) }, (_, index) => ({
    x: box.x + ((from + index) % columns) * stepX,
    y: box.y + Math.floor((from + index) / columns) * stepY,
  }));
  if (empty.length === 0) return;
  const paper = empty.map(({ x, y }) => `M${r(x)} ${r(y)}h${r(w)}v${r(h)}h${r(-w)}Z`);
  const corners = empty.flatMap(({ x, y }) => [
    `M${r(x)} ${r(y + corner)}v${r(-corner)}h${r(corner)}Z`,
    `M${r(x + w - corner)} ${r(y)}h${r(corner)}v${r(corner)}Z`,
    `M${r(x + w)} ${r(y + h - corner)}v${r(corner)}h${r(-corner)}Z`,
    `M${r(x + corner)} ${r(y + h)}h${r(-corner)}v${r(-corner)}Z`,
  ]);
  pen.path(paper.join(''), { fill: 'var(--surface)', stroke: 'var(--line)', strokeWidth: r(pen.unit) });
  pen.path(corners.join(''), { fill: 'var(--line-strong)' });
}

/** How many photos fit in a box. */
export function placesIn(box: Box, unit: number): number {
  const count = (length: number, itemLength: number) => Math.floor((length + GAP * unit) / ((itemLength + GAP) * unit));
  return count(box.width, CARD.width) * count(box.height, CARD.height);
}
