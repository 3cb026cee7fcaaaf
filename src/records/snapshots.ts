import { formatCounted } from '../words/format.ts';
import { withoutUnseen } from './exportGaps.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import { median } from './median.ts';

/*
 * Many queues keep one row for each job, and write over it. An export every minute shows a job at work, and later at its end, or at the next
 * attempt.
 */

const LATER = Number.POSITIVE_INFINITY;

/** When the next attempt at the same job began. */
function nextStarts(attempts: readonly FoundAttempt[]): ReadonlyMap<FoundAttempt, number> {
  const next = new Map<FoundAttempt, number>();
  const after = new Map<string, number>();
  for (const one of attempts.toSorted((a, b) => (b.startedMs ?? 0) - (a.startedMs ?? 0))) {
    if (one.startedMs === undefined) continue;
    next.set(one, after.get(one.job) ?? LATER);
    after.set(one.job, one.startedMs);
  }
  return next;
}

/** Of an attempt that was seen several times, only the last sight counts. If the next attempt has begun since, it has failed. */
export function seenLast(attempts: readonly FoundAttempt[], odd: string[]): readonly FoundAttempt[] {
  const keyOf = ({ job, startedMs }: FoundAttempt) => `${startedMs} ${job}`;
  const last = new Map<string, FoundAttempt>();
  for (const one of attempts)
    if (one.endedMs !== undefined || last.get(keyOf(one))?.endedMs === undefined) last.set(keyOf(one), one);
  const seen = attempts.filter((one) => one.endedMs !== undefined || last.get(keyOf(one)) === one);
  if (seen.length === attempts.length) return attempts;
  const next = nextStarts(seen);
  return withoutUnseen(
    seen.map((one) => (one.endedMs === undefined && next.get(one)! < LATER ? { ...one, end: 'failed' } : one)),
    odd,
  );
}

/** Where a file says how an attempt ended, but not when, it took the usual time. */
export function withUsualEnds(attempts: readonly FoundAttempt[], odd: string[]): readonly FoundAttempt[] {
  const lacking = attempts.filter((one) => one.startedMs !== undefined && one.endedMs === undefined && one.end);
  const worksOf = (wanted?: FoundAttempt['end']) =>
    attempts.flatMap(({ startedMs, endedMs, end }) =>
      startedMs === undefined || endedMs === undefined || (wanted && end !== wanted) ? [] : [endedMs - startedMs],
    );
  const all = worksOf();
  if (lacking.length === 0 || all.length === 0) return attempts;
  const usualOf = (works: readonly number[]) => median(works.length === 0 ? all : works);
  const usualMs = { done: usualOf(worksOf('done')), failed: usualOf(worksOf('failed')) };
  const next = nextStarts(attempts);
  odd.push(`${formatCounted(lacking.length, 'attempt has', 'attempts have')} no end. We take the usual time.`);
  const isLacking = new Set(lacking);
  return attempts.map((one) =>
    isLacking.has(one) ? { ...one, endedMs: Math.min(next.get(one)!, one.startedMs! + usualMs[one.end!]) } : one,
  );
}
