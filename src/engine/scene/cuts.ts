import { clamp, sumBy } from '#common/utils/math.ts';
import { findBlockingRule } from '../simulation/kernel/network.ts';
import type { Address, Rule } from '../simulation/kernel/types.ts';
import { listPairs } from '../simulation/scenarios/cutPartition.ts';
import { getEdge, getEdgeBounds, getOccupiedBoxes, pathAlong, pointOnEdge } from './edges.ts';
import type { Cut, DrawnLink, Edge, SceneLayout } from './layout.ts';
import {
  type Box,
  centredBox,
  distance,
  distanceToBox,
  inflate,
  overlap,
  overlapArea,
  type Point,
} from './parts/box.ts';

/** Half the length of a cut's bar, in layout units. It shrinks where other edges are close. */
const HALF_BAR = { min: 3, max: 10 } as const;
/** A mark's reach from its centre, in half bars. */
const REACH = 1.15;
/** The gap between a mark and another edge, in layout units. */
const GAP = 3.5;
/** A mark is clear if less than this share of it lies on shapes and labels. */
const MAX_COVERED_SHARE = 0.15;
/** A mark shrinks to this half bar if that uncovers more than that share of it. */
const SMALL_HALF_BAR = 4.5;
/** More room than this for a half bar makes a place no better. */
const AMPLE_ROOM = 2 * HALF_BAR.max;
const FRACTIONS = Array.from({ length: 49 }, (_, i) => 0.02 + i * 0.02);

/** The links to draw under these network rules. A cut link's mark is placed where no other edge passes. */
export function getDrawnLinks(layout: SceneLayout, runRules: readonly Rule[]): readonly DrawnLink[] {
  const rules = layout.rulesWithCutPartition ?? runRules;
  if (layout.cache.links?.rules === rules) return layout.cache.links.drawn;
  const links = listLinks(layout, rules);
  // A disc may have a halo.
  const obstacles = [...layout.placements.values()].flatMap((placement) =>
    getOccupiedBoxes(
      placement.isRound ? { ...placement, body: inflate(placement.body, GAP * layout.unit) } : placement,
    ),
  );
  obstacles.push(
    ...getSurroundingBoxes(layout.bounds),
    ...layout.partitionGroups.flatMap(({ labelBox }) => labelBox ?? []),
  );
  const marks: Box[] = [];
  const withCut = (link: DrawnLink): DrawnLink => {
    const { from, to } = link;
    const isOpenForward = findBlockingRule(rules, from, to) === undefined;
    const isOpenBack = findBlockingRule(rules, to, from) === undefined;
    if (isOpenForward && isOpenBack) return link;
    const others = links.filter((other) => other !== link).map((other) => other.edge);
    const { edge, ...place } = placeMarkOrBend(link.edge, others, obstacles, marks, layout.unit);
    const cut: Cut = { ...place, openDirection: isOpenForward ? 1 : isOpenBack ? -1 : 0 };
    const mark = getCutBox(edge, cut);
    obstacles.push(mark);
    marks.push(mark);
    return { from, to, edge, cut };
  };
  // A short link has the fewest places for its mark, so it chooses first.
  const byLength = links.toSorted((a, b) => a.edge.lengthPx - b.edge.lengthPx);
  const marked = new Map(byLength.map((link) => [link, withCut(link)]));
  const drawn = links.map((link) => marked.get(link)!);
  layout.cache.links = { rules, drawn };
  return drawn;
}

export function getCutBox(edge: Edge, { fraction, halfBarPx }: Pick<Cut, 'fraction' | 'halfBarPx'>): Box {
  const size = 2 * REACH * halfBarPx;
  return centredBox(pointOnEdge(edge, fraction), size, size);
}

/** The fraction of the way from one node to another at which their link is cut. */
export function getCutFraction(layout: SceneLayout, rules: readonly Rule[], from: Address, to: Address): number {
  const link = getDrawnLinks(layout, rules).find((link) => connects(link, from, to));
  const fraction = link?.cut?.fraction ?? 0.5;
  return link?.from === from ? fraction : 1 - fraction;
}

export const connects = ({ from, to }: Pick<DrawnLink, 'from' | 'to'>, a: Address, b: Address): boolean =>
  (from === a && to === b) || (from === b && to === a);

function listLinks(layout: SceneLayout, rules: readonly Rule[]): DrawnLink[] {
  const rings = layout.groups.flatMap(({ group: { as, members } }) => (as === 'ring' ? listPairs(members) : []));
  // An edge that is normally hidden is drawn while it is cut or slow.
  const faulty = rules.flatMap((rule) =>
    rule.kind === 'cut' || rule.kind === 'slowLink' ? [[rule.from, rule.to] as const] : [],
  );
  // The first partition is drawn as groups, with no edges between them. Any further one is drawn as cuts.
  const drawnAsGroups = rules.filter(({ kind }) => kind === 'partition').slice(0, layout.islands === undefined ? 1 : 0);
  const links = new Map<string, DrawnLink>();
  for (const [from, to] of [...layout.links, ...rings, ...faulty]) {
    const key = [from, to].toSorted().join(' ');
    if (links.has(key) || findBlockingRule(drawnAsGroups, from, to) !== undefined) continue;
    const edge = getEdge(layout, from, to);
    if (edge !== undefined) links.set(key, { from, to, edge });
  }
  return [...links.values()];
}

/** Four boxes that frame the picture, so that a mark stays inside it. */
const getSurroundingBoxes = (box: Box): Box[] => [
  { ...box, x: box.x - box.width },
  { ...box, x: box.x + box.width },
  { ...box, y: box.y - box.height },
  { ...box, y: box.y + box.height },
];

/** How far a cut link may be bent aside, in layout units. */
const BENDS = [0, 12, -12, 24, -24];

/** A link whose whole route lies along another one, or below a label, is bent aside to make room for its mark. */
function placeMarkOrBend(
  route: Edge,
  others: readonly Edge[],
  obstacles: readonly Box[],
  marks: readonly Box[],
  unit: number,
) {
  let partlyCovered: (Pick<Cut, 'fraction' | 'halfBarPx'> & { readonly edge: Edge }) | undefined;
  const interiors = obstacles.map((box) => inflate(box, -GAP * unit));
  const enters = ({ points }: Edge, box: Box) => points.some((at) => distanceToBox(at, box) === 0);
  for (const bend of BENDS) {
    const edge = bend === 0 ? route : bendEdge(route, bend * unit);
    // A bend must not lead the link through another process or its label.
    if (bend !== 0 && interiors.some((box) => enters(edge, box) && !enters(route, box))) continue;
    const { hasRoom, isClear, ...place } = placeMark(edge, others, obstacles, marks, unit);
    if (hasRoom && isClear && Math.abs(bend) * unit < route.lengthPx) return { edge, ...place };
    if (hasRoom) partlyCovered ??= { edge, ...place };
  }
  const isHidden = ({ edge, fraction }: { readonly edge: Edge; readonly fraction: number }) =>
    obstacles.some((box) => distanceToBox(pointOnEdge(edge, fraction), box) <= unit);
  if (partlyCovered !== undefined && (partlyCovered.edge === route || !isHidden(partlyCovered))) return partlyCovered;
  // A bend is no use if it puts the mark under a shape.
  const smallest = { edge: route, ...placeSmallestMark(route, marks, unit) };
  return partlyCovered !== undefined && isHidden(smallest) ? partlyCovered : smallest;
}

/** As near the edge's middle as the other marks allow. */
function placeSmallestMark(edge: Edge, marks: readonly Box[], unit: number) {
  const places = FRACTIONS.toSorted((a, b) => Math.abs(a - 0.5) - Math.abs(b - 0.5)).map((fraction) => ({
    fraction,
    halfBarPx: HALF_BAR.min * unit,
  }));
  return places.find((place) => !marks.some((mark) => overlap(getCutBox(edge, place), mark))) ?? places[0]!;
}

function bendEdge(edge: Edge, byPx: number): Edge {
  const last = edge.points.length - 1;
  // A parabola: no offset at the ends, `byPx` in the middle.
  const getOffset = (fraction: number) => 4 * byPx * fraction * (1 - fraction);
  const points = edge.points.map((_, i) => pointOnEdge(edge, i / last, getOffset(i / last)));
  return { ...edge, points, d: pathAlong({ ...edge, points }, 0, 1) };
}

/** Prefers, in this order: not touching another edge or mark, not covering anything, more room, the edge's middle. */
function placeMark(
  edge: Edge,
  others: readonly Edge[],
  obstacles: readonly Box[],
  marks: readonly Box[],
  unit: number,
): Pick<Cut, 'fraction' | 'halfBarPx'> & { readonly hasRoom: boolean; readonly isClear: boolean } {
  // Nothing further away affects a place's cost.
  const rangePx = (AMPLE_ROOM * REACH + GAP) * unit;
  const range = inflate(getEdgeBounds(edge), rangePx);
  const nearObstacles = obstacles.filter((box) => overlap(box, range));
  const otherBounds = others.map(getEdgeBounds);
  const candidates = FRACTIONS.flatMap((fraction) => {
    const at = pointOnEdge(edge, fraction);
    const nearEdges = others.filter((_, i) => distanceToBox(at, otherBounds[i]!) <= rangePx);
    const room = (Math.min(...nearEdges.map((other) => distanceToEdge(at, other))) / unit - GAP) / REACH;
    const isCentreCovered = nearObstacles.some((box) => distanceToBox(at, box) <= unit);
    const full = clamp(room, HALF_BAR.min, HALF_BAR.max);
    return (full > SMALL_HALF_BAR ? [full, SMALL_HALF_BAR] : [full]).map((halfBar) => {
      const box = getCutBox(edge, { fraction, halfBarPx: halfBar * unit });
      const covered = sumBy(nearObstacles, (other) => overlapArea(box, other)) / (box.width * box.height);
      const lost = covered + (halfBar < full ? MAX_COVERED_SHARE : 0) + (isCentreCovered ? MAX_COVERED_SHARE : 0);
      const hitsMark = marks.some((mark) => overlap(box, mark, unit));
      const cost =
        1_000 * Math.max(hitsMark ? 1 : 0, halfBar - room) +
        200 * lost -
        Math.min(room, AMPLE_ROOM) +
        Math.abs(fraction - 0.5);
      const hasRoom = room >= HALF_BAR.min - 0.5 && !hitsMark;
      return { fraction, halfBarPx: halfBar * unit, hasRoom, isClear: covered < MAX_COVERED_SHARE, cost };
    });
  });
  const { fraction, halfBarPx, hasRoom, isClear } = candidates.reduce((best, next) =>
    next.cost < best.cost ? next : best,
  );
  return { fraction, halfBarPx, hasRoom, isClear };
}

export function distanceToEdge(at: Point, { points }: Edge): number {
  let nearest = Number.POSITIVE_INFINITY;
  for (let i = 1; i < points.length; i++) {
    const a = points[i - 1]!;
    const dx = points[i]!.x - a.x;
    const dy = points[i]!.y - a.y;
    const part = clamp(((at.x - a.x) * dx + (at.y - a.y) * dy) / (dx * dx + dy * dy || 1), 0, 1);
    nearest = Math.min(nearest, distance(at, { x: a.x + part * dx, y: a.y + part * dy }));
  }
  return nearest;
}
