import type { Address } from '../simulation/kernel/types.ts';
import { distanceToEdge } from './cuts.ts';
import type { DrawnLink } from './layout.ts';
import { distance, distanceToBox, getCentre, type Point } from './parts/box.ts';
import type { SceneNode } from './scene.ts';

/* The processes and links that a click or a swipe hits. `hitTest.ts` finds messages and jobs. */

export type ToolTarget =
  { readonly kind: 'process'; readonly address: Address } | { readonly kind: 'link'; readonly link: DrawnLink };

/** How far from a process and from a link a click still counts, in pixels. A finger misses, and means the process. */
const REACH_PX = {
  mouse: { process: 6, link: 8 },
  touch: { process: 22, link: 14 },
};

/** Along a main link, a process reaches only this far. */
const MAIN_LINK_MARGIN_PX = 3;

export function findToolTarget(
  nodes: readonly SceneNode[],
  links: readonly DrawnLink[],
  point: Point,
  pointer: keyof typeof REACH_PX,
): ToolTarget | undefined {
  const reach = REACH_PX[pointer];
  // A process may be drawn inside another, such as a consumer in its group. Of two that are hit, the inner one wins.
  const innerFirst = nodes.toSorted((a, b) => a.body.width * a.body.height - b.body.width * b.body.height);
  const inner = innerFirst.filter((node) => !innerFirst.some((other) => other !== node && encloses(node, other)));
  const onBody = findNearest(inner, (node) => distanceToBody(point, node), reach.process);
  const onLabel = findNearest(innerFirst, ({ box }) => distanceToBox(point, box), 0);
  const link = findNearest(links, ({ edge }) => distanceToEdge(point, edge), reach.link);
  const isOffBodies = inner.every((node) => distanceToBody(point, node) > MAIN_LINK_MARGIN_PX);
  if (link?.edge.isMain && isOffBodies) return { kind: 'link', link };
  const node = onBody ?? (link === undefined || pointer === 'touch' ? onLabel : undefined);
  if (node !== undefined) return { kind: 'process', address: node.address };
  return link && { kind: 'link', link };
}

const encloses = (outer: SceneNode, { body }: SceneNode): boolean =>
  outer.body.width > body.width && distanceToBox(getCentre(body), outer.body) === 0;

export const distanceToBody = (point: Point, { body, isRound }: SceneNode): number =>
  isRound ? Math.max(0, distance(point, getCentre(body)) - body.width / 2) : distanceToBox(point, body);

/** The first of the nearest items within reach. */
export function findNearest<Item>(
  items: readonly Item[],
  measure: (item: Item) => number,
  reach = Number.POSITIVE_INFINITY,
): Item | undefined {
  const distances = items.map(measure);
  const nearest = Math.min(...distances);
  return nearest <= reach ? items[distances.indexOf(nearest)] : undefined;
}

/** The intact links that a path crosses. */
export const findCrossedLinks = (links: readonly DrawnLink[], path: readonly Point[]): readonly DrawnLink[] =>
  links.filter(({ cut, edge }) => cut === undefined && doPathsCross(path, edge.points));

type Segment = readonly [Point, Point];

const toSegments = (path: readonly Point[]): readonly Segment[] =>
  path.slice(1).map((end, index) => [path[index]!, end]);

function doPathsCross(first: readonly Point[], second: readonly Point[]): boolean {
  const others = toSegments(second);
  return toSegments(first).some((segment) =>
    others.some((other) => separates(segment, other) && separates(other, segment)),
  );
}

/** Whether the ends of the second segment lie on different sides of the line through the first. */
function separates([a, b]: Segment, ends: Segment): boolean {
  const [first, second] = ends.map(({ x, y }) => (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x) > 0);
  return first !== second;
}
