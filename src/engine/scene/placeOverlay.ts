import { getTextBox } from './faultMarks.ts';
import { type Box, contains, distance, inflate, overlap, type Size, union } from './parts/box.ts';
import type { Scene } from './scene.ts';

/** Clearance between the overlay and its neighbours, in layout units. */
const GAP = 4;

/**
 * Finds a position within `free` for an overlay that hides no node and cuts no text. It uses the first size that fits,
 * as close to the top right as possible. Records may be covered, but only completely: the overlay grows to contain
 * them. Returns undefined if there is no such position.
 */
export function placeOverlay(
  { nodes, staticObjects, partitionGroups, unit }: Pick<Scene, 'nodes' | 'staticObjects' | 'partitionGroups' | 'unit'>,
  free: Box,
  sizes: readonly Size[],
): Box | undefined {
  const gap = GAP * unit;
  const all = [...nodes, ...staticObjects];
  // Include their outlines.
  const records = all.filter(({ isRecord }) => isRecord).map(({ box }) => inflate(box, unit));
  // A tag, such as a version, may stand outside its node's box.
  const tags = nodes.flatMap(({ isRecord, box, marks }) =>
    marks
      .filter(({ tag }) => !isRecord && tag === 'text')
      .map(getTextBox)
      .filter((text) => !contains(box, text)),
  );
  const others = [...all.filter(({ isRecord }) => !isRecord).map(({ box }) => box), ...tags, ...partitionGroups];
  const corner = { x: free.x + free.width, y: free.y };
  const edges = [...records, ...others.map((box) => inflate(box, gap))];
  for (const { width, height } of sizes) {
    const xs = [corner.x - width, free.x, ...edges.flatMap((box) => [box.x - width, box.x, box.x + box.width])];
    const ys = [free.y, free.y + free.height - height, ...edges.flatMap((box) => [box.y - height, box.y + box.height])];
    const candidates = [...new Set(xs)].flatMap((x) =>
      [...new Set(ys)].flatMap((y) => {
        const minimal = { x, y, width, height };
        if (!contains(free, minimal)) return [];
        const box = records.filter((record) => overlap(record, minimal)).reduce(union, minimal);
        const isClear =
          contains(free, box) &&
          !others.some((other) => overlap(other, box, 2 * unit)) &&
          records.every((record) => !overlap(record, box) || contains(box, record));
        return isClear ? [box] : [];
      }),
    );
    const distanceToCorner = (box: Box) => distance(corner, { x: box.x + box.width, y: box.y });
    if (candidates.length > 0)
      return candidates.reduce((best, box) => (distanceToCorner(box) < distanceToCorner(best) ? box : best));
  }
  return undefined;
}
