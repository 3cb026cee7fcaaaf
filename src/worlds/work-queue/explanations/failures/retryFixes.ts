import { clamp } from '#common/utils/math.ts';
import { DAY_MS, HEADROOM, MINUTE_MS, roundDown, SECOND_MS } from '#engine/failures/formulas.ts';
import type { Params } from '../../model/parameters.ts';
import { waitsBetweenAttempts } from '../../model/protocol/waits.ts';
import type { WorkQueueFix } from './types.ts';

/* The values of the fixes that change how jobs are retried. */

/** The first waits stay in seconds, so that a short hiccup delays no job for long. */
const MAX_BASE_MS = 5 * SECOND_MS;
const MAX_CAP_MS = 10 * MINUTE_MS;
/** An outage that needs more attempts than this calls for a dead-letter queue and a redrive. */
const MAX_OUTAGE_ATTEMPTS = 100;
const MAX_TRANSIENT_ATTEMPTS = 20;
/** This share of the jobs may fail all their attempts by chance. */
const TOLERATED_SHARE = 0.001;
export const MIN_DELIVERIES = 3;
/** Enough for a few failures, crashes and deploys in the life of one job. */
export const USUAL_DELIVERIES = 5;
/** The longest retention period of SQS. */
export const MAX_RETENTION_MS = 14 * DAY_MS;

/** Raises the limits that are on, and lower. */
export const raiseLimits = ({ maxAttempts, maxReceiveCount }: Params, attempts: number) => ({
  ...(maxAttempts > 0 && maxAttempts < attempts && { maxAttempts: attempts }),
  ...(maxReceiveCount > 0 && maxReceiveCount < attempts && { maxReceiveCount: attempts }),
});

/** Enough attempts for this rate of transient failures. */
export function attemptsFor(rate: number): number {
  let attempts = 1;
  for (let share = rate; share > TOLERATED_SHARE && attempts < MAX_TRANSIENT_ATTEMPTS; share *= rate) attempts++;
  return attempts;
}

/** How many attempts make the waits add up to twice the outage. Undefined if that takes too many. */
export function attemptsToOutlast(parameters: Params, outageMs: number): number | undefined {
  const { waitsMs } = waitsBetweenAttempts({ ...parameters, maxAttempts: MAX_OUTAGE_ATTEMPTS, maxReceiveCount: 0 });
  let totalMs = 0;
  for (const [index, waitMs] of waitsMs.entries()) {
    totalMs += waitMs;
    if (totalMs >= HEADROOM * outageMs) return index + 2;
  }
  return undefined;
}

/** Exponential backoff that outlasts an outage. Equal jitter keeps at least half of each wait. */
export function backOff(parameters: Params, outageMs: number): WorkQueueFix | undefined {
  const { retryStrategy, backoffBaseMs, backoffCapMs, backoffFactor, jitter } = parameters;
  const ownBaseMs =
    retryStrategy === 'exponential' ? backoffBaseMs : Math.min(backoffBaseMs, MAX_BASE_MS, roundDown(outageMs / 2));
  const baseMs = Math.max(ownBaseMs, Math.min(MAX_BASE_MS, roundDown(outageMs / 10)));
  const waits = {
    retryStrategy: 'exponential',
    backoffBaseMs: baseMs,
    backoffFactor: Math.max(2, backoffFactor),
    backoffCapMs: Math.max(backoffCapMs, clamp(roundDown(outageMs), baseMs, MAX_CAP_MS)),
    jitter: jitter === 'none' ? 'equal' : jitter,
  } as const;
  const attempts = attemptsToOutlast({ ...parameters, ...waits }, outageMs);
  if (attempts === undefined) return undefined;
  return { id: 'backoff', changes: { ...waits, ...raiseLimits(parameters, attempts) } };
}

/** Otherwise a new dead-letter queue takes over the queue's retention period, and its jobs are as old as they were. */
export const keepDeadLetters = ({ retentionMs, deadLetterRetentionMs }: Params) =>
  retentionMs > 0 && deadLetterRetentionMs === 0 && { deadLetterRetentionMs: MAX_RETENTION_MS };

/** Keeps the jobs that a worker gives up. */
export const keepGivenUp = (parameters: Params): WorkQueueFix | false =>
  parameters.maxReceiveCount === 0 &&
  parameters.maxAttempts > 0 && {
    id: 'dead-letter-queue',
    changes: { maxReceiveCount: Math.max(MIN_DELIVERIES, parameters.maxAttempts), ...keepDeadLetters(parameters) },
    trades: ['deadLettered'],
  };
