import { round1 } from '#common/utils/math.ts';
import type { Painter } from '#engine/scene/painter.ts';
import type { Point } from '#engine/scene/parts/box.ts';
import type { Dependency } from '../../model/protocol/messages.ts';

/** No blue, which means frozen, and none of the hues of trouble. */
export const HUES: { readonly [part in Dependency]: number } = { payments: 345, cache: 135, database: 295, queue: 195 };

/** A tile is pale in every theme, because a thread's lies on a dark body. */
export const TILE_COLOUR = 'var(--on-body)';
export const getTileInk = (part: Dependency): string => `oklch(0.5 0.17 ${HUES[part]})`;

/** A card, a bolt, a cylinder and a list, within 20 × 20 around the origin. After its start, each path is relative. */
const OUTLINES: { readonly [part in Dependency]: readonly [x: number, y: number, rest: string] } = {
  payments: [-10, -7, 'h20v14h-20zm0 5h20'],
  cache: [3, -10, 'l-10 12h6l-2 8l10 -12h-6z'],
  database: [-8, -6, 'c0 -5 16 -5 16 0c0 5 -16 5 -16 0v12c0 5 16 5 16 0v-12'],
  queue: [-8, -7, 'h16m-16 7h16m-16 7h16'],
};
const OUTLINE_SIZE = 20;
const STROKE = { share: 0.12, minPx: 1.3 } as const;

/** Draws a part's sign at each of these points, as one mark. */
export function drawSigns(
  part: Dependency,
  centres: readonly Point[],
  sizePx: number,
  colour: string,
  painter: Painter,
): void {
  const scale = sizePx / OUTLINE_SIZE;
  const [left, top, outline] = OUTLINES[part];
  const rest = outline.replace(/\d+/g, (length) => String(round1(Number(length) * scale)));
  painter.path(centres.map(({ x, y }) => `M${round1(x + left * scale)} ${round1(y + top * scale)}${rest}`).join(''), {
    fill: part === 'cache' ? colour : 'none',
    stroke: colour,
    strokeWidth: round1(Math.max(STROKE.minPx, STROKE.share * sizePx)),
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  });
}
