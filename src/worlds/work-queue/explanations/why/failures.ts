import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { withArticle } from '#common/utils/text.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { formatPercent, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import { afterFaults, describeFaults } from '../../../common/explanations/jobImpediments.ts';
import { DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
import { TRANSIENT_REASON, VISIBILITY_TIMEOUT_REASON } from '../../../common/model/workItem.ts';
import { REPEATED_REASON } from '../../model/protocol/asRecorded.ts';
import { formatReason } from '../../model/protocol/formatReason.ts';
import {
  NO_ANSWER_REASON,
  POISON_REASON,
  REFUSED_REASON,
  STORE_NO_ANSWER_REASON,
  TIMED_OUT_REASON,
} from '../../model/protocol/worker.ts';
import type { WorkQueue } from '../../model/types.ts';
import { findDeadLetterExit } from '../deadLetters.ts';
import { getItemId, isAboutItem } from '../runQueries.ts';
import { findDelivery, traceDelivery } from './deliveries.ts';
import { explainHandBack } from './handBacks.ts';
import { explainOutage, findDeliveriesImpediments, findStoreImpediments, findWorkImpediments } from './impediments.ts';
import { explainExpiryCause } from './leases.ts';
import { describeRateLimit } from './limits.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

type Failure = Entry<'workFailed'>;

export const describeFailedAttempt = (reason: string): string =>
  `An attempt ${reason === REPEATED_REASON ? 'was handed back' : 'failed'}: ${formatReason(reason)}.`;

export function explainFailure(failure: Failure, run: WorkQueueHistory): Reason<WorkQueue> {
  return {
    kind: 'trouble',
    question: `Why did ${run.name(failure.address)} ${failure.data.reason === REPEATED_REASON ? 'hand back' : 'fail'} job ${getItemId(failure)}?`,
    sentences: explainFailureCause(failure, run),
  };
}

/** Explains a failed attempt: what was behind it, and the reason that the worker recorded, if that adds anything. */
export function explainFailureCause(failure: Failure, run: WorkQueueHistory): Sentences {
  const { itemId, reason } = failure.data;
  if (reason === POISON_REASON) {
    const state = run.setting('poisonMended') ? 'was a poison message' : 'is a poison message, so every attempt fails';
    return [cite(`Job ${itemId} ${state}.`, failure)];
  }
  const root = explainFailureRoot(failure, run);
  if (root !== undefined && [REFUSED_REASON, TRANSIENT_REASON].includes(reason)) return [root];
  const text =
    reason === TIMED_OUT_REASON
      ? `The attempt ran into the job timeout of ${formatExactMs(run.setting('jobTimeoutMs', findStartId(failure, run)))}.`
      : describeFailedAttempt(reason);
  return [root, cite(text, failure)];
}

const findStartId = (failure: Failure, run: WorkQueueHistory): number =>
  run.last('workStarted', ({ address, id }) => address === failure.address && id < failure.id)?.id ?? failure.id;

/** The fault or setting behind a failed attempt. */
export function explainFailureRoot(failure: Failure, run: WorkQueueHistory): ExplanationSentence | undefined {
  const { address: worker, id, data } = failure;
  const startId = findStartId(failure, run);
  switch (data.reason) {
    case REFUSED_REASON:
      return explainRefusal(failure, run);
    case NO_ANSWER_REASON:
      return describeFaults(findStoreImpediments(worker, DEPENDENCY, run, startId, id), run);
    case STORE_NO_ANSWER_REASON:
      return describeFaults(findStoreImpediments(worker, RESULT_STORE, run, startId, id), run);
    case TIMED_OUT_REASON:
      return describeFaults(findWorkImpediments(worker, run, startId, id), run);
    case TRANSIENT_REASON: {
      const probability = run.setting('failureProbability', startId);
      if (probability === 0) return undefined;
      const change = run.isPlayground ? run.findChange('failureProbability', startId) : undefined;
      const chance = `${withArticle(formatPercent(Number(change?.data.value ?? probability)))} chance of failing`;
      return change
        ? cite(`From {${change.atMicros}}, each attempt had ${chance}.`, change, failure)
        : cite(`Each attempt had ${chance}.`, failure);
    }
    default:
      return undefined;
  }
}

/** The photo store refuses a call during an outage, over its rate limit, or when it is full. An outage also aborts the calls in progress. */
function explainRefusal(failure: Failure, run: WorkQueueHistory): ExplanationSentence | undefined {
  const refusal = run.last('callRefused', ({ id, data }) => data.from === failure.address && id < failure.id);
  const call = run.last('callArrived', ({ id, data }) => data.from === failure.address && id < failure.id);
  if (call === undefined) return undefined;
  const outage = explainOutage(call.data.serves ? (refusal ?? failure) : call, run);
  if (outage !== undefined || call.data.serves) return outage;
  if (call.data.isOverRate) return cite(describeRateLimit(run.setting('dependencyRatePerSecond', call.id)), call);
  const limit = formatCounted(run.setting('dependencyConcurrency', call.id), 'call');
  return cite(`The photo store serves only ${limit} at a time, and refuses the rest.`, call);
}

export function explainDeadLetter(entry: Entry<'itemDeadLettered'>, run: WorkQueueHistory): Reason<WorkQueue> {
  const { itemId, messageId, reason, receives } = entry.data;
  const failure = run.last(
    'workFailed',
    ({ id, data }) => data.itemId === itemId && data.reason === reason && id < entry.id,
  );
  const expired = run.last('visibilityExpired', ({ id, data }) => data.messageId === messageId && id < entry.id);
  const delivery = findDelivery(messageId, run, entry.id);
  const trace = delivery && traceDelivery(delivery, run);
  const explainLastDelivery = (): Sentences => {
    if (reason === VISIBILITY_TIMEOUT_REASON && expired !== undefined) return explainExpiryCause(expired, run);
    if (trace?.handedBack !== undefined) return explainHandBack(trace.handedBack, itemId, run);
    return failure === undefined
      ? [cite(`The reason: ${formatReason(reason)}.`, entry)]
      : explainFailureCause(failure, run);
  };
  const limit = formatCounted(run.setting('maxReceiveCount', entry.id), 'delivery', 'deliveries');
  const refusals = run.all(
    'workFailed',
    ({ id, data }) =>
      id < entry.id && data.itemId === itemId && data.reason === REFUSED_REASON && data.decision === 'release',
  );
  const subject = receives > 1 && refusals.length >= receives ? 'Each refusal used up a delivery, so job' : 'Job';
  const decision =
    failure?.data.decision === 'giveUp'
      ? decidedBy(
          cite(
            `${run.capitalisedName(failure.address)} gave up on job ${itemId} after attempt ${failure.data.attempt}.`,
            failure,
            entry,
          ),
          ['retryStrategy'],
        )
      : cite(`${subject} ${itemId} reached the limit of ${limit}.`, entry);
  const steps = [joinSentences(...explainLastDelivery()), decision];
  const exit = findDeadLetterExit(itemId, run);
  const cure = run.setting('poisonMended') ? cite('The bug is fixed, but the job still needs a redrive.') : undefined;
  const sequel = exit ? explainExit(exit, run) : reason === POISON_REASON ? cure : undefined;
  return {
    kind: 'trouble',
    question: exit
      ? `Why did job ${itemId} go to the dead-letter queue?`
      : `Why is job ${itemId} in the dead-letter queue?`,
    sentences:
      reason === POISON_REASON
        ? [...steps, sequel]
        : afterFaults([...steps, sequel], findDeliveriesImpediments(itemId, run, entry.id), run),
  };
}

/** How a job left the dead-letter queue, and what has become of it. */
function explainExit(
  exit: Entry<'itemEnqueued' | 'letterExpired' | 'jobLost'>,
  run: WorkQueueHistory,
): ExplanationSentence | undefined {
  const itemId = getItemId(exit);
  if (exit.kind === 'letterExpired') return cite(`Its retention period there ran out ${timeLink(exit)}.`, exit);
  if (exit.kind === 'jobLost') return cite(`Job ${itemId} was lost ${timeLink(exit)}.`, exit);
  const done = run.first('effectApplied', (entry) => entry.id > exit.id && isAboutItem(itemId)(entry));
  return joinSentences(
    cite(`Job ${itemId} was redriven from the dead-letter queue ${timeLink(exit)}.`, exit),
    done && cite(`${run.capitalisedName(done.data.by)} finished job ${itemId} ${timeLink(done)}.`, done),
  );
}
