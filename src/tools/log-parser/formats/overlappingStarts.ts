/** A job's start or end. */
export type RunBoundary = {
  readonly job: string;
  readonly type: 'started' | 'done' | 'failed';
  readonly atMs: number;
  readonly worker: string | undefined;
  readonly durationMs?: number | undefined;
};

/** Lines about one end are written within this time. */
export const SAME_END_MS = 5_000;

function isSameEnd(end: RunBoundary, later: RunBoundary): boolean {
  if (later.type === 'started' || later.atMs - end.atMs > SAME_END_MS) return false;
  return end.type === 'failed' || later.type === 'failed' || end.worker === later.worker;
}

/**
 * Finds the starts at which an earlier run of the job is still going, rather than lost: more ends follow than starts,
 * or the next end states a duration that began earlier. `events` are in order of time.
 */
export function findOverlappingStarts<Event>(
  events: readonly Event[],
  toBoundary: (event: Event) => RunBoundary | undefined,
): ReadonlySet<Event> {
  const overlapping = new Set<Event>();
  // Without starts, every job would stay in the map.
  if (!events.some((event) => toBoundary(event)?.type === 'started')) return overlapping;
  const unmatched = new Map<string, { readonly endCount: number; readonly next: RunBoundary }>();
  for (let index = events.length - 1; index >= 0; index--) {
    const boundary = toBoundary(events[index]!);
    if (boundary === undefined) continue;
    const { endCount = 0, next } = unmatched.get(boundary.job) ?? {};
    if (boundary.type !== 'started') {
      const isCounted = next !== undefined && isSameEnd(boundary, next);
      unmatched.set(boundary.job, { endCount: isCounted ? endCount : endCount + 1, next: boundary });
      continue;
    }
    const beganEarlier = next?.type === 'done' && next.atMs - (next.durationMs ?? 0) < boundary.atMs - SAME_END_MS;
    if (endCount > 1 || beganEarlier) overlapping.add(events[index]!);
    if (endCount > 1) unmatched.set(boundary.job, { endCount: endCount - 1, next: boundary });
    else unmatched.delete(boundary.job);
  }
  return overlapping;
}
