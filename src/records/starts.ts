import { microsOfMs } from '../kernel/time.ts';
import { formatCounted, formatDuration } from '../words/format.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import { median } from './median.ts';
import { Unreadable } from './unreadable.ts';

/**
 * Some programs say when a failed attempt ended, but not when it began. Then it took the usual time, or less if its worker was still busy with
 * another job.
 */
export function withStarts(found: readonly FoundAttempt[], odd: string[]): readonly FoundAttempt[] {
  const lacking = found.filter(({ startedMs, endedMs }) => startedMs === undefined && endedMs !== undefined).length;
  if (lacking === 0) return found;
  const works = found.flatMap(({ startedMs, endedMs }) =>
    startedMs === undefined || endedMs === undefined ? [] : [endedMs - startedMs],
  );
  if (works.length === 0)
    throw new Unreadable(
      'columns',
      'The file says when jobs end, but not when they start: expected a column with the start or the duration.',
    );
  const usualMs = median(works);
  odd.push(
    `${formatCounted(lacking, 'attempt has', 'attempts have')} an end but no start. We take the usual time, ${formatDuration(microsOfMs(usualMs))}.`,
  );
  const freeMs = new Map<string | undefined, number>();
  return found
    .toSorted((a, b) => (a.endedMs ?? 0) - (b.endedMs ?? 0))
    .map((one) => {
      const { worker, startedMs, endedMs, notBeforeMs = 0 } = one;
      if (endedMs === undefined) return one;
      const earliestMs = Math.max(notBeforeMs, worker === undefined ? 0 : (freeMs.get(worker) ?? 0));
      freeMs.set(worker, endedMs);
      return { ...one, startedMs: startedMs ?? Math.min(endedMs, Math.max(earliestMs, endedMs - usualMs)) };
    });
}
