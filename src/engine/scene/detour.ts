import {
  type Box,
  distance,
  distanceToBox,
  getCentre,
  getCorners,
  inflate,
  lerp,
  type Point,
  segmentIntersectsBox,
} from './parts/box.ts';
import type { Curve } from './sceneDescription.ts';

/* Routes a link around boxes: the shortest path through their visibility graph, with rounded corners. */

/** How far a path keeps from the boxes, best first. In layout units. */
const CLEARANCES = [7, 3, 0.5];
/** How far before a corner a path starts to turn, best first. In layout units. */
const TURN_LENGTHS = [60, 30, 15, 6];
/** A narrower passage is taken only if it shortens the path to less than this share. */
const SHORTCUT_RATIO = 0.8;
const TURN_SAMPLES = Array.from({ length: 19 }, (_, i) => (i + 1) / 20);

type Terrain = { readonly obstacles: readonly Box[]; readonly bounds: Box; readonly unit: number };
type Path = { readonly points: readonly Point[]; readonly length: number };

/** From the best of some ports to a disc's rim. Undefined if the obstacles leave no way. */
export function findDetour(ports: readonly Point[], disc: Box, terrain: Terrain): Curve[] | undefined {
  let best: Path | undefined;
  for (const clearance of CLEARANCES) {
    const path = findShortestPath(ports, disc, terrain, clearance * terrain.unit);
    if (path !== undefined && (best === undefined || path.length < SHORTCUT_RATIO * best.length)) best = path;
  }
  return best && roundCorners(best.points, terrain);
}

/** Dijkstra's algorithm over the corners of the obstacles. */
function findShortestPath(
  ports: readonly Point[],
  disc: Box,
  { obstacles, bounds }: Terrain,
  clearancePx: number,
): Path | undefined {
  const [centre, radius] = [getCentre(disc), disc.width / 2];
  // The walls lie just inside the corners, so that a path may run along a side.
  const walls = obstacles.map((box) => inflate(box, 0.9 * clearancePx));
  const corners = obstacles
    .flatMap((box) => getCorners(inflate(box, clearancePx)))
    .filter((corner) => distanceToBox(corner, bounds) === 0 && distance(corner, centre) > radius);
  const unvisited = new Set([...corners, centre]);
  const frontier = new Map<Point, Path>(ports.map((port) => [port, { points: [port], length: 0 }]));
  while (frontier.size > 0) {
    const [at, path] = [...frontier].reduce((best, next) => (next[1].length < best[1].length ? next : best));
    if (at === centre) return path;
    frontier.delete(at);
    unvisited.delete(at);
    for (const next of unvisited) {
      const end = next === centre ? lerp(centre, at, radius / distance(centre, at)) : next;
      const length = path.length + distance(at, end);
      if (length >= (frontier.get(next)?.length ?? Number.POSITIVE_INFINITY)) continue;
      if (!walls.some((wall) => segmentIntersectsBox(at, end, wall)))
        frontier.set(next, { points: [...path.points, end], length });
    }
  }
  return undefined;
}

/** Gives each corner the widest turn that touches no obstacle. */
function roundCorners(points: readonly Point[], { obstacles, unit }: Terrain): Curve[] {
  const curves: Curve[] = [];
  let at = points[0]!;
  for (let i = 1; i < points.length - 1; i++) {
    const corner = points[i]!;
    const getEnds = (length: number) =>
      [points[i - 1]!, points[i + 1]!].map((neighbour) =>
        lerp(corner, neighbour, Math.min(0.5, (length * unit) / distance(corner, neighbour))),
      ) as [Point, Point];
    const isClear = ([from, to]: readonly [Point, Point]) =>
      TURN_SAMPLES.every((t) =>
        obstacles.every((box) => distanceToBox(pointOnQuadratic(from, corner, to, t), box) > unit),
      );
    const [from, to] = TURN_LENGTHS.map(getEnds).find(isClear) ?? [corner, corner];
    curves.push([at, at, from, from], quadraticCurve(from, corner, to));
    at = to;
  }
  const end = points.at(-1)!;
  return [...curves, [at, at, end, end]];
}

export const pointOnQuadratic = (from: Point, control: Point, to: Point, t: number): Point =>
  lerp(lerp(from, control, t), lerp(control, to, t), t);

/** A quadratic Bézier curve as a cubic one (degree elevation). */
export const quadraticCurve = (from: Point, control: Point, to: Point): Curve => [
  from,
  lerp(from, control, 2 / 3),
  lerp(to, control, 2 / 3),
  to,
];
