import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { median } from '../collections/median.ts';
import { LogParseError } from '../file/logParseError.ts';
import type { ParsedAttempt } from '../formats/parsedAttempt.ts';

/**
 * Some programs log the end of a failed attempt but not its start. Assumes the median duration, or less if the worker
 * was still busy with another job.
 */
export function fillMissingStarts(attempts: readonly ParsedAttempt[], warnings: string[]): readonly ParsedAttempt[] {
  const lacking = attempts.filter(({ startedMs, endedMs }) => startedMs === undefined && endedMs !== undefined).length;
  if (lacking === 0) return attempts;
  const durations = attempts.flatMap(({ startedMs, endedMs }) =>
    startedMs === undefined || endedMs === undefined ? [] : [endedMs - startedMs],
  );
  if (durations.length === 0)
    throw new LogParseError(
      'columns',
      'The file says when jobs end, but not when they start: expected a column with the start or the duration.',
    );
  const medianMs = median(durations);
  warnings.push(
    `${formatCounted(lacking, 'attempt has', 'attempts have')} an end but no start. We take the usual time, ${formatDuration(msToMicros(medianMs))}.`,
  );
  const freeMs = new Map<string | undefined, number>();
  return attempts
    .toSorted((a, b) => (a.endedMs ?? 0) - (b.endedMs ?? 0))
    .map((attempt) => {
      const { worker, startedMs, endedMs, notBeforeMs = 0 } = attempt;
      if (endedMs === undefined) return attempt;
      const earliestMs = Math.max(notBeforeMs, worker === undefined ? 0 : (freeMs.get(worker) ?? 0));
      freeMs.set(worker, endedMs);
      if (startedMs !== undefined) return attempt;
      return {
        ...attempt,
        startedMs: Math.min(endedMs, Math.max(earliestMs, endedMs - medianMs)),
        isTimeAssumed: true,
      };
    });
}
