import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { ParsedAttempt } from '../parsedAttempt.ts';

/** A silence this many times the mean interval is a gap: the export wasn't running. */
const GAP_FACTOR = 50;
const MIN_GAP_MS = 30_000;

type Gap = { readonly fromMs: number; readonly durationMs: number };

const getTimestamps = ({ arrivedMs, startedMs, endedMs }: ParsedAttempt): readonly number[] =>
  [arrivedMs, startedMs, endedMs].filter((ms) => ms !== undefined);

function findGaps(attempts: readonly ParsedAttempt[]): readonly Gap[] {
  const timestamps = attempts.flatMap(getTimestamps).sort((a, b) => a - b);
  const meanIntervalMs = (timestamps.at(-1)! - timestamps[0]!) / timestamps.length;
  return timestamps.flatMap((ms, index) => {
    const durationMs = ms - (timestamps[index - 1] ?? ms);
    return durationMs > Math.max(MIN_GAP_MS, GAP_FACTOR * meanIntervalMs)
      ? [{ fromMs: ms - durationMs, durationMs }]
      : [];
  });
}

/** Drops jobs that were unfinished before a gap and never seen again: they may have finished during it. */
export function dropJobsLostInGaps(attempts: readonly ParsedAttempt[], warnings: string[]): readonly ParsedAttempt[] {
  const gaps = findGaps(attempts);
  const [longest] = gaps.toSorted((a, b) => b.durationMs - a.durationMs);
  if (longest === undefined) return attempts;
  const lastGapMs = gaps.at(-1)!.fromMs;
  const last = new Map<string, ParsedAttempt>();
  const getStartMs = ({ startedMs = 0 }: ParsedAttempt) => startedMs;
  for (const attempt of attempts)
    if (getStartMs(attempt) >= getStartMs(last.get(attempt.job) ?? attempt)) last.set(attempt.job, attempt);
  const isLostInGap = ({ job }: ParsedAttempt) => {
    const attempt = last.get(job)!;
    return attempt.endedMs === undefined && Math.max(...getTimestamps(attempt)) <= lastGapMs;
  };
  const lostCount = new Set(attempts.filter(isLostInGap).map(({ job }) => job)).size;
  warnings.push(
    `The file has a gap of ${formatDuration(msToMicros(longest.durationMs))}, as if the export hadn’t run.${lostCount === 0 ? '' : ` We leave out ${formatCounted(lostCount, 'job')} whose end nobody saw.`}`,
  );
  return attempts.filter((attempt) => !isLostInGap(attempt));
}
