import { median } from '../../collections/median.ts';
import type { ParsedAttempt } from '../parsedAttempt.ts';

/** Shorter pauses may be rounding, or the time to fetch a job. */
const MIN_PAUSE_MS = 1_000;
/** A job that waits through this much idle time isn't waiting for a worker. */
const MIN_IDLE_MS = 2_000;

const getKey = ({ job, arrivedMs }: ParsedAttempt): string => `${arrivedMs} ${job}`;

/** Finds the jobs that waited while no worker had anything to do, and lets each arrive at its first start. */
export function deferIdleWaits(attempts: readonly ParsedAttempt[]): {
  readonly attempts: readonly ParsedAttempt[];
  readonly deferredCount: number;
} {
  const durations = attempts.flatMap(({ startedMs, endedMs }) =>
    startedMs === undefined || endedMs === undefined ? [] : [endedMs - startedMs],
  );
  if (durations.length === 0) return { attempts, deferredCount: 0 };
  const usualMs = median(durations);
  const started = attempts
    .flatMap((attempt) => {
      const { startedMs, endedMs = Number.POSITIVE_INFINITY } = attempt;
      const startMs = startedMs ?? endedMs - usualMs;
      return Number.isFinite(startMs) ? [{ attempt, startMs, endedMs }] : [];
    })
    .sort((a, b) => a.startMs - b.startMs);
  const pauses: { readonly fromMs: number; readonly toMs: number }[] = [];
  const dueByJob = new Map<string, number | undefined>();
  let busyUntilMs = Number.NEGATIVE_INFINITY;
  for (const { attempt, startMs, endedMs } of started) {
    // An attempt without a start may have taken any time.
    const isKnown = attempt.startedMs !== undefined;
    if (isKnown && startMs - busyUntilMs > MIN_PAUSE_MS) pauses.push({ fromMs: busyUntilMs, toMs: startMs });
    busyUntilMs = Math.max(busyUntilMs, endedMs);
    if (dueByJob.has(getKey(attempt))) continue;
    const { arrivedMs = startMs } = attempt;
    // Each pause is longer than half of `MIN_IDLE_MS`, so the last two decide.
    const idleMs = pauses
      .slice(-2)
      .reduce((sum, { fromMs, toMs }) => sum + Math.max(0, toMs - Math.max(fromMs, arrivedMs)), 0);
    dueByJob.set(getKey(attempt), idleMs > MIN_IDLE_MS ? startMs : undefined);
  }
  return {
    attempts: attempts.map((attempt) => {
      const dueMs = dueByJob.get(getKey(attempt));
      return dueMs === undefined ? attempt : { ...attempt, arrivedMs: dueMs };
    }),
    deferredCount: [...dueByJob.values()].filter((dueMs) => dueMs !== undefined).length,
  };
}
