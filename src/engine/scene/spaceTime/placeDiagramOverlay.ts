import { type Box, overlap, type Size } from '../parts/box.ts';
import type { LaneBand } from './bands.ts';
import { type LaneLayout, toDiagramPoint } from './lanes.ts';
import type { MessageLines } from './messageLines.ts';

/** The search grid's cell size, in pixels. */
const CELL_PX = 12;
/** Clearance between the overlay and the causal chain, in pixels. */
const GAP_PX = 6;
/** The weight of a faint line, relative to a normal one. */
const FAINT_WEIGHT = 0.3;

/**
 * Finds a position for an overlay that avoids `taken` and covers as few lines as possible, using the first size that
 * fits. Returns undefined if there is none.
 */
export function placeDiagramOverlay(
  lanes: LaneLayout,
  { strokes }: Pick<MessageLines, 'strokes'>,
  bands: readonly LaneBand[],
  free: Box,
  taken: readonly Box[],
  sizes: readonly Size[],
): Box | undefined {
  const [columns, rows] = [Math.ceil(free.width / CELL_PX) + 1, Math.ceil(free.height / CELL_PX) + 1];
  /** A summed-area table of line weight per grid cell. */
  const sums = new Float32Array(columns * rows);
  const add = (along1: number, across1: number, along2: number, across2: number, weight: number) => {
    const [from, to] = [toDiagramPoint(lanes, along1, across1), toDiagramPoint(lanes, along2, across2)];
    const pieces = Math.max(1, Math.ceil(Math.max(Math.abs(to.x - from.x), Math.abs(to.y - from.y)) / CELL_PX));
    for (let piece = 0; piece <= pieces; piece++) {
      const column = Math.ceil((from.x + (piece / pieces) * (to.x - from.x) - free.x) / CELL_PX);
      const row = Math.ceil((from.y + (piece / pieces) * (to.y - from.y) - free.y) / CELL_PX);
      if (column > 0 && column < columns && row > 0 && row < rows) sums[row * columns + column]! += weight;
    }
  };
  for (const { lines, isFaint } of strokes)
    for (let k = 0; k < lines.length; k += 4)
      add(lines[k]!, lines[k + 1]!, lines[k + 2]!, lines[k + 3]!, isFaint ? FAINT_WEIGHT : 1);
  for (const { from, to, across } of bands) add(from, across, to, across, 1);
  for (let row = 1; row < rows; row++)
    for (let column = 1; column < columns; column++) {
      const at = row * columns + column;
      sums[at]! += sums[at - 1]! + sums[at - columns]! - sums[at - columns - 1]!;
    }
  let best: { readonly box: Box; readonly hidden: number } | undefined;
  for (const { width, height } of sizes) {
    const [columnSpan, rowSpan] = [Math.ceil(width / CELL_PX), Math.ceil(height / CELL_PX)];
    for (let row = 0; row + rowSpan < rows; row++)
      for (let column = columns - 1 - columnSpan; column >= 0; column--) {
        const at = row * columns + column;
        const end = at + rowSpan * columns;
        const hidden = sums[end + columnSpan]! - sums[end]! - sums[at + columnSpan]! + sums[at]!;
        if (best !== undefined && hidden >= best.hidden) continue;
        const box = { x: free.x + column * CELL_PX, y: free.y + row * CELL_PX, width, height };
        const withGap = {
          x: box.x - GAP_PX,
          y: box.y - GAP_PX,
          width: width + 2 * GAP_PX,
          height: height + 2 * GAP_PX,
        };
        if (!taken.some((takenBox) => overlap(takenBox, withGap))) best = { box, hidden };
      }
    if (best !== undefined) return best.box;
  }
  return undefined;
}
