import type { Address } from '../kernel/types.ts';
import { around, type Box, centreOf, clamp, distance, overlap, type Point, union } from './parts/box.ts';
import { r } from './pen.ts';
import type { Plan, Way } from './plan.ts';
import type { Place } from './stageWorld.ts';

const STEPS = 48;

/** The same way for both directions: the one back has its points the other way round. */
export function wayBetween(plan: Plan, from: Address, to: Address): Way | undefined {
  const { ways } = plan.memo;
  const key = `${from}>${to}`;
  if (ways.has(key)) return ways.get(key);
  const back = ways.get(`${to}>${from}`);
  const way = back === undefined ? newWay(plan, from, to) : { ...back, points: back.points.toReversed() };
  ways.set(key, way);
  return way;
}

function newWay(plan: Plan, from: Address, to: Address): Way | undefined {
  const [a, b] = [plan.places.get(from), plan.places.get(to)];
  if (a === undefined || b === undefined || a === b) return undefined;
  const isRing = plan.groups.some(({ group: { as, members, guests } }) => {
    const all = [...members, ...(guests?.members ?? [])];
    return as === 'ring' && all.includes(from) && all.includes(to);
  });
  if (isRing) return straight(a, b);
  const isForward = isBefore(a, b, plan.axis);
  const way = isForward ? clear(a, b, plan) : clear(b, a, plan);
  return isForward ? way : { ...way, points: way.points.toReversed() };
}

/** No way runs through somebody at whom it doesn't end: it goes round those of its own file, and between others. */
function clear(a: Place, b: Place, plan: Plan): Way {
  const others = [...plan.places.values()].filter((one) => one !== a && one !== b).map(({ body }) => body);
  const isOfOneFile = isBesideFlow(a, b, plan);
  const direct = curved(flowing(a, b, plan));
  const met = metBy(direct, others);
  if (isOfOneFile && (plan.axis === 'x' || met.length > 0)) return curved(bow(a, b, plan));
  if (met.length === 0) return direct;
  for (const curves of between(a, b, met.reduce(union), others, plan)) {
    const way = curved(curves);
    if (metBy(way, others).length === 0) return way;
  }
  return direct;
}

/** Those through whom a way runs. */
function metBy({ points }: Way, bodies: readonly Box[]): readonly Box[] {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  const around = { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
  // Most are far from it.
  return bodies.filter(
    (body) => overlap(body, around) && points.some((at) => overlap(body, { ...at, width: 0, height: 0 })),
  );
}

/** Both are members of one group, and stand across the flow from one another. */
function isBesideFlow(a: Place, b: Place, { groups, axis }: Plan): boolean {
  const length = axis === 'x' ? 'width' : 'height';
  const isLevel = a.body[axis] < b.body[axis] + b.body[length] && b.body[axis] < a.body[axis] + a.body[length];
  return isLevel && groups.some(({ places }) => places.includes(a) && places.includes(b));
}

/** Out and in at the same side, round those between: their words are below them. */
function bow(a: Place, b: Place, { axis, unit }: Plan): Curves {
  const [p, q] = [centreOf(a.body), centreOf(b.body)];
  const depth = clamp(0.25 * distance(p, q), 30 * unit, (axis === 'x' ? 64 : 36) * unit);
  if (axis === 'x') {
    // Back along the flow, where less is on its way; forwards where nothing is behind them.
    const isBack = Math.min(a.body.x, b.body.x) > depth;
    const side = ({ x, width }: Box): number => (isBack ? x : x + width);
    const [from, to] = [
      { x: side(a.body), y: p.y },
      { x: side(b.body), y: q.y },
    ];
    const bend = isBack ? -depth : depth;
    return [[from, { x: from.x + bend, y: from.y }, { x: to.x + bend, y: to.y }, to]];
  }
  const [from, to] = [
    { x: p.x, y: a.body.y + a.body.height },
    { x: q.x, y: b.body.y + b.body.height },
  ];
  return [[from, { x: from.x, y: from.y + depth }, { x: to.x, y: to.y + depth }, to]];
}

/** From the edge of a body to a way that passes it, in units. */
const BESIDE = 6;

/** Along the gaps beside those who are in the way, the nearest one first. */
function between(a: Place, b: Place, met: Box, others: readonly Box[], plan: Plan): Curves[] {
  const { axis, unit } = plan;
  const [across, length, breadth] =
    axis === 'x' ? (['y', 'width', 'height'] as const) : (['x', 'height', 'width'] as const);
  const [[from, , , to]] = flowing(a, b, plan) as [Curve];
  const [start, end] = [met[axis] - BESIDE * unit, met[axis] + met[length] + BESIDE * unit];
  const at = (along: number, beside: number): Point =>
    axis === 'x' ? { x: along, y: beside } : { x: beside, y: along };
  const detour = (lane: number): number => Math.abs(lane - from[across]) + Math.abs(lane - to[across]);
  return others
    .filter((body) => body[axis] < end && body[axis] + body[length] > start)
    .flatMap((body) => [body[across] - BESIDE * unit, body[across] + body[breadth] + BESIDE * unit])
    .toSorted((one, other) => detour(one) - detour(other))
    .map((lane) => {
      const [into, out] = [at(start, lane), at(end, lane)];
      return [bent(from, into, axis), bent(into, out, axis), bent(out, to, axis)];
    });
}

/** From edge to edge of two discs. */
function straight(a: Place, b: Place): Way {
  const [from, to] = [centreOf(a.body), centreOf(b.body)];
  const length = Math.max(1, distance(from, to));
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const [start, end] = [a.body.width / 2, length - b.body.width / 2];
  const at = (way: number): Point => ({ x: from.x + dx * way, y: from.y + dy * way });
  const points = Array.from({ length: STEPS + 1 }, (_, i) => at(start + ((end - start) * i) / STEPS));
  const d = `M${r(at(start).x)} ${r(at(start).y)}L${r(at(end).x)} ${r(at(end).y)}`;
  return { d, points, lengthPx: Math.max(1, end - start) };
}

function isBefore(a: Place, b: Place, axis: 'x' | 'y'): boolean {
  const [p, q] = [centreOf(a.body), centreOf(b.body)];
  const [along, across] = axis === 'x' ? ([q.x - p.x, q.y - p.y] as const) : ([q.y - p.y, q.x - p.x] as const);
  return Math.abs(along) > 1 ? along > 0 : across > 0;
}

/**
 * Out of the side that looks along the flow, into the side that looks back. A way keeps to the height of the smaller
 * one where the larger one is as high, so that most ways are straight lines.
 */
function flowing(a: Place, b: Place, { axis, unit }: Plan): Curves {
  const isFlat = axis === 'x' ? a.body.x + a.body.width <= b.body.x : a.body.y + a.body.height > b.body.y;
  const [from, to] = isFlat ? sideways(a, b, unit) : downwards(a, b, unit);
  return [bent(from, to, isFlat ? 'x' : 'y')];
}

/** Two ends, and between them the two points to which it bends. */
type Curve = readonly [Point, Point, Point, Point];
type Curves = readonly Curve[];

/** It leaves and arrives along an axis. */
function bent(from: Point, to: Point, axis: 'x' | 'y'): Curve {
  const bend = axis === 'x' ? { x: (to.x - from.x) / 2, y: 0 } : { x: 0, y: (to.y - from.y) / 2 };
  return [from, { x: from.x + bend.x, y: from.y + bend.y }, { x: to.x - bend.x, y: to.y - bend.y }, to];
}

function curved(curves: Curves): Way {
  const raw = curves.flatMap(([from, c1, c2, to]) =>
    Array.from({ length: 2 * STEPS + 1 }, (_, i) => cubic(from, c1, c2, to, i / (2 * STEPS))),
  );
  const [{ x, y }] = curves[0]!;
  const text = ({ x, y }: Point): string => `${r(x)} ${r(y)}`;
  const d = `M${text({ x, y })}${curves.map(([, ...rest]) => `C${rest.map(text).join(' ')}`).join('')}`;
  return { d, ...evenly(raw) };
}

function sideways(a: Place, b: Place, unit: number): [Point, Point] {
  const [p, q] = ports(a, b, 'y', unit);
  const isRight = a.body.x < b.body.x;
  return [
    { x: isRight ? a.body.x + a.body.width : a.body.x, y: p },
    { x: isRight ? b.body.x : b.body.x + b.body.width, y: q },
  ];
}

function downwards(a: Place, b: Place, unit: number): [Point, Point] {
  const [p, q] = ports(a, b, 'x', unit);
  return [
    { x: p, y: a.body.y + a.body.height },
    { x: q, y: b.body.y },
  ];
}

const MUCH = 1.6;

function ports(a: Place, b: Place, across: 'x' | 'y', unit: number): [number, number] {
  const length = across === 'x' ? 'width' : 'height';
  const [p, q] = [centreOf(a.body)[across], centreOf(b.body)[across]];
  const near = (place: Place, other: number): number => {
    const room = place.isRound ? 0 : Math.max(0, place.body[length] / 2 - 16 * unit);
    const middle = centreOf(place.body)[across];
    return clamp(other, middle - room, middle + room);
  };
  // Only who is much larger moves its port.
  if (b.body[length] > MUCH * a.body[length]) return [p, near(b, p)];
  return a.body[length] > MUCH * b.body[length] ? [near(a, q), q] : [p, q];
}

function cubic(a: Point, b: Point, c: Point, d: Point, t: number): Point {
  const s = 1 - t;
  const mix = (k: 'x' | 'y'): number =>
    s * s * s * a[k] + 3 * s * s * t * b[k] + 3 * s * t * t * c[k] + t * t * t * d[k];
  return { x: mix('x'), y: mix('y') };
}

/** The same line with its points at equal distances, so that a share of the time is a share of the way. */
function evenly(raw: readonly Point[]): Pick<Way, 'points' | 'lengthPx'> {
  const lengths = [0];
  for (let i = 1; i < raw.length; i++) lengths.push(lengths[i - 1]! + distance(raw[i - 1]!, raw[i]!));
  let i = 0;
  const points = Array.from({ length: STEPS + 1 }, (_, step) => {
    const want = (lengths.at(-1)! * step) / STEPS;
    while (i < raw.length - 2 && lengths[i + 1]! < want) i++;
    const part = (want - lengths[i]!) / Math.max(0.001, lengths[i + 1]! - lengths[i]!);
    return { x: raw[i]!.x + (raw[i + 1]!.x - raw[i]!.x) * part, y: raw[i]!.y + (raw[i + 1]!.y - raw[i]!.y) * part };
  });
  return { points, lengthPx: Math.max(1, lengths.at(-1)!) };
}

/** Where one is after a share of the way, `aside` pixels to the right of it. */
export function standOn({ points }: Pick<Way, 'points'>, share: number, aside = 0): Point {
  const at = clamp(share, 0, 1) * (points.length - 1);
  const i = Math.min(points.length - 2, Math.floor(at));
  const [a, b] = [points[i]!, points[i + 1]!];
  const length = distance(a, b) || 1;
  const part = at - i;
  return {
    x: a.x + (b.x - a.x) * part - ((b.y - a.y) / length) * aside,
    y: a.y + (b.y - a.y) * part + ((b.x - a.x) / length) * aside,
  };
}

const SHARES = [0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95];

/** What somebody covers: a disc and its words may stand apart. */
export const takenBy = ({ box, body, words }: Place): readonly Box[] => (words ? [body, words.box] : [box]);

/** The place on a way nearest to the one wanted where a sign stands on nobody, nor on anybody's words. */
export function clearShare(
  { places, unit }: Plan,
  way: Way,
  wanted: number,
  size: number,
  aside = 0,
): number | undefined {
  const isClear = (share: number): boolean => {
    const sign = around(standOn(way, share, aside), size * unit, size * unit);
    return ![...places.values()].flatMap(takenBy).some((box) => overlap(box, sign));
  };
  const near = [wanted, ...SHARES.toSorted((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))];
  return near.find(isClear);
}

/** Where on its way a cut is drawn: at the same place, from whichever end one looks. */
export function cutShare(plan: Plan, from: Address, to: Address): number {
  if (from > to) return 1 - cutShare(plan, to, from);
  const way = wayBetween(plan, from, to);
  return way === undefined ? 0.5 : (clearShare(plan, way, 0.5, 40) ?? clearShare(plan, way, 0.5, 22) ?? 0.5);
}

/** A part of a way, as a path. */
export function pathAlong(way: Way, from: number, to: number, aside = 0): string {
  const steps = Math.max(1, Math.round((to - from) * (way.points.length - 1)));
  const points = Array.from({ length: steps + 1 }, (_, i) => standOn(way, from + ((to - from) * i) / steps, aside));
  return `M${points.map(({ x, y }) => `${r(x)} ${r(y)}`).join('L')}`;
}
