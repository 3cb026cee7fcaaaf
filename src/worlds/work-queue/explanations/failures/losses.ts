import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatJobs } from '#engine/narration/wording.ts';
import { addWorkers, findOverload } from './capacity.ts';
import { crashesWorkers } from './crashLoops.ts';
import { getFailedAttempts, getPoisonIds, getTransientRate } from './failedAttempts.ts';
import { getDeliveries, getHoldMs, isVictim } from './jobs.ts';
import { REPLICATE_JOBS } from './procedures.ts';
import { attemptsFor, keepDeadLetters, MAX_RETENTION_MS, raiseLimits, USUAL_DELIVERIES } from './retryFixes.ts';
import { findInterruptions, waitForJobs } from './stops.ts';
import type { WorkQueueFailure } from './types.ts';
import { heartbeatFor, MAX_VISIBILITY_MS } from './visibility.ts';

/* A job leaves the queue although nobody has done it. */

export const deadLetterExpiry: WorkQueueFailure = {
  id: 'dead-letter-expiry',
  harms: ['lost'],
  detect(run) {
    const expired = run.all('letterExpired', ({ data }) => isVictim(run, 'lost', data.itemId));
    if (expired.length === 0) return undefined;
    const { deadLetterRetentionMs, retentionMs, fifoGroups } = run.getParametersAt(getEntryMs(expired[0]!));
    const age = fifoGroups === 0 ? ' That time counts from the submission, not from the arrival there.' : '';
    return {
      cause: `The dead-letter queue threw ${formatJobs(expired.map(({ data }) => data.itemId))} away after its retention period of ${formatMs(deadLetterRetentionMs || retentionMs)}.${age}`,
      explanation:
        'A job that runs out of tries is set aside in the dead-letter queue, which keeps it only for a limited time. Nobody took it out in time, so it was deleted.',
      fixes: [{ id: 'longer-retention', changes: { deadLetterRetentionMs: MAX_RETENTION_MS } }],
    };
  },
};

export const retentionExpiry: WorkQueueFailure = {
  id: 'retention-expiry',
  harms: ['lost'],
  detect(run) {
    // A longer retention would only keep a poison message failing for longer.
    const expired = run.all(
      'itemExpired',
      ({ data }) => isVictim(run, 'lost', data.itemId) && !getPoisonIds(run).has(data.itemId),
    );
    if (expired.length === 0) return undefined;
    const enqueued = run.first('itemEnqueued', ({ data }) => data.messageId === expired[0]!.data.messageId);
    const retentionMs = run.setting('retentionMs', enqueued?.id);
    const overload = findOverload(run);
    const hasNoWorkers = run.getParametersAt(getEntryMs(expired[0]!)).workers === 0;
    const reason = hasNoWorkers ? ' No worker was running.' : overload ? ` ${overload.sentence}` : '';
    return {
      cause: `${capitalize(formatJobs(expired.map(({ data }) => data.itemId)))} stayed in the queue for longer than its retention period of ${formatExactMs(retentionMs)}.${reason}`,
      explanation:
        'The queue keeps a job only for a limited time. Some jobs were still unfinished when that time was up, so the queue deleted them.',
      fixes: [
        { id: 'longer-retention', changes: { retentionMs: MAX_RETENTION_MS }, trades: ['open'] },
        overload && addWorkers(run, overload.load),
      ],
    };
  },
};

export const ackBeforeWork: WorkQueueFailure = {
  id: 'ack-before-work',
  harms: ['lost'],
  detect(run) {
    const deleted = run.first(
      'itemDeleted',
      ({ data }) => data.why === 'beforeWork' && isVictim(run, 'lost', data.itemId),
    );
    if (deleted === undefined) return undefined;
    const { itemId } = deleted.data;
    const parameters = run.getParametersAt(getEntryMs(deleted));
    const { fetchCount, visibilityTimeoutMs, maxReceiveCount } = parameters;
    const end = run.attempts.findLast(({ jobId }) => jobId === itemId)?.end;
    const event = end
      ? `The attempt at job ${itemId} ${end.kind === 'workFailed' ? 'failed' : 'was cut short'}`
      : `The worker never got to start job ${itemId}`;
    const neededMs = Math.max(visibilityTimeoutMs, timeoutFor(fetchCount * getHoldMs(run)));
    const attempts = Math.max(USUAL_DELIVERIES, attemptsFor(getTransientRate(run)));
    const changes = {
      retryStrategy: 'exponential',
      idempotent: true,
      batchFailure: 'perJob',
      ...raiseLimits(parameters, attempts),
      maxReceiveCount: Math.max(maxReceiveCount, attempts),
      ...keepDeadLetters(parameters),
      ...(neededMs <= MAX_VISIBILITY_MS
        ? { visibilityTimeoutMs: visibilityTimeoutMs > fetchCount * getHoldMs(run) ? visibilityTimeoutMs : neededMs }
        : { heartbeatMs: heartbeatFor(visibilityTimeoutMs), fetchCount: 1 }),
    } as const;
    const stop = findInterruptions(run).find(
      ({ attempt, isIgnored }) => !isIgnored && isVictim(run, 'lost', attempt.jobId),
    );
    return {
      cause: `The workers delete a job before they start on it (at-most-once). ${event}, and nothing brought it back.`,
      explanation: `A worker deletes a job from the queue before it starts the work. So when ${end?.kind === 'workFailed' ? 'the work failed' : 'a worker didn’t get to finish'}, no copy of the job was left to try again.`,
      fixes: [
        { id: 'ack-after-work', changes, trades: ['deadLettered', 'open'] },
        stop && waitForJobs(run, stop.parameters),
      ],
    };
  },
};

export const tooFewDeliveries: WorkQueueFailure = {
  id: 'too-few-deliveries',
  harms: ['deadLettered'],
  detect(run) {
    const failedIds = new Set(getFailedAttempts(run).map(({ jobId }) => jobId));
    const isHealthy = (jobId: number) => !failedIds.has(jobId) && !crashesWorkers(run, jobId);
    const letter = run.first(
      'itemDeadLettered',
      ({ data }) => isHealthy(data.itemId) && data.receives < USUAL_DELIVERIES,
    );
    if (letter === undefined) return undefined;
    const { itemId, receives } = letter.data;
    const delivery = getDeliveries(run).findLast(({ jobId }) => jobId === itemId)!;

    const event = delivery.outcome === 'expired' ? 'its visibility timeout ran out' : 'its worker released it';
    return {
      cause: `No attempt at job ${itemId} failed, but ${event}. That counts as a delivery too, and the limit is ${formatCounted(receives, 'delivery', 'deliveries')}.`,
      explanation: `The queue counts a try whenever it delivers a job, even if the job only comes back unfinished. A job gets just ${formatCounted(receives, 'try', 'tries')}, so one was set aside although it had never failed.`,
      fixes: [
        { id: 'more-attempts', changes: { maxReceiveCount: USUAL_DELIVERIES, idempotent: true }, trades: ['open'] },
      ],
    };
  },
};

export const queueDataLost: WorkQueueFailure = {
  id: 'queue-data-lost',
  harms: ['lost'],
  detect(run) {
    const fault =
      run.findFault('wipeDisk', { target: 'broker' }) ?? run.findFault('wipeDisk', { target: 'dead-letter-queue' });
    return (
      fault && {
        cause: `${capitalize(fault.text)} held the only copy of its jobs.`,
        explanation:
          'Each waiting job is stored on a single disk, with no copy anywhere else. When that disk was wiped, its jobs were gone for good.',
        fault,
        advice: REPLICATE_JOBS,
      }
    );
  },
};
