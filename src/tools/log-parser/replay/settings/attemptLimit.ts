import { maxOf } from '#common/utils/math.ts';
import { median } from '../../collections/median.ts';
import { awaitsRetry, countAttempts, isRunning, listUndoneJobs } from '../history/failedJobs.ts';
import type { QueueLog, RecordedJob } from '../history/log.ts';
import type { TimelineAttempt } from './attemptTimeline.ts';

/** The highest value of the work queue's `maxAttempts`. */
export const MAX_ATTEMPTS = 1_000;

/** A retry is overdue after this many times the longest wait before any retry in the log. */
const OVERDUE_FACTOR = 2;
/** Arrivals count as over after this many times the median gap between them. */
const IDLE_GAP_FACTOR = 3;
/** A retry beyond the limit would wait one backoff step longer than any in the log. This allows for that wait to vary. */
const BACKOFF_MARGIN = 1.5;

export type AttemptLimit = {
  /** 0 for no limit. */
  readonly maxAttempts: number;
  /** The log doesn't prove this limit. */
  readonly isAssumed: boolean;
  /** The failed jobs that the log shows were given up, or that have reached the limit. */
  readonly givenUpCount: number;
};

/** Whether nothing is waiting or running at the end of the log, and new jobs stopped coming well before it. */
function hasDrained({ jobs, lengthMs }: QueueLog): boolean {
  if (jobs.at(-1)!.attempts.length === 0 || jobs.some((job) => isRunning(job) || awaitsRetry(job))) return false;
  const gaps = jobs.slice(1).map(({ arrivedMs }, index) => arrivedMs - jobs[index]!.arrivedMs);
  return lengthMs - jobs.at(-1)!.arrivedMs > IDLE_GAP_FACTOR * median(gaps);
}

/**
 * Infers after how many attempts a job is given up. A failed job was given up if the log says so, or if its next retry
 * is overdue when the log ends.
 */
export function inferAttemptLimit(
  log: QueueLog,
  timeline: readonly TimelineAttempt[],
  backoffFactor: number,
): AttemptLimit {
  const retries = timeline.filter(({ retry, isBackoffUnknown }) => retry > 0 && !isBackoffUnknown);
  const longestPauseMs = maxOf(retries.map(({ startMs, readyMs }) => startMs - readyMs));
  // A pending retry shows that the limit allows one more attempt.
  const mostAttempts = maxOf(log.jobs.map((job) => countAttempts(job) + (awaitsRetry(job) ? 1 : 0)));
  const isAtLimit = (job: RecordedJob) => countAttempts(job) === mostAttempts;
  function isGivenUp(job: RecordedJob): boolean {
    const factor = isAtLimit(job) ? Math.max(OVERDUE_FACTOR, BACKOFF_MARGIN * backoffFactor) : OVERDUE_FACTOR;
    const { startMs, workMs } = job.attempts.at(-1)!;
    return job.nextRetry === 'ruledOut' || startMs + workMs + factor * longestPauseMs < log.lengthMs;
  }

  // These failed and have no retry pending. One may still not be given up, if the log ends before its retry is due.
  const stopped = listUndoneJobs(log);
  // The log of a batch ends before a retry is overdue. If they all made as many attempts, that suggests a limit too.
  const hasLimit = stopped.some(isGivenUp) || (stopped.length > 0 && stopped.every(isAtLimit) && hasDrained(log));
  if (!hasLimit) return { givenUpCount: 0, maxAttempts: 0, isAssumed: true };

  // A limit of one attempt must be stated, because a first retry may be due after the log's end.
  const provesLimit = (job: RecordedJob) => (mostAttempts > 1 ? isGivenUp(job) : job.nextRetry === 'ruledOut');
  return {
    givenUpCount: stopped.filter((job) => isGivenUp(job) || isAtLimit(job)).length,
    maxAttempts: Math.min(MAX_ATTEMPTS, mostAttempts),
    isAssumed: !stopped.filter(isAtLimit).some(provesLimit),
  };
}
