import { round1 } from '#common/utils/math.ts';
import type { Painter } from '../painter.ts';
import type { Point } from '../parts/box.ts';

/** Draws a key, the symbol of a lock or a lease. The point is the centre of its ring. */
export function drawKey({ x, y }: Point, stroke: string, painter: Painter, scale = 1): void {
  const unit = painter.unit * scale;
  const style = { fill: 'none', stroke, strokeWidth: Math.max(3 * unit, 2.2 * painter.unit), strokeLinecap: 'round' };
  painter.circle({ x, y }, 6.5 * unit, style);
  painter.path(
    `M${round1(x + 6 * unit)} ${round1(y)}h${21 * unit}v${6 * unit}m${-7 * unit} ${-6 * unit}v${5 * unit}`,
    style,
  );
}
