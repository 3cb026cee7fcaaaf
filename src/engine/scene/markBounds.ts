import { type Box, centredBox, distance, getCorners, inflate, type Point, union } from './parts/box.ts';
import { parseTransform } from './parts/transform.ts';
import type { Mark } from './scene.ts';

const boundsCache = new WeakMap<Mark, Box | undefined>();

/** A conservative bounding box of a mark: it may be larger than needed. Undefined for an empty group. */
export function getMarkBounds(mark: Mark): Box | undefined {
  if (boundsCache.has(mark)) return boundsCache.get(mark);
  const own = getUntransformedBounds(mark);
  const { transform } = mark.attributes;
  const extent = own === undefined || transform === undefined ? own : transformBox(own, String(transform));
  boundsCache.set(mark, extent);
  return extent;
}

/** How far a mitre join can protrude, in stroke widths: half of SVG's default `stroke-miterlimit`. */
const MITRE_REACH = 2;
/** Upper bounds on a glyph's width, ascent and descent, in em. */
const MAX_GLYPH_EM = { width: 1.1, above: 1.2, below: 0.5 };
const ANCHOR_OFFSET: { readonly [anchor: string]: number } = { middle: 0.5, end: 1 };

function getUntransformedBounds({ tag, attributes, text = '', marks = [] }: Mark): Box | undefined {
  const number = (name: string) => Number(attributes[name] ?? 0);
  const { stroke = 'none', strokeWidth = 1, textAnchor = 'start' } = attributes;
  const line = stroke === 'none' ? 0 : Number(strokeWidth);
  switch (tag) {
    case 'g': {
      const boxes = marks.flatMap((child) => getMarkBounds(child) ?? []);
      return boxes.length === 0 ? undefined : boxes.reduce(union);
    }
    case 'rect':
      return inflate({ x: number('x'), y: number('y'), width: number('width'), height: number('height') }, line / 2);
    case 'circle':
      return centredBox({ x: number('cx'), y: number('cy') }, 2 * number('r') + line, 2 * number('r') + line);
    case 'path':
      return inflate(boundsOfPoints(getHullPoints(String(attributes.d))), MITRE_REACH * line);
    case 'text': {
      const px = number('fontSize');
      const width = text.length * MAX_GLYPH_EM.width * px;
      const x = number('x') - width * (ANCHOR_OFFSET[textAnchor] ?? 0);
      const height = (MAX_GLYPH_EM.above + MAX_GLYPH_EM.below) * px;
      return inflate({ x, y: number('y') - MAX_GLYPH_EM.above * px, width, height }, px / 8);
    }
  }
}

const translateBox = (box: Box, right: number, down: number): Box => ({ ...box, x: box.x + right, y: box.y + down });

export const boundsOfPoints = (points: readonly Point[]): Box =>
  points.length === 0 ? centredBox({ x: 0, y: 0 }, 0, 0) : points.map((point) => centredBox(point, 0, 0)).reduce(union);

/** The number of arguments of each SVG path command that our shapes use. */
const COMMAND_ARITY: { readonly [command: string]: number } = { M: 2, L: 2, H: 1, V: 1, Q: 4, C: 6, A: 7 };

/** Points whose convex hull contains the path: a Bézier curve stays within the hull of its control points. */
function getHullPoints(d: string): Point[] {
  const points: Point[] = [];
  let at: Point = { x: 0, y: 0 };
  let start = at;
  for (const [, letter, rest] of d.matchAll(/([A-DF-Z])([^A-DF-Z]*)/gi)) {
    const command = letter!.toUpperCase();
    if (command === 'Z') at = start;
    const all = (rest!.match(/-?\d*\.?\d+(e[-+]?\d+)?/g) ?? []).map(Number);
    for (let isFirst = true; all.length > 0; isFirst = false) {
      const numbers = all.splice(0, COMMAND_ARITY[command] ?? 2);
      const origin = letter === command ? { x: 0, y: 0 } : at;
      const pointAt = (i: number) => ({ x: origin.x + numbers[i]!, y: origin.y + numbers[i + 1]! });
      const from = at;
      if (command === 'H') at = { x: origin.x + numbers[0]!, y: at.y };
      else if (command === 'V') at = { x: at.x, y: origin.y + numbers[0]! };
      else at = pointAt(numbers.length - 2);
      if (command === 'A') points.push(...getCorners(getArcBounds(from, at, numbers)));
      else for (let i = 0; i < numbers.length - 2; i += 2) points.push(pointAt(i));
      if (command === 'M' && isFirst) start = at;
      points.push(at);
    }
  }
  return points;
}

/** Bounds an arc. A circular arc of at most 180° stays within the circle whose diameter is its chord. */
function getArcBounds(from: Point, to: Point, [rx = 0, ry = 0, , isLarge]: readonly number[]): Box {
  const chord = distance(from, to);
  const side = rx === ry && (!isLarge || chord > 2 * rx - 0.001) ? chord : 4 * Math.max(rx, ry, chord);
  return centredBox({ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, side, side);
}

function transformBox(box: Box, transform: string): Box {
  return parseTransform(transform).reduceRight((inner, { name, numbers: [a = 0, b] }) => {
    if (name === 'translate') return translateBox(inner, a, b ?? 0);
    const corners = getCorners(inner);
    if (name === 'scale') return boundsOfPoints(corners.map(({ x, y }) => ({ x: x * a, y: y * (b ?? a) })));
    // Rotation preserves the distance from the origin.
    const reach = Math.max(...corners.map((corner) => distance(corner, { x: 0, y: 0 })));
    return a === 0 ? inner : centredBox({ x: 0, y: 0 }, 2 * reach, 2 * reach);
  }, box);
}
