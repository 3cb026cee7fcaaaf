import { sum } from '#common/utils/math.ts';

/** A position in pixels from the scene's top left corner. */
export type Point = { readonly x: number; readonly y: number };

/** A rectangle in pixels. */
export type Box = { readonly x: number; readonly y: number; readonly width: number; readonly height: number };

export type Size = { readonly width: number; readonly height: number };

export function getCentre(box: Box): Point {
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Whether two boxes overlap by more than `tolerancePx` pixels. */
export function overlap(a: Box, b: Box, tolerancePx = 0.01): boolean {
  return (
    a.x + a.width - tolerancePx > b.x &&
    b.x + b.width - tolerancePx > a.x &&
    a.y + a.height - tolerancePx > b.y &&
    b.y + b.height - tolerancePx > a.y
  );
}

export function overlapArea(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

/** Whether `inner` lies in `outer`; it may stick out by `tolerancePx` pixels. */
export function contains(outer: Box, inner: Box, tolerancePx = 0.01): boolean {
  return (
    inner.x >= outer.x - tolerancePx &&
    inner.y >= outer.y - tolerancePx &&
    inner.x + inner.width <= outer.x + outer.width + tolerancePx &&
    inner.y + inner.height <= outer.y + outer.height + tolerancePx
  );
}

/** The distance from a point to a box; 0 if the point is inside. */
export function distanceToBox(point: Point, box: Box): number {
  const dx = Math.max(box.x - point.x, 0, point.x - box.x - box.width);
  const dy = Math.max(box.y - point.y, 0, point.y - box.y - box.height);
  return Math.sqrt(dx * dx + dy * dy);
}

export function distance(a: Point, b: Point): number {
  return Math.sqrt((b.x - a.x) * (b.x - a.x) + (b.y - a.y) * (b.y - a.y));
}

/** A box of the given size, centred on a point. */
export function centredBox({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** The area that two overlapping boxes share. */
export function intersection(a: Box, b: Box): Box {
  const [x, y] = [Math.max(a.x, b.x), Math.max(a.y, b.y)];
  return {
    x,
    y,
    width: Math.min(a.x + a.width, b.x + b.width) - x,
    height: Math.min(a.y + a.height, b.y + b.height) - y,
  };
}

/** The smallest box that contains both. */
export function union(a: Box, b: Box): Box {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)];
  const [right, bottom] = [Math.max(a.x + a.width, b.x + b.width), Math.max(a.y + a.height, b.y + b.height)];
  return { x, y, width: right - x, height: bottom - y };
}

/** The box, grown by a margin on every side. */
export const inflate = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** Divides a box along an axis, in proportion to the weights. */
export function divideBox(box: Box, weights: readonly number[], axis: 'x' | 'y', gap: number): Box[] {
  const side = axis === 'x' ? 'width' : 'height';
  const pxPerWeight = (box[side] - gap * (weights.length - 1)) / sum(weights);
  return weights.map((weight, i) => ({
    ...box,
    [axis]: box[axis] + sum(weights.slice(0, i)) * pxPerWeight + i * gap,
    [side]: weight * pxPerWeight,
  }));
}

export const getCorners = ({ x, y, width, height }: Box): Point[] =>
  [x, x + width].flatMap((x) => [y, y + height].map((y) => ({ x, y })));

/** The point at a fraction of the way from `a` to `b`. */
export const lerp = (a: Point, b: Point, t: number): Point => ({ x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t });

/**
 * Whether a line segment intersects a box (slab method). It does not allocate, because a large ring calls it millions
 * of times.
 */
export function segmentIntersectsBox(a: Point, b: Point, { x, y, width, height }: Box): boolean {
  // Most segments lie entirely on one side.
  if ((a.x <= x && b.x <= x) || (a.y <= y && b.y <= y)) return false;
  if ((a.x >= x + width && b.x >= x + width) || (a.y >= y + height && b.y >= y + height)) return false;
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const left = dx === 0 ? 0 : (x - a.x) / dx;
  const right = dx === 0 ? 1 : (x + width - a.x) / dx;
  const top = dy === 0 ? 0 : (y - a.y) / dy;
  const bottom = dy === 0 ? 1 : (y + height - a.y) / dy;
  const from = Math.max(0, Math.min(left, right), Math.min(top, bottom));
  return from < Math.min(1, Math.max(left, right), Math.max(top, bottom));
}
