import type { Address, Micros } from '../simulation/kernel/types.ts';
import { CARD } from './painter.ts';
import { centredBox, contains, distance, distanceToBox, getCentre, inflate, type Point } from './parts/box.ts';
import type { DataArea, Scene, SceneNode, SceneObject, Sprite } from './scene.ts';
import { findNearest } from './toolTargets.ts';
import { getSpritePosition } from './traffic.ts';

/** The hit area of a message without a job, in layout units. */
const MESSAGE_HIT_SIZE = { width: 14, height: 14 } as const;
const MIN_HIT_OPACITY = 0.1;

/** The message or falling job nearest to a point, within `reachPx`. Where sprites pass behind something, there is none. */
export function findSprite(
  { unit, sprites, masks }: Scene,
  micros: Micros,
  point: Point,
  reachPx: number,
): Sprite | undefined {
  if (masks.some((mask) => distanceToBox(point, inflate(mask, -mask.radius)) <= mask.radius)) return undefined;
  const reached = sprites.flatMap((sprite) => {
    const { jobId, messageId, opacity } = sprite;
    const at = opacity < MIN_HIT_OPACITY ? undefined : getSpritePosition(sprite, micros);
    if (at === undefined || (jobId ?? messageId) === undefined) return [];
    const { width, height } = jobId === undefined ? MESSAGE_HIT_SIZE : CARD;
    return distanceToBox(point, centredBox(at, width * unit, height * unit)) <= reachPx ? [{ sprite, at }] : [];
  });
  return findNearest(reached, ({ at }) => distance(point, at))?.sprite;
}

/** An object's data: its cards, topmost first, and then the areas that its shape has declared. */
export const getDataAreas = ({ cards, dataAreas = [] }: SceneObject): readonly DataArea[] => [
  ...cards.map(({ jobId: id, ...card }): DataArea => ({ ...card, subject: { kind: 'job', id } })).reverse(),
  ...dataAreas,
];

/**
 * The area nearest to a point, within `reachPx`. Areas nest, as a card does in a row, and the row in a table. So one
 * gives way to any within reach that lies inside it.
 */
export function findDataArea<Area extends DataArea>(
  areas: readonly Area[],
  point: Point,
  reachPx: number,
): Area | undefined {
  const nearest = findNearest(areas, ({ box }) => distanceToBox(point, box), reachPx);
  if (nearest === undefined) return undefined;
  const inside = areas.filter(({ box }) => contains(nearest.box, box) && !contains(box, nearest.box));
  return findDataArea(inside, point, reachPx) ?? nearest;
}

/** The node nearest to a point, within `reachPx`, ignoring anything drawn on top of it. */
export function nodeAt(nodes: readonly SceneNode[], point: Point, reachPx: number): Address | undefined {
  const distances = nodes.map(({ address, box }) => ({ address, px: distanceToBox(point, box) }));
  const nearest = distances.reduce((best, candidate) => (candidate.px < best.px ? candidate : best));
  return nearest.px <= reachPx ? nearest.address : undefined;
}

export type Direction = 'left' | 'right' | 'up' | 'down';

/** The node that an arrow key moves focus to, or undefined if there is none in that direction. */
export function findNeighbour(nodes: readonly SceneNode[], from: Address, direction: Direction): Address | undefined {
  const current = nodes.find(({ address }) => address === from);
  if (current === undefined) return undefined;
  const at = getCentre(current.body);
  let best: Address | undefined;
  let bestScore = Number.POSITIVE_INFINITY;
  for (const { address, body } of nodes) {
    const { x, y } = getCentre(body);
    const [dx, dy] = [x - at.x, y - at.y];
    const along = { left: -dx, right: dx, up: -dy, down: dy }[direction];
    const across = Math.abs(direction === 'left' || direction === 'right' ? dy : dx);
    // Prefer nodes straight ahead, but allow a wide cone: the next column may be much higher or lower.
    if (along < 1 || across > along * 3 || along + across * 2 >= bestScore) continue;
    best = address;
    bestScore = along + across * 2;
  }
  return best;
}
