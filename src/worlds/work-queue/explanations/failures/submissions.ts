import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatShare } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { SILENCING_FAULTS, separates } from '#engine/failures/faults.ts';
import { HEADROOM, MINUTE_MS, roundUp, timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { addWorkers, findOverload } from './capacity.ts';
import { formatOutageLength } from './failedAttempts.ts';
import { getQueueTripMs } from './jobs.ts';
import { attemptsFor } from './retryFixes.ts';
import type { WorkQueueEvidence, WorkQueueFailure, WorkQueueFix } from './types.ts';

/* Trouble between the producers and the queue. */

/** A producer should hold a job in memory for no more than this many attempts, this far apart. */
const MAX_SUBMIT = { attempts: 20, timeoutMs: MINUTE_MS };

/** The queue must remember a job for as long as a producer may send it again. */
const deduplicationFor = ({ deduplicationMs, submitAttempts, submitTimeoutMs }: Params): number =>
  Math.max(deduplicationMs, timeoutFor(submitAttempts * submitTimeoutMs));

/** The submissions that were given up although the queue never refused them. */
function findUnanswered(run: WorkQueueEvidence) {
  const refusedIds = new Set(run.all('itemRefused').map(({ data }) => data.itemId));
  return run.all('submissionFailed', ({ data }) => !refusedIds.has(data.itemId));
}

const formatPatience = ({ submitAttempts, submitTimeoutMs }: Params): string =>
  `A producer gives up after ${formatCounted(submitAttempts, 'attempt')} with a timeout of ${formatExactMs(submitTimeoutMs)}.`;

const waitLonger = (parameters: Params): WorkQueueFix | false =>
  parameters.submitTimeoutMs <= getQueueTripMs(parameters) && {
    id: 'longer-submit-timeout',
    changes: { submitTimeoutMs: timeoutFor(getQueueTripMs(parameters)) },
  };

const formatEarlyTimeout = (parameters: Params): string =>
  `The queue’s answer takes up to ${formatMs(getQueueTripMs(parameters))}, but the submit timeout is ${formatExactMs(parameters.submitTimeoutMs)}.`;

const CONFIRMATION = 'A producer sends a job to the queue, and waits only so long for a confirmation.';

export const queueFull: WorkQueueFailure = {
  id: 'queue-full',
  harms: ['submissionsFailed'],
  detect(run) {
    const refusal = run.first('itemRefused');
    const failedCount = run.all('submissionFailed').length - findUnanswered(run).length;
    if (refusal === undefined || failedCount === 0) return undefined;
    const queueCapacity = run.setting('queueCapacity', refusal.id);
    const overload = findOverload(run);
    return {
      cause: `The queue holds at most ${formatCounted(queueCapacity, 'job')}, and refused ${formatCounted(run.all('itemRefused').length, 'submission')}.${overload ? ` ${overload.sentence}` : ''}`,
      explanation: `The queue holds at most ${formatCounted(queueCapacity, 'job')}, and refuses new ones while it’s full. A producer tries only so often, so it gave up on jobs that found no room.`,
      fixes: [
        overload && addWorkers(run, overload.load),
        // Under lasting overload, a larger queue only fills later.
        !overload?.isLasting && {
          id: 'larger-queue',
          changes: { queueCapacity: HEADROOM * (queueCapacity + failedCount) },
          trades: ['open'],
        },
      ],
    };
  },
};

export const submitTimeoutTooShort: WorkQueueFailure = {
  id: 'submit-timeout-too-short',
  harms: ['submissionsFailed'],
  detect(run) {
    const [failure] = findUnanswered(run);
    const parameters = failure && run.getParametersAt(getEntryMs(failure));
    if (!parameters || parameters.submitAttempts * parameters.submitTimeoutMs > getQueueTripMs(parameters))
      return undefined;
    return {
      cause: `${formatEarlyTimeout(parameters)} A producer gives up after ${formatCounted(parameters.submitAttempts, 'attempt')}, although the queue may have the job.`,
      explanation: `${CONFIRMATION} The answer takes longer than that, so the producer gave up, although the queue may have the job.`,
      fixes: [waitLonger(parameters)],
    };
  },
};

function retrySubmissions(parameters: Params, attempts: number, submitTimeoutMs: number): WorkQueueFix {
  const changes = { submitAttempts: Math.max(parameters.submitAttempts, attempts), submitTimeoutMs };
  const deduplicationMs = deduplicationFor({ ...parameters, ...changes });
  return { id: 'producer-retries', changes: { ...changes, deduplicationMs }, trades: ['open'] };
}

export const queueUnreachable: WorkQueueFailure = {
  id: 'queue-unreachable',
  harms: ['submissionsFailed'],
  detect(run) {
    const failures = findUnanswered(run);
    if (failures.length === 0) return undefined;
    const parameters = run.getParametersAt(getEntryMs(failures[0]!));
    const { submitAttempts, submitTimeoutMs, messageLossProbability } = parameters;
    const fault = run.findFaults(SILENCING_FAULTS).find((candidate) =>
      failures.some((failure) => {
        const sinceMs = getEntryMs(failure) - candidate.fromMs;
        const isDuring = sinceMs >= 0 && sinceMs <= candidate.durationMs + submitAttempts * submitTimeoutMs;
        return isDuring && separates(candidate, failure.address, BROKER);
      }),
    );
    if (fault === undefined) {
      if (messageLossProbability === 0) return undefined;
      return {
        cause: `${formatShare(messageLossProbability)} of the messages get lost. ${formatPatience(parameters)}`,
        explanation: `${CONFIRMATION} The network lost messages, so no confirmation came, and the producer gave up.`,
        fixes: [retrySubmissions(parameters, attemptsFor(2 * messageLossProbability), submitTimeoutMs)],
      };
    }
    const neededMs = HEADROOM * fault.durationMs;
    const timeoutMs = Math.max(submitTimeoutMs, roundUp(neededMs / MAX_SUBMIT.attempts));
    const canBridge = fault.hasEnded && timeoutMs <= Math.max(submitTimeoutMs, MAX_SUBMIT.timeoutMs);
    return {
      cause: `${capitalize(fault.text)} ${formatOutageLength(fault)}, and a producer got no answer from the queue. ${formatPatience(parameters)}`,
      explanation: `${CONFIRMATION} The queue was unreachable, so no confirmation came, and the producer gave up.`,
      fault,
      fixes: [canBridge && retrySubmissions(parameters, Math.ceil(neededMs / timeoutMs), timeoutMs)],
      advice: 'Save each job in a database first, and send it from there once the queue is back (“outbox”).',
    };
  },
};

export const duplicateSubmission: WorkQueueFailure = {
  id: 'duplicate-submission',
  harms: ['duplicates', 'recognised'],
  detect(run) {
    const enqueued = run.all('itemEnqueued', ({ data }) => !data.redriven);
    const firstIds = new Map(enqueued.toReversed().map(({ id, data }) => [data.itemId, id]));
    const copies = enqueued.filter(({ id, data }) => firstIds.get(data.itemId) !== id);
    const repeats = run.metric('duplicates') + run.metric('recognised');
    // Idempotency cures every duplicate, so its replay can't tell whether these copies are the main cause.
    if (copies.length === 0 || 2 * copies.length < repeats) return undefined;
    const parameters = run.getParametersAt(getEntryMs(copies[0]!));
    const { deduplicationMs } = parameters;
    const longerTimeout = waitLonger(parameters);
    const isEcho = run.first('messageDuplicated', ({ address }) => address.startsWith('producer')) && !longerTimeout;
    const sender = isEcho ? 'The network delivered' : 'The producer got no answer in time, and sent';
    const window =
      deduplicationMs === 0
        ? 'The queue doesn’t deduplicate'
        : `The queue deduplicates for only ${formatExactMs(deduplicationMs)}`;
    return {
      cause: `${longerTimeout ? `${formatEarlyTimeout(parameters)} ` : ''}${sender} the submission of job ${copies[0]!.data.itemId} again. ${window}, and accepted the copy.`,
      explanation: `${isEcho ? 'The network delivered a job to the queue twice' : 'A producer heard nothing back in time, so it sent a job to the queue again'}. The queue took the copy for a new job, so it was done twice.`,
      fixes: [
        { id: 'idempotent', changes: { idempotent: true } },
        { id: 'deduplicate', changes: { deduplicationMs: deduplicationFor(parameters) } },
        longerTimeout,
      ],
    };
  },
};
