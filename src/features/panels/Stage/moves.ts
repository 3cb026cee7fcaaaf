import { type Box, getCentre, type Point } from '../../../scene/parts/box.ts';
import type { SceneNode } from '../../../scene/scene.ts';

export const MOVE_MS = 320;
/** Less than that is no move, in pixels. */
const LEAST_PX = 2;

/** How to shift and scale a node in its new place so that it is seen in the old one. Undefined where it has not moved. */
export function startOfMove(old: Box, body: Box): (Point & { readonly scale: number }) | undefined {
  const [from, to] = [getCentre(old), getCentre(body)];
  if (Math.abs(from.x - to.x) < LEAST_PX && Math.abs(from.y - to.y) < LEAST_PX) return undefined;
  const scale = old.width / body.width;
  return { x: from.x - to.x * scale, y: from.y - to.y * scale, scale };
}

/** Nodes on their way to new places, as when a partition parts them. */
export type Moves = { readonly isOver: () => boolean };

/** Lets the elements of those who have another place now go there, all at once. Undefined where nobody moved. */
export function moveNodes(
  svg: SVGSVGElement,
  before: readonly SceneNode[],
  after: readonly SceneNode[],
): Moves | undefined {
  const olds = new Map(before.map((node) => [node.address, node]));
  const animations: Animation[] = [];
  for (const { address, body } of after) {
    const start = startOfMove(olds.get(address)?.body ?? body, body);
    if (start === undefined) continue;
    const animation = svg
      .querySelector(`[data-address="${address}"]`)
      ?.animate?.(
        [
          { transform: `translate(${start.x}px, ${start.y}px) scale(${start.scale})` },
          { transform: 'translate(0, 0) scale(1)' },
        ],
        { duration: MOVE_MS, easing: 'ease-in-out' },
      );
    if (animation !== undefined) animations.push(animation);
  }
  const [first] = animations;
  if (first === undefined) return undefined;
  return { isOver: () => first.playState === 'finished' || first.playState === 'idle' };
}
