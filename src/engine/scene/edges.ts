import { clamp, round1 } from '#common/utils/math.ts';
import { areConnected } from '../simulation/kernel/network.ts';
import type { Address, Rule } from '../simulation/kernel/types.ts';
import { findDetour } from './detour.ts';
import type { Edge, SceneLayout } from './layout.ts';
import { getPartitionLabelBox } from './partitionGroups.ts';
import {
  type Box,
  centredBox,
  contains,
  distance,
  getCentre,
  inflate,
  overlap,
  type Point,
  union,
} from './parts/box.ts';
import type { Curve, PlacedGroup, Placement } from './sceneDescription.ts';

const EDGE_SEGMENTS = 48;

/** The edge between two nodes, cached. Both directions share one path, with the points reversed. */
export function getEdge(layout: SceneLayout, from: Address, to: Address, via?: string): Edge | undefined {
  const { edges } = layout.cache;
  const key = getEdgeKey(from, to, via);
  if (edges.has(key)) return edges.get(key);
  const back = edges.get(getEdgeKey(to, from, via));
  const edge = back === undefined ? createEdge(layout, from, to, via) : { ...back, points: back.points.toReversed() };
  edges.set(key, edge);
  return edge;
}

export const getEdgeKey = (from: Address, to: Address, via?: string): string =>
  via === undefined ? `${from}>${to}` : `${from}>${to} via ${via}`;

/** Between a pool's cells and its frame, in layout units. */
const POOL_PADDING = 7;

/** The frame around a pool. One that a partition splits has none, and its members have their own edges. */
export function getPoolFrame({ group, placements }: PlacedGroup, unit: number): Box | undefined {
  if (!group.isPool || group.cutOffIndex !== undefined || placements.length === 0) return undefined;
  return inflate(placements.map(({ box }) => box).reduce(union), POOL_PADDING * unit);
}

const isFaulty = (rules: readonly Rule[], a: Address, b: Address): boolean =>
  !areConnected(rules, a, b) ||
  rules.some((rule) => rule.kind === 'slowLink' && [a, b].includes(rule.from) && [a, b].includes(rule.to));

/** Where the edge between a pool's member and a node outside the pool ends. A cut or slow link is not shared. */
function findPoolEnd(
  { groups, unit, rules = [] }: SceneLayout,
  address: Address,
  peer: Address,
): Placement | undefined {
  if (isFaulty(rules, address, peer)) return undefined;
  const pool = groups.find(
    ({ group: { isPool, members } }) => isPool && members.includes(address) && !members.includes(peer),
  );
  const frame = pool && getPoolFrame(pool, unit);
  return frame && { ...pool.placements[0]!, box: frame, body: frame };
}

function createEdge(layout: SceneLayout, from: Address, to: Address, via?: string): Edge | undefined {
  const route = layout.routes?.find(
    (edge) => edge.via === via && ((edge.from === from && edge.to === to) || (edge.from === to && edge.to === from)),
  );
  if (route !== undefined) {
    const edge = { ...edgeFromCurves(route.curves), ...(route.isMain && { isMain: true }) };
    return route.from === from ? edge : { ...edge, points: edge.points.toReversed() };
  }
  const getEnd = (address: Address, peer: Address) =>
    findPoolEnd(layout, address, peer) ?? layout.placements.get(address);
  const [a, b] = [getEnd(from, to), getEnd(to, from)];
  if (a === undefined || b === undefined || a === b) return undefined;
  const isRing = layout.groups.some(({ group: { as, members, guests } }) => {
    const all = [...members, ...(guests?.members ?? [])];
    return as === 'ring' && all.includes(from) && all.includes(to);
  });
  if (isRing) return findGuestDetour(a, b, layout) ?? straightEdge(a, b);
  const isForward = isBefore(a, b, layout.axis);
  const edge = isForward ? routeEdge(a, b, layout) : routeEdge(b, a, layout);
  return isForward ? edge : { ...edge, points: edge.points.toReversed() };
}

/**
 * Routes an edge so that it crosses no other node: it arcs around members of its own group, and passes between others.
 */
function routeEdge(a: Placement, b: Placement, layout: SceneLayout): Edge {
  const others = [...layout.placements.values()]
    .filter(({ body }) => !contains(a.body, body) && !contains(b.body, body))
    .map(({ body }) => body);
  const isSameLine = areSideBySide(a, b, layout);
  const direct = edgeFromCurves(directRoute(a, b, layout));
  const crossed = getCrossedBodies(direct, others);
  if (isSameLine && (layout.axis === 'x' || crossed.length > 0)) return edgeFromCurves(arcAround(a, b, layout));
  if (crossed.length === 0) return direct;
  for (const curves of getDetours(a, b, crossed.reduce(union), others, layout)) {
    const edge = edgeFromCurves(curves);
    if (getCrossedBodies(edge, others).length === 0) return edge;
  }
  return direct;
}

export function getEdgeBounds({ points }: Edge): Box {
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
}

/** The nodes that an edge crosses. */
function getCrossedBodies(edge: Edge, nodeBoxes: readonly Box[]): readonly Box[] {
  const around = getEdgeBounds(edge);
  // The bounding box test rejects most nodes cheaply.
  return nodeBoxes.filter(
    (body) => overlap(body, around) && edge.points.some((at) => overlap(body, centredBox(at, 0, 0))),
  );
}

/** Whether both belong to one group and are side by side on the cross axis. */
function areSideBySide(a: Placement, b: Placement, { groups, axis }: SceneLayout): boolean {
  const length = axis === 'x' ? 'width' : 'height';
  const isLevel = a.body[axis] < b.body[axis] + b.body[length] && b.body[axis] < a.body[axis] + a.body[length];
  return isLevel && groups.some(({ placements }) => placements.includes(a) && placements.includes(b));
}

/** An arc that leaves and enters on the same side, passing around the nodes in between. */
function arcAround(a: Placement, b: Placement, { axis, unit }: SceneLayout): Curves {
  const [p, q] = [getCentre(a.body), getCentre(b.body)];
  const depth = clamp(0.25 * distance(p, q), 30 * unit, (axis === 'x' ? 64 : 36) * unit);
  if (axis === 'x') {
    // Bend backwards, where there is less traffic, unless there is no space there.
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

/** Clearance between a node and a passing edge, in layout units. */
const CLEARANCE = 6;

/** Candidate routes through the gaps beside the obstructing nodes, shortest detour first. */
function getDetours(a: Placement, b: Placement, crossed: Box, others: readonly Box[], layout: SceneLayout): Curves[] {
  const { axis, unit } = layout;
  const [across, length, breadth] =
    axis === 'x' ? (['y', 'width', 'height'] as const) : (['x', 'height', 'width'] as const);
  const [[from, , , to]] = directRoute(a, b, layout) as [Curve];
  const [start, end] = [crossed[axis] - CLEARANCE * unit, crossed[axis] + crossed[length] + CLEARANCE * unit];
  const at = (along: number, beside: number): Point =>
    axis === 'x' ? { x: along, y: beside } : { x: beside, y: along };
  // An obstacle that reaches beyond the target stands beside it, so the edge turns in before it.
  const turn = at(start, to[across]);
  const early = end > to[axis] ? [[sCurve(from, turn, axis), sCurve(turn, to, axis)]] : [];
  const detour = (lane: number): number => Math.abs(lane - from[across]) + Math.abs(lane - to[across]);
  const around = others
    .filter((body) => body[axis] < end && body[axis] + body[length] > start)
    .flatMap((body) => [body[across] - CLEARANCE * unit, body[across] + body[breadth] + CLEARANCE * unit])
    .toSorted((a, b) => detour(a) - detour(b))
    .map((lane) => {
      const [into, out] = [at(start, lane), at(end, lane)];
      return [sCurve(from, into, axis), sCurve(into, out, axis), sCurve(out, to, axis)];
    });
  return [...early, ...around];
}

/** In a larger ring, there is no way between the discs and their labels. */
const MAX_NODES_FOR_DETOUR = 14;

/**
 * A ring's labels make no room for a guest's link, so the link goes around them: on a phone, where its messages would be
 * hidden for most of their way, and wherever a fault makes it visible.
 */
function findGuestDetour(a: Placement, b: Placement, layout: SceneLayout): Edge | undefined {
  const { placements, partitionGroups, bounds, unit, rules = [] } = layout;
  const linkRules = rules.filter(({ kind }) => kind !== 'partition');
  if (a.isRound === b.isRound || placements.size > MAX_NODES_FOR_DETOUR) return undefined;
  if (layout.axis === 'x' && !isFaulty(linkRules, a.address, b.address)) return undefined;
  const [guest, member] = a.isRound ? [b, a] : [a, b];
  const { x, y, width, height } = guest.body;
  const obstacles = [
    ...[...placements.values()]
      .filter((other) => other !== guest)
      .flatMap(getOccupiedBoxes)
      .filter((box) => box !== member.body),
    ...partitionGroups.map(({ box }) => getPartitionLabelBox(box, unit)),
    // The guest's own name and notes.
    { ...guest.box, y: y + height },
  ];
  const findAround = (boxes: readonly Box[]) =>
    findDetour([{ x: x + width, y: y + height / 2 }], member.body, { obstacles: boxes, bounds, unit });
  // It passes between a disc and its label only if it must.
  const bridges = [...placements.values()].flatMap(({ body, label }) =>
    label && body !== member.body
      ? union(centredBox(getCentre(body), unit, unit), centredBox(getCentre(label.box), unit, unit))
      : [],
  );
  const curves = findAround([...obstacles, ...bridges]) ?? findAround(obstacles);
  if (curves === undefined) return undefined;
  const edge = edgeFromCurves(curves);
  return guest === a ? edge : { ...edge, points: edge.points.toReversed() };
}

/** A straight edge between the rims of two discs. */
function straightEdge(a: Placement, b: Placement): Edge {
  const [from, to] = [getCentre(a.body), getCentre(b.body)];
  const length = Math.max(1, distance(from, to));
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const [start, end] = [a.body.width / 2, length - b.body.width / 2];
  const at = (edge: number): Point => ({ x: from.x + dx * edge, y: from.y + dy * edge });
  const points = Array.from({ length: EDGE_SEGMENTS + 1 }, (_, i) => at(start + ((end - start) * i) / EDGE_SEGMENTS));
  const d = `M${round1(at(start).x)} ${round1(at(start).y)}L${round1(at(end).x)} ${round1(at(end).y)}`;
  return { d, points, lengthPx: Math.max(1, end - start) };
}

function isBefore(a: Placement, b: Placement, axis: 'x' | 'y'): boolean {
  const [p, q] = [getCentre(a.body), getCentre(b.body)];
  const [along, across] = axis === 'x' ? ([q.x - p.x, q.y - p.y] as const) : ([q.y - p.y, q.x - p.x] as const);
  return Math.abs(along) > 1 ? along > 0 : across > 0;
}

/**
 * The direct route, from the downstream side of one node to the upstream side of the other. The larger node's port
 * aligns with the smaller node where it can, so that most edges are straight.
 */
function directRoute(a: Placement, b: Placement, { axis, unit }: SceneLayout): Curves {
  const isFlat = axis === 'x' ? a.body.x + a.body.width <= b.body.x : a.body.y + a.body.height > b.body.y;
  const [from, to] = isFlat ? horizontalPorts(a, b, unit) : verticalPorts(a, b, unit);
  return [sCurve(from, to, isFlat ? 'x' : 'y')];
}

type Curves = readonly Curve[];

/** An S-curve that leaves and arrives parallel to an axis. */
export function sCurve(from: Point, to: Point, axis: 'x' | 'y'): Curve {
  const bend = axis === 'x' ? { x: (to.x - from.x) / 2, y: 0 } : { x: 0, y: (to.y - from.y) / 2 };
  return [from, { x: from.x + bend.x, y: from.y + bend.y }, { x: to.x - bend.x, y: to.y - bend.y }, to];
}

function edgeFromCurves(curves: Curves): Edge {
  const raw: Point[] = [];
  for (const [from, c1, c2, to] of curves)
    for (let i = 0; i <= 2 * EDGE_SEGMENTS; i++) raw.push(cubic(from, c1, c2, to, i / (2 * EDGE_SEGMENTS)));
  const [{ x, y }] = curves[0]!;
  const text = ({ x, y }: Point): string => `${round1(x)} ${round1(y)}`;
  const d = `M${text({ x, y })}${curves.map(([, ...rest]) => `C${rest.map(text).join(' ')}`).join('')}`;
  return { d, ...resample(raw) };
}

function horizontalPorts(a: Placement, b: Placement, unit: number): [Point, Point] {
  const [p, q] = ports(a, b, 'y', unit);
  const isRight = a.body.x < b.body.x;
  return [
    { x: isRight ? a.body.x + a.body.width : a.body.x, y: p },
    { x: isRight ? b.body.x : b.body.x + b.body.width, y: q },
  ];
}

function verticalPorts(a: Placement, b: Placement, unit: number): [Point, Point] {
  const [p, q] = ports(a, b, 'x', unit);
  return [
    { x: p, y: a.body.y + a.body.height },
    { x: q, y: b.body.y },
  ];
}

const PORT_SHIFT_RATIO = 1.6;

function ports(a: Placement, b: Placement, across: 'x' | 'y', unit: number): [number, number] {
  const length = across === 'x' ? 'width' : 'height';
  const [p, q] = [getCentre(a.body)[across], getCentre(b.body)[across]];
  const near = (placement: Placement, other: number): number => {
    const maxOffsetPx = placement.isRound ? 0 : Math.max(0, placement.body[length] / 2 - 16 * unit);
    const middle = getCentre(placement.body)[across];
    return clamp(other, middle - maxOffsetPx, middle + maxOffsetPx);
  };
  // Only a much larger node moves its port.
  if (b.body[length] > PORT_SHIFT_RATIO * a.body[length]) return [p, near(b, p)];
  return a.body[length] > PORT_SHIFT_RATIO * b.body[length] ? [near(a, q), q] : [p, q];
}

function cubic(a: Point, b: Point, c: Point, d: Point, t: number): Point {
  const s = 1 - t;
  const mix = (p: number, q: number, u: number, v: number): number =>
    s * s * s * p + 3 * s * s * t * q + 3 * s * t * t * u + t * t * t * v;
  return { x: mix(a.x, b.x, c.x, d.x), y: mix(a.y, b.y, c.y, d.y) };
}

/** Resamples a polyline by arc length, so that sprites move at constant speed. */
function resample(raw: readonly Point[]): Pick<Edge, 'points' | 'lengthPx'> {
  const lengths = [0];
  for (let i = 1; i < raw.length; i++) lengths.push(lengths[i - 1]! + distance(raw[i - 1]!, raw[i]!));
  let i = 0;
  const points = Array.from({ length: EDGE_SEGMENTS + 1 }, (_, step) => {
    const want = (lengths.at(-1)! * step) / EDGE_SEGMENTS;
    while (i < raw.length - 2 && lengths[i + 1]! < want) i++;
    const part = (want - lengths[i]!) / Math.max(0.001, lengths[i + 1]! - lengths[i]!);
    return { x: raw[i]!.x + (raw[i + 1]!.x - raw[i]!.x) * part, y: raw[i]!.y + (raw[i + 1]!.y - raw[i]!.y) * part };
  });
  return { points, lengthPx: Math.max(1, lengths.at(-1)!) };
}

/** The point at a fraction of an edge's length, `offset` pixels to its right. */
export function pointOnEdge({ points }: Pick<Edge, 'points'>, fraction: number, offset = 0): Point {
  const at = clamp(fraction, 0, 1) * (points.length - 1);
  const i = Math.min(points.length - 2, Math.floor(at));
  const [a, b] = [points[i]!, points[i + 1]!];
  const length = distance(a, b) || 1;
  const part = at - i;
  return {
    x: a.x + (b.x - a.x) * part - ((b.y - a.y) / length) * offset,
    y: a.y + (b.y - a.y) * part + ((b.x - a.x) / length) * offset,
  };
}

const CANDIDATE_FRACTIONS = [0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95];

/** The boxes that a node occupies. A disc and its label are separate boxes. */
export const getOccupiedBoxes = ({ box, body, label }: Placement): readonly Box[] =>
  label ? [body, label.box] : [box];

/** The fraction of an edge nearest to `wanted` at which a symbol covers no node or label. */
export function findClearFraction(
  { placements, unit }: SceneLayout,
  edge: Edge,
  wanted: number,
  size: number,
  offset = 0,
): number | undefined {
  const isClear = (fraction: number): boolean => {
    const sign = centredBox(pointOnEdge(edge, fraction, offset), size * unit, size * unit);
    return ![...placements.values()].flatMap(getOccupiedBoxes).some((box) => overlap(box, sign));
  };
  const near = [wanted, ...CANDIDATE_FRACTIONS.toSorted((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))];
  return near.find(isClear);
}

/** SVG path data for part of an edge. */
export function pathAlong(edge: Edge, from: number, to: number, offset = 0): string {
  const steps = Math.max(1, Math.round((to - from) * (edge.points.length - 1)));
  const points = Array.from({ length: steps + 1 }, (_, i) =>
    pointOnEdge(edge, from + ((to - from) * i) / steps, offset),
  );
  return `M${points.map(({ x, y }) => `${round1(x)} ${round1(y)}`).join('L')}`;
}
