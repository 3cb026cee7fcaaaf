import type { ParsedAttempt } from '../formats/parsedAttempt.ts';
import type { Disposal } from '../values/disposal.ts';
import type { Fate } from './logReport.ts';

/** A job to which more happened than one successful attempt. The others are only counted. */
export type TrackedJob = {
  readonly id: string;
  readonly jobClass: string | null;
  /** In order. One without any time but its arrival hasn't started. */
  readonly attempts: ParsedAttempt[];
  /** The file counts earlier attempts, but doesn't contain them. */
  readonly hasUnseenAttempts: boolean;
  disposal: Disposal | undefined;
  fate: Fate;
};

/** A failure that the parser only infers is an attempt without an end. */
export const hasFailed = ({ end, isEndAssumed }: ParsedAttempt): boolean => end === 'failed' && !isEndAssumed;

export const hasEnded = ({ endedMs, end, isEndAssumed }: ParsedAttempt): boolean =>
  (endedMs ?? end) !== undefined && !isEndAssumed;

export const hasRun = (attempt: ParsedAttempt): boolean => attempt.startedMs !== undefined || hasEnded(attempt);

/** Undefined unless the log gives both times, or a duration. */
export function findDurationMs(attempt: ParsedAttempt): number | undefined {
  const { startedMs, endedMs, totalMs, isEndAssumed, isTimeAssumed } = attempt;
  if (startedMs === undefined || endedMs === undefined || isEndAssumed || isTimeAssumed) return undefined;
  return totalMs ?? endedMs - startedMs;
}

/** In a table without outcomes, a job's last attempt counts as its success. */
export function findSuccess(attempts: readonly ParsedAttempt[]): ParsedAttempt | undefined {
  const last = attempts.at(-1)!;
  const isLastDone = last.end === undefined && hasEnded(last);
  return attempts.find(({ end }) => end === 'done') ?? (isLastDone ? last : undefined);
}

export function getFate({ attempts, hasUnseenAttempts, disposal }: TrackedJob): Fate {
  const success = findSuccess(attempts);
  const runs = attempts.filter(hasRun);
  if (success !== undefined) return runs[0] === success && !hasUnseenAttempts ? 'done' : 'doneAfterRetry';
  if (disposal !== undefined) return disposal;
  const last = runs.at(-1);
  if (last === undefined || !hasFailed(last)) return 'noEnd';
  const isQueuedAgain = last.isRequeued || last !== attempts.at(-1);
  const isRetryPending = !last.isLastAttempt && last.nextRetry === 'announced';
  return isQueuedAgain || isRetryPending ? 'waitingForRetry' : 'failed';
}
