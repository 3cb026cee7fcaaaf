import { power } from '#engine/simulation/kernel/mathematics.ts';
import type { Omission } from '../formats/omission.ts';
import type { ParsedAttempt } from '../formats/parsedAttempt.ts';
import { hasFailed, hasRun, type TrackedJob } from './jobFates.ts';

/** A retry may come this much later than it is due, because a scheduler polls or a worker restarts. */
const SLACK_MS = 600_000;
const SLACK_FACTOR = 2;

/** The longest that Sidekiq waits by default (lib/sidekiq/job_retry.rb). It stands in for any delay that isn't logged. */
const assumeDelayMs = (attemptNumber: number): number =>
  (power(attemptNumber - 1, 4) + 15 + 30 * attemptNumber) * 1_000;

function findLongestRetryWaitMs(jobs: readonly TrackedJob[]): number {
  let longestMs = 0;
  for (const { attempts } of jobs)
    attempts.forEach((attempt, index) => {
      const waitMs = (attempts[index + 1]?.startedMs ?? Number.NaN) - attempt.endedMs!;
      if (hasFailed(attempt) && waitMs > longestMs) longestMs = waitMs;
    });
  return longestMs;
}

/**
 * A job waits for a retry only while that isn't long overdue. After that, the queue may have dropped it without a word.
 * `endMs` is the last time at which any job ran, and `backlogMs` the longest that one waited for its first start.
 */
export function findOverdueRetries(jobs: readonly TrackedJob[], endMs: number, backlogMs: number): readonly Omission[] {
  const usualMs = findLongestRetryWaitMs(jobs);
  const overdue = jobs.flatMap(({ fate, attempts }): ParsedAttempt[] => {
    const failure = attempts.findLast(hasRun);
    // The retry of an unlinked failure is in the log as another job.
    if (fate !== 'waitingForRetry' || failure?.endedMs === undefined || failure.isUnlinked) return [];
    const { endedMs, retryInMs, retryWaitMs, attemptNumber = attempts.length } = failure;
    const delayMs = retryInMs ?? retryWaitMs ?? Math.max(usualMs, assumeDelayMs(attemptNumber));
    return endMs - endedMs > SLACK_FACTOR * delayMs + backlogMs + SLACK_MS ? [failure] : [];
  });
  if (overdue.length === 0) return [];
  const latestMs = overdue.reduce((latest, { endedMs }) => Math.max(latest, endedMs!), Number.NEGATIVE_INFINITY);
  return [{ kind: 'overdueRetries', jobCount: overdue.length, waitedMs: Math.round(endMs - latestMs) }];
}
