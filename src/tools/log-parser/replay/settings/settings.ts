import { clamp, maxOf, sum, sumBy } from '#common/utils/math.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { MAX_JOB_MS } from '#engine/simulation/scenarios/commands.ts';
import { listAttempts } from '../../collections/lists.ts';
import { median } from '../../collections/median.ts';
import { hasExpiredLock } from '../../values/errorMessages.ts';
import type { QueueLog } from '../history/log.ts';
import { inferAttemptLimit } from './attemptLimit.ts';
import { buildAttemptTimeline, type TimelineAttempt } from './attemptTimeline.ts';
import { inferBackoff } from './backoff.ts';
import type { Assumptions } from './policy.ts';

/** Gaps between jobs are capped at this multiple of the median: longer ones are pauses or deployments. */
const OUTLIER_FACTOR = 20;
const MIN_SAMPLES = 5;

/** A worker's mean gap between jobs while others are waiting: the round trip to the queue. */
function betweenJobsMs(timeline: readonly TimelineAttempt[], precisionMs: number): number {
  const last = new Map<number, TimelineAttempt>();
  const gaps: number[] = [];
  for (const attempt of timeline) {
    const previous = last.get(attempt.worker);
    // A retry may have waited for its backoff.
    if (previous !== undefined && previous.end !== 'unknown' && attempt.retry === 0 && attempt.readyMs < previous.endMs)
      gaps.push(attempt.startMs - previous.endMs);
    last.set(attempt.worker, attempt);
  }
  if (gaps.length < MIN_SAMPLES || precisionMs > 1) return 2;
  const max = OUTLIER_FACTOR * Math.max(1, median(gaps));
  return sumBy(gaps, (gap) => Math.min(gap, max)) / gaps.length;
}

/**
 * Infers how long the queue hid the jobs of lost workers. A delay shorter than the longest job means that the queue
 * noticed a broken connection, and is ignored.
 */
function visibilityTimeoutMs({ jobs }: QueueLog, longestMs: number): number {
  const hidden = jobs.flatMap(({ attempts }) =>
    attempts.slice(1).flatMap((attempt, index) => {
      const previous = attempts[index]!;
      return previous.end === 'unknown' ? [attempt.startMs - previous.startMs] : [];
    }),
  );
  const hiddenMs = median(hidden);
  if (hiddenMs > longestMs) return hiddenMs;
  // An assumed timeout must outlast slow failures too, or the simulation would invent redeliveries.
  const failures = listAttempts(jobs).filter(
    (attempt) => (attempt.end === 'failed' || attempt.end === 'failedInOutage') && !hasExpiredLock(attempt),
  );
  const heldMs = Math.max(longestMs, maxOf(failures.map(({ workMs }) => workMs)));
  return Math.max(30_000, 2 * Math.ceil(heldMs / 1_000) * 1_000);
}

export type InferredQueue = {
  readonly settings: Parameters;
  readonly assumed: Assumptions;
  readonly givenUpCount: number;
  /** Where the waits between attempts stop growing, if the log shows that. */
  readonly maxDelayMs: number | undefined;
};

/** `nameWorkers` makes up these names, for as many workers as the jobs need. */
const UNNAMED_WORKER = /^worker(?: · \d+)?$/;

/** Infers the `work-queue` parameters that produced the log, as far as possible. */
export function inferQueue(log: QueueLog): InferredQueue {
  const timeline = buildAttemptTimeline(log);
  const betweenMs = betweenJobsMs(timeline, log.precisionMs);
  const durations = timeline.flatMap(({ end, workMs }) => (end === 'done' ? [workMs] : []));
  const longestMs = durations.reduce((a, b) => Math.max(a, b), 0);
  const meanMs = sum(durations) / Math.max(1, durations.length);
  // With rounded timestamps, waits below their resolution can't be detected.
  const backoff = inferBackoff(timeline, Math.max(betweenMs, log.precisionMs / 10, 1));
  const limit = inferAttemptLimit(log, timeline, backoff.factor);
  const settings = {
    workers: Math.max(1, log.workers.length),
    itemCount: log.jobs.length,
    ...backoff.settings,
    maxAttempts: limit.maxAttempts,
    processingMs: clamp(Math.round(meanMs), 1, MAX_JOB_MS),
    visibilityTimeoutMs: Math.min(43_200_000, visibilityTimeoutMs(log, longestMs)),
    linkMs: betweenMs < 1 || log.precisionMs > 1 ? 0 : clamp(Math.round(betweenMs * 5) / 10, 1, 10_000),
    storeLinkMs: 0,
  };
  return {
    settings,
    givenUpCount: limit.givenUpCount,
    maxDelayMs: backoff.capMs,
    assumed: {
      workers: log.workers.every((name) => UNNAMED_WORKER.test(name)),
      maxAttempts: limit.isAssumed,
      delayMs: backoff.isDelayAssumed,
      factor: backoff.isFactorAssumed,
    },
  };
}

export const inferSettings = (log: QueueLog): Parameters => inferQueue(log).settings;
