import type { Point } from './layout.ts';

const HEAD_LENGTH = 9;
const MAX_CORNER_RADIUS = 20;

const distance = ([x1, y1]: Point, [x2, y2]: Point) => Math.hypot(x2 - x1, y2 - y1);

function moveToward(from: Point, to: Point, length: number): Point {
  const share = length / distance(from, to);
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];
}

/** SVG path data for a polyline with rounded corners, and for the arrowhead at its end. */
export function getArrowPaths(points: readonly Point[]): { readonly line: string; readonly head: string } {
  const [beforeLast, last] = [points.at(-2)!, points.at(-1)!];
  const tip = moveToward(last, beforeLast, 1);
  const base = moveToward(last, beforeLast, HEAD_LENGTH + 1);
  const shaft = [...points.slice(0, -1), base];
  const corners = shaft.slice(1, -1).map((corner, index) => {
    const [previous, next] = [shaft[index]!, shaft[index + 2]!];
    const radius = Math.min(MAX_CORNER_RADIUS, distance(beforeLast, base), distance(shaft[1]!, shaft[2]!) / 2);
    return `L${moveToward(corner, previous, radius)} Q${corner} ${moveToward(corner, next, radius)}`;
  });
  const [dx, dy] = [(tip[1] - base[1]) / 2, (base[0] - tip[0]) / 2];
  return {
    line: `M${shaft[0]} ${corners.join(' ')} L${base}`,
    head: `M${tip} L${base[0] + dx},${base[1] + dy} L${base[0] - dx},${base[1] - dy}Z`,
  };
}
