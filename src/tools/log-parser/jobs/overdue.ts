const OVERDUE_FACTOR = 2;
/** Among very short jobs, a slow one is nothing unusual. */
const MIN_OVERDUE_MS = 60_000;

/** Whether an attempt should have ended after this time, given the longest one that did. */
export const isOverdue = (elapsedMs: number, longestMs: number): boolean =>
  elapsedMs > Math.max(OVERDUE_FACTOR * longestMs, MIN_OVERDUE_MS);
