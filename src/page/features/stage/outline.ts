import type { Box } from '#engine/scene/parts/box.ts';
import type { SceneNode } from '#engine/scene/scene.ts';

/** In layout units. */
const MAX_OUTSET = 4;

/** Negative if the boxes overlap. */
const getGap = (a: Box, b: Box): number =>
  Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);

/** How far outside a node its outline runs: at most halfway to a neighbour. A disc's must clear its countdown ring. */
export function getOutlineOutset(node: SceneNode, nodes: readonly SceneNode[], unit: number): number {
  const gaps = node.isRound ? [] : nodes.map(({ box }) => getGap(node.box, box)).filter((gap) => gap >= 0);
  return Math.min(MAX_OUTSET * unit, Math.min(...gaps) / 2);
}
