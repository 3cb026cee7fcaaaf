import { around, type Box, distance, type Point, union } from './parts/box.ts';
import { stepsOf } from './parts/transform.ts';
import type { Mark } from './picture.ts';

const known = new WeakMap<Mark, Box | undefined>();

/** A box outside which a mark draws nothing; it may be larger than needed. Undefined for a group of nothing. */
export function extentOf(mark: Mark): Box | undefined {
  if (known.has(mark)) return known.get(mark);
  const own = ownExtentOf(mark);
  const { transform } = mark.attributes;
  const extent = own === undefined || transform === undefined ? own : transformed(own, String(transform));
  known.set(mark, extent);
  return extent;
}

/** A pointed corner may reach out of a line by so many of its widths: half of SVG's `stroke-miterlimit`. */
const MITRE = 2;
/** No letter is wider, higher or deeper than so many times its size. */
const LETTER = { width: 1.1, above: 1.2, below: 0.5 };
const BEFORE_ANCHOR: { readonly [anchor: string]: number } = { middle: 0.5, end: 1 };

function ownExtentOf({ tag, attributes, text = '', marks = [] }: Mark): Box | undefined {
  const number = (name: string) => Number(attributes[name] ?? 0);
  const { stroke = 'none', strokeWidth = 1, textAnchor = 'start' } = attributes;
  const line = stroke === 'none' ? 0 : Number(strokeWidth);
  switch (tag) {
    case 'g': {
      const boxes = marks.flatMap((one) => extentOf(one) ?? []);
      return boxes.length === 0 ? undefined : boxes.reduce(union);
    }
    case 'rect':
      return grown({ x: number('x'), y: number('y'), width: number('width'), height: number('height') }, line / 2);
    case 'circle':
      return around({ x: number('cx'), y: number('cy') }, 2 * number('r') + line, 2 * number('r') + line);
    case 'path':
      return grown(boxAround(hullOf(String(attributes.d))), MITRE * line);
    case 'text': {
      const px = number('fontSize');
      const width = text.length * LETTER.width * px;
      const x = number('x') - width * (BEFORE_ANCHOR[textAnchor] ?? 0);
      const height = (LETTER.above + LETTER.below) * px;
      return grown({ x, y: number('y') - LETTER.above * px, width, height }, px / 8);
    }
  }
}

const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

const shifted = (box: Box, right: number, down: number): Box => ({ ...box, x: box.x + right, y: box.y + down });

const boxAround = (points: readonly Point[]): Box =>
  points.length === 0 ? around({ x: 0, y: 0 }, 0, 0) : points.map((one) => around(one, 0, 0)).reduce(union);

const cornersOf = ({ x, y, width, height }: Box): Point[] =>
  [x, x + width].flatMap((x) => [y, y + height].map((y) => ({ x, y })));

/** How many numbers each command takes. Our figures use no others. */
const TAKES: { readonly [command: string]: number } = { M: 2, L: 2, H: 1, V: 1, Q: 4, C: 6, A: 7 };

/** Points between which a path stays: a curve never leaves those that bend it. */
function hullOf(d: string): Point[] {
  const points: Point[] = [];
  let at: Point = { x: 0, y: 0 };
  let start = at;
  for (const [, letter, rest] of d.matchAll(/([A-DF-Z])([^A-DF-Z]*)/gi)) {
    const command = letter!.toUpperCase();
    if (command === 'Z') at = start;
    const all = (rest!.match(/-?\d*\.?\d+(e[-+]?\d+)?/g) ?? []).map(Number);
    for (let isFirst = true; all.length > 0; isFirst = false) {
      const numbers = all.splice(0, TAKES[command] ?? 2);
      const origin = letter === command ? { x: 0, y: 0 } : at;
      const pointAt = (i: number) => ({ x: origin.x + numbers[i]!, y: origin.y + numbers[i + 1]! });
      const from = at;
      if (command === 'H') at = { x: origin.x + numbers[0]!, y: at.y };
      else if (command === 'V') at = { x: at.x, y: origin.y + numbers[0]! };
      else at = pointAt(numbers.length - 2);
      if (command === 'A') points.push(...cornersOf(aroundArc(from, at, numbers)));
      else for (let i = 0; i < numbers.length - 2; i += 2) points.push(pointAt(i));
      if (command === 'M' && isFirst) start = at;
      points.push(at);
    }
  }
  return points;
}

/** Up to half of a circle stays within the circle of which its chord is the diameter. */
function aroundArc(from: Point, to: Point, [rx = 0, ry = 0, , isLarge]: readonly number[]): Box {
  const chord = distance(from, to);
  const side = rx === ry && (!isLarge || chord > 2 * rx - 0.001) ? chord : 4 * Math.max(rx, ry, chord);
  return around({ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }, side, side);
}

function transformed(box: Box, transform: string): Box {
  return stepsOf(transform).reduceRight((inner, { name, numbers: [a = 0, b] }) => {
    if (name === 'translate') return shifted(inner, a, b ?? 0);
    const corners = cornersOf(inner);
    if (name === 'scale') return boxAround(corners.map(({ x, y }) => ({ x: x * a, y: y * (b ?? a) })));
    // However it is turned, it stays as far from the origin.
    const reach = Math.max(...corners.map((corner) => distance(corner, { x: 0, y: 0 })));
    return a === 0 ? inner : around({ x: 0, y: 0 }, 2 * reach, 2 * reach);
  }, box);
}
