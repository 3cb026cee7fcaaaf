import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatShare } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { SILENCING_FAULTS, separates } from '#engine/failures/faults.ts';
import { HEADROOM, SECOND_MS, timeoutFor } from '#engine/failures/formulas.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { STORE_NO_ANSWER_REASON } from '../../model/protocol/worker.ts';
import type { Entry } from '../../model/types.ts';
import { WAITS } from './capacity.ts';
import { explainVisibility, formatSilence } from './explain.ts';
import { getFailedAttempts } from './failedAttempts.ts';
import {
  type Delivery,
  findMax,
  findSilences,
  getDeliveries,
  getFailureReason,
  getHoldMs,
  isWorkerGone,
} from './jobs.ts';
import { SLOWEST_JOB } from './slowestJob.ts';
import type {
  WorkQueueAttempt,
  WorkQueueDetection,
  WorkQueueEvidence,
  WorkQueueFailure,
  WorkQueueFault,
  WorkQueueFix,
} from './types.ts';
import { heartbeatFor, outlastSilence } from './visibility.ts';

/* The queue never hears that a job is done, and delivers it again. The job then takes effect twice, or late. */

/** SQS's default. A shorter visibility timeout leaves too little room for a hiccup. */
const MIN_VISIBILITY_MS = 30 * SECOND_MS;

/** A delivery during which a fault kept the worker and the queue apart. */
type SilencedDelivery = { readonly delivery: Delivery; readonly fault: WorkQueueFault };

/** The first fault that hit one of the deliveries. The evidence lists the harm's triggers first. */
function findSilencedDelivery(deliveries: readonly Delivery[], run: WorkQueueEvidence): SilencedDelivery | undefined {
  const candidates = deliveries.map((delivery) => ({ delivery, faults: findSilences(run, delivery) }));
  for (const fault of run.faults) {
    const hit = candidates.find(({ faults }) => faults.includes(fault));
    if (hit !== undefined) return { delivery: hit.delivery, fault };
  }
  return undefined;
}

/* A job is done twice. */

/** Why a job's result reached the album a second time. */
type Repeat =
  | { readonly kind: 'lateDelete'; readonly jobId: number; readonly fault: WorkQueueFault }
  | { readonly kind: 'unansweredWrite'; readonly attempt: WorkQueueAttempt; readonly fault: WorkQueueFault | undefined }
  | { readonly kind: 'lostMessage'; readonly jobId: number; readonly fault?: undefined }
  | { readonly kind: 'networkCopy'; readonly copy: Entry<'messageDuplicated'>; readonly fault?: undefined };

function getRepeatedJobIds(run: WorkQueueEvidence): ReadonlySet<number> {
  const repeats = [...run.all('effectApplied', ({ data }) => data.times > 1), ...run.all('duplicateRecognised')];
  return new Set(repeats.map(({ data }) => data.itemId));
}

const getExpiredDeliveries = (jobIds: ReadonlySet<number>, run: WorkQueueEvidence): readonly Delivery[] =>
  getDeliveries(run).filter(({ jobId, outcome }) => jobIds.has(jobId) && outcome === 'expired');

/** A worker that was only frozen or cut off finishes its job afterwards, so the queue could have waited for it. */
function findLongerTimeoutFix(run: WorkQueueEvidence): WorkQueueFix | false {
  const silences = getExpiredDeliveries(getRepeatedJobIds(run), run)
    .flatMap((delivery) => findSilences(run, delivery))
    .filter(({ command, hasEnded }) => hasEnded && command.do !== 'crash');
  const longest = findMax(silences, ({ durationMs }) => durationMs);
  return longest !== undefined && outlastSilence(run, run.getParametersAt(longest.fromMs), longest.durationMs);
}

function findUnansweredWrite(jobIds: ReadonlySet<number>, run: WorkQueueEvidence): Repeat | undefined {
  const attempt = getFailedAttempts(run).find(
    (failed) => jobIds.has(failed.jobId) && getFailureReason(failed) === STORE_NO_ANSWER_REASON,
  );
  if (attempt === undefined) return undefined;
  const { address, fromMs, toMs } = attempt;
  const faults = run.findFaults(SILENCING_FAULTS, { fromMs, toMs });
  return { kind: 'unansweredWrite', attempt, fault: faults.find((fault) => separates(fault, address, RESULT_STORE)) };
}

function findDelayedDelete([delivery]: readonly Delivery[], run: WorkQueueEvidence): Repeat | undefined {
  if (delivery === undefined) return undefined;
  const { jobId, fromMs, toMs } = delivery;
  const fault = run.findFault(['delay', 'slowLink'], { fromMs, toMs });
  return fault && { kind: 'lateDelete', jobId, fault };
}

/** The reasons that the trace ties to a repeated job come before those that only coincide with one. */
function findRepeat(run: WorkQueueEvidence): Repeat | undefined {
  const jobIds = getRepeatedJobIds(run);
  const expired = getExpiredDeliveries(jobIds, run);

  const silenced = findSilencedDelivery(expired, run);
  if (silenced !== undefined) return { kind: 'lateDelete', jobId: silenced.delivery.jobId, fault: silenced.fault };
  const unansweredWrite = findUnansweredWrite(jobIds, run);
  if (unansweredWrite !== undefined) return unansweredWrite;
  const lost = expired.find(({ hasLostMessage }) => hasLostMessage);
  if (lost !== undefined) return { kind: 'lostMessage', jobId: lost.jobId };
  const delayedDelete = findDelayedDelete(expired, run);
  if (delayedDelete !== undefined) return delayedDelete;
  const copy = run.first('messageDuplicated', ({ data }) => data.to === RESULT_STORE);
  return copy && { kind: 'networkCopy', copy };
}

export const redelivery: WorkQueueFailure = {
  id: 'redelivery',
  harms: ['duplicates', 'recognised'],
  isGeneral: true,
  detect(run) {
    const repeat = findRepeat(run);
    if (repeat === undefined) return undefined;
    const { fault } = repeat;
    const isHarmless = run.metric('duplicates') === 0;

    const cause = describeRepeat(repeat, run);
    const explanation = explainRepeat(repeat);
    if (isHarmless)
      return { cause, explanation, fault, advice: 'The results are idempotent, so only the work was repeated.' };
    return {
      cause: `${cause} The results are not idempotent.`,
      explanation,
      fault,
      fixes: [{ id: 'idempotent', changes: { idempotent: true } }, findLongerTimeoutFix(run)],
    };
  },
};

function explainRepeat({ kind, fault }: Repeat): string {
  if (kind === 'networkCopy')
    return 'A network can deliver the same message twice. That happened to a job’s result, so the album got it twice.';
  if (kind === 'unansweredWrite')
    return 'A worker sent a result to the album, but heard nothing back in time. It couldn’t know that the result gets saved anyway, so the job was tried again, and done twice.';
  return `The queue delivers a job again unless it hears in time that the job is done. ${formatSilence(fault)}, so no such news came in time, and the job was done twice.`;
}

function describeRepeat(repeat: Repeat, run: WorkQueueEvidence): string {
  switch (repeat.kind) {
    case 'lateDelete':
      return `After ${repeat.fault.text}, ${describeExpiry(repeat.jobId)}`;
    case 'unansweredWrite': {
      const { address, jobId } = repeat.attempt;
      const text = `${run.name(address)} got no answer from the album in time. The result of job ${jobId} was stored, but the worker counted the attempt as failed.`;
      return repeat.fault ? `After ${repeat.fault.text}, ${text}` : capitalize(text);
    }
    case 'lostMessage':
      return `A message got lost. So ${describeExpiry(repeat.jobId)}`;
    case 'networkCopy':
      return `The network delivered a result to the album twice, first ${timeLink(repeat.copy)}.`;
  }
}

const describeExpiry = (jobId: number): string =>
  `the queue didn’t hear in time that job ${jobId} was done, and delivered it again.`;

/* A job waits for its visibility timeout. */

/** A job that only its visibility timeout brings back. */
type StrandedJob = {
  readonly delivery: Delivery;
  /** Undefined if a lost message stranded it. */
  readonly fault: WorkQueueFault | undefined;
  readonly parameters: Params;
  readonly hasWorkerCrashed: boolean;
  /** The longest that a healthy worker holds the jobs of one fetch. */
  readonly batchMs: number;
  /** A much shorter visibility timeout that still outlasts a batch, if there is one. */
  readonly shorterTimeoutMs: number | undefined;
};

function isStranded(delivery: Delivery, run: WorkQueueEvidence): boolean {
  if (delivery.outcome === 'settled') return false;
  if (delivery.outcome === 'expired') return true;
  // The run ended before the timeout, so the job may just be in work.
  return delivery.hasLostMessage || isWorkerGone(run, delivery);
}

function findStrandedJob(run: WorkQueueEvidence): StrandedJob | undefined {
  const stranded = getDeliveries(run).filter((delivery) => isStranded(delivery, run));
  const silenced = findSilencedDelivery(stranded, run);
  const delivery = silenced?.delivery ?? stranded.find(({ hasLostMessage }) => hasLostMessage);
  if (delivery === undefined) return undefined;

  const fault = silenced?.fault;
  const hasWorkerCrashed = fault?.command.do === 'crash' && fault.addresses.includes(delivery.worker);
  const parameters = run.getParametersAt(delivery.fromMs);
  const batchMs = parameters.fetchCount * getHoldMs(run);
  const sufficientMs = Math.max(MIN_VISIBILITY_MS, timeoutFor(batchMs));
  const shorterTimeoutMs = parameters.visibilityTimeoutMs > HEADROOM * sufficientMs ? sufficientMs : undefined;
  return { delivery, fault, parameters, hasWorkerCrashed, batchMs, shorterTimeoutMs };
}

export const slowRedelivery: WorkQueueFailure = {
  id: 'slow-redelivery',
  harms: [...WAITS, 'wastedWorkMs', 'retries'],
  isGeneral: true,
  detect(run, harmId) {
    const job = findStrandedJob(run);
    if (job === undefined) return undefined;
    const isByLossyNetwork = job.fault === undefined && getLossRate(job, run) > 0;
    const isAboutWaits = WAITS.some((id) => id === harmId);
    // On a lossy network, most jobs wait because the workers do, and not for their own redelivery.
    if (isByLossyNetwork && isAboutWaits) return reportLossyNetwork(job, run);
    return reportStrandedJob(job, run);
  },
};

/** The losses may have begun during the delivery. */
const getLossRate = ({ parameters, delivery }: StrandedJob, run: WorkQueueEvidence): number =>
  parameters.messageLossProbability || run.getParametersAt(delivery.toMs).messageLossProbability;

function reportLossyNetwork(job: StrandedJob, run: WorkQueueEvidence): WorkQueueDetection {
  const { visibilityTimeoutMs } = job.parameters;
  return {
    cause: `${formatShare(getLossRate(job, run))} of the messages get lost. After each loss, a worker waits for its timeout, or a job for the visibility timeout of ${formatExactMs(visibilityTimeoutMs)}. So the workers finish fewer jobs.`,
    explanation:
      'The network lost some messages, and the only way to notice that is to wait in vain for an answer. Workers and jobs lost time in such waits, so jobs were held up.',
    fixes: [findShorterTimeoutFix(job)],
    advice: `Repair the network. Until then, waiting and trying again is the only way to make up for a lost message.${describeShorterTimeout(job)}`,
  };
}

function reportStrandedJob(job: StrandedJob, run: WorkQueueEvidence): WorkQueueDetection {
  const { delivery, fault, parameters, hasWorkerCrashed, batchMs } = job;
  const { visibilityTimeoutMs, longPollMs } = parameters;
  // A worker that is still running may also have to wait out a long poll whose answer got lost.
  const lostPollMs = hasWorkerCrashed ? 0 : longPollMs;
  const restart = hasWorkerCrashed && !fault?.hasEnded ? ' Restart or replace the worker.' : '';
  return {
    cause: `After ${fault?.text ?? 'a lost message'}, the queue heard no more about job ${delivery.jobId} from ${run.name(delivery.worker)}. It delivers such a job again only when the visibility timeout of ${formatExactMs(visibilityTimeoutMs)} ends.`,
    explanation: `${explainVisibility(parameters)} ${formatSilence(fault)}, so a job had to sit out that time before it could get another try.`,
    fault,
    fixes: [findShorterTimeoutFix(job)],
    advice: `Some wait is unavoidable: the queue can’t tell a silent worker from a busy one, so a shorter wait gets more jobs done twice.${describeShorterTimeout(job)}${restart}`,
    expectedDelayMs: visibilityTimeoutMs + HEADROOM * batchMs + lostPollMs,
  };
}

function findShorterTimeoutFix({ shorterTimeoutMs }: StrandedJob): WorkQueueFix | undefined {
  if (shorterTimeoutMs === undefined) return undefined;
  const changes = { visibilityTimeoutMs: shorterTimeoutMs, heartbeatMs: heartbeatFor(shorterTimeoutMs) };
  return { id: 'shorter-visibility', changes, measuredBy: SLOWEST_JOB };
}

function describeShorterTimeout({ shorterTimeoutMs }: StrandedJob): string {
  if (shorterTimeoutMs === undefined) return '';
  return ` A timeout of ${formatMs(shorterTimeoutMs)} with a heartbeat would bring the job back sooner.`;
}
