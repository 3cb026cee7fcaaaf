import type { Address, Micros } from '../simulation/kernel/types.ts';
import { CARD } from './painter.ts';
import { type Box, centredBox, distanceToBox, getCentre, inflate, type Point } from './parts/box.ts';
import type { Scene, SceneNode } from './scene.ts';
import { getSpritePosition } from './traffic.ts';

/** The target of a click or tap. */
export type HitTarget =
  | { readonly kind: 'item'; readonly id: number }
  | { readonly kind: 'address'; readonly id: Address }
  /** An in-flight message, by its trace id. */
  | { readonly kind: 'message'; readonly id: number };

/** The hit area of a message without a job, in layout units. */
const MESSAGE_HIT_SIZE = { width: 14, height: 14 } as const;

/**
 * Finds the target nearest to a point, within `reachPx`. Direct hits win, in this order: moving objects, cards, nodes.
 * The card inside a worker counts as the worker, whose menu names the job.
 */
export function hitTest(scene: Scene, micros: Micros, point: Point, reachPx: number): HitTarget | undefined {
  const { unit, sprites, staticObjects, nodes, masks } = scene;
  let best: HitTarget | undefined;
  let nearest = Number.POSITIVE_INFINITY;
  const consider = (target: HitTarget, box: Box): void => {
    const distance = distanceToBox(point, box);
    if (distance >= nearest || distance > reachPx) return;
    best = target;
    nearest = distance;
  };
  const isMasked = masks.some((mask) => distanceToBox(point, inflate(mask, -mask.radius)) <= mask.radius);
  for (const sprite of isMasked ? [] : sprites) {
    const { jobId, messageId, opacity, kind } = sprite;
    const at = opacity < 0.1 ? undefined : getSpritePosition(sprite, micros);
    if (at === undefined) continue;
    const { width, height } = jobId === undefined ? MESSAGE_HIT_SIZE : CARD;
    const box = centredBox(at, width * unit, height * unit);
    if (messageId !== undefined && kind === 'message') consider({ kind: 'message', id: messageId }, box);
    else if (jobId !== undefined) consider({ kind: 'item', id: jobId }, box);
  }
  if (nearest === 0) return best;
  for (const { cards } of [...staticObjects, ...nodes.filter(({ jobId }) => jobId === undefined)])
    for (const { jobId, box } of cards) consider({ kind: 'item', id: jobId }, box);
  if (nearest === 0) return best;
  // In a small picture, a node's box may reach over its neighbour with its labels.
  for (const { address, body } of nodes) consider({ kind: 'address', id: address }, body);
  for (const { address, box } of nodes) consider({ kind: 'address', id: address }, box);
  return best;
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
