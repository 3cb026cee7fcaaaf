import type { LogColumnRange, LogPlan } from '#worlds/raft/picture/logGrid.ts';

/** In rem, so that it scales with the font size. Must match the stylesheet. */
export const COLUMN_REM = 4;
/** Space on the left for entries that all servers have compacted into snapshots. */
const SNAPSHOT_REM = 3.5;

const FALLBACK_WIDTH_REM = 41;

/** A column's left edge, in rem. */
export function getColumnOffsetRem(index: number, { firstIndex, hasSnapshot }: LogPlan): number {
  return (hasSnapshot ? SNAPSHOT_REM : 0) + (index - firstIndex) * COLUMN_REM;
}

/** The visible columns, plus one of overscan on each side. */
export function getVisibleColumns(
  plan: LogPlan,
  viewport: { readonly widthPx: number; readonly scrollPx: number; readonly remPx: number; readonly isAtEnd: boolean },
): LogColumnRange {
  const { firstIndex, lastIndex } = plan;
  const widthRem = viewport.widthPx > 0 ? viewport.widthPx / viewport.remPx : FALLBACK_WIDTH_REM;
  const count = Math.ceil(widthRem / COLUMN_REM) + 2;
  const scrolled = Math.floor((viewport.scrollPx / viewport.remPx - getColumnOffsetRem(firstIndex, plan)) / COLUMN_REM);
  const from = Math.max(firstIndex, viewport.isAtEnd ? lastIndex - count + 1 : firstIndex + scrolled - 1);
  return { from, to: Math.min(lastIndex, from + count) };
}
