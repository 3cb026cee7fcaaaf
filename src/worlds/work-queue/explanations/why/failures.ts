import { formatExactMs } from '../../../../format/duration.ts';
import { formatTimes } from '../../../../format/inWords.ts';
import { cite, type ExplanationSentence } from '../../../../narration/runHistory.ts';
import type { Reason } from '../../../../narration/why.ts';
import { timeLink } from '../../../../narration/wording.ts';
import { formatPercent, type Sentences } from '../../../shared/explanations/faultExplanations.ts';
import { describeFaults, withFaults } from '../../../shared/explanations/jobImpediments.ts';
import { DEPENDENCY, RESULT_STORE } from '../../../shared/model/addresses.ts';
import { TRANSIENT_REASON, VISIBILITY_TIMEOUT_REASON } from '../../../shared/model/workItem.ts';
import { formatReason } from '../../model/protocol/formatReason.ts';
import {
  NO_ANSWER_REASON,
  POISON_REASON,
  REFUSED_REASON,
  STORE_NO_ANSWER_REASON,
  TIMED_OUT_REASON,
} from '../../model/protocol/worker.ts';
import type { WorkQueue } from '../../model/types.ts';
import { getItemId, isAboutItem } from '../runQueries.ts';
import { findDelivery, traceDelivery } from './deliveries.ts';
import { explainHandBack } from './handBacks.ts';
import { explainOutage, findDeliveriesImpediments, findStoreImpediments, findWorkImpediments } from './impediments.ts';
import { explainExpiryCause } from './leases.ts';
import { describeRateLimit } from './limits.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

type Failure = Entry<'workFailed'>;

export function explainFailure(failure: Failure, run: WorkQueueHistory): Reason<WorkQueue> {
  return {
    kind: 'trouble',
    question: `Why did ${run.name(failure.address)} fail job ${getItemId(failure)}?`,
    sentences: explainFailureCause(failure, run),
  };
}

/** Explains a failed attempt, starting from the reason that the worker recorded. */
export function explainFailureCause(failure: Failure, run: WorkQueueHistory): Sentences {
  const { address: worker, data } = failure;
  const startId = run.last('workStarted', ({ address, id }) => address === worker && id < failure.id)?.id ?? failure.id;
  const recorded = cite(`The reason: ${formatReason(data.reason)}.`, failure);
  switch (data.reason) {
    case POISON_REASON: {
      const created = run.last('itemCreated', isAboutItem(data.itemId));
      if (created === undefined) return [recorded];
      const state = run.setting('poisonMended')
        ? 'was a poison message, and the workers had no fix for it yet'
        : 'is a poison message, so every attempt fails';
      return [cite(`Job ${data.itemId} (${created.data.imageName}) ${state}.`, created, failure)];
    }
    case REFUSED_REASON:
      return [explainRefusal(failure, run) ?? recorded];
    case NO_ANSWER_REASON:
      return [recorded, describeFaults(findStoreImpediments(worker, DEPENDENCY, run, startId, failure.id), run)];
    case STORE_NO_ANSWER_REASON:
      return [recorded, describeFaults(findStoreImpediments(worker, RESULT_STORE, run, startId, failure.id), run)];
    case TIMED_OUT_REASON:
      return [
        cite(
          `The attempt ran into the job timeout of ${formatExactMs(run.setting('jobTimeoutMs', startId))}.`,
          failure,
        ),
        describeFaults(findWorkImpediments(worker, run, startId, failure.id), run),
      ];
    case TRANSIENT_REASON: {
      const probability = run.setting('failureProbability', startId);
      if (probability === 0) return [recorded];
      return [recorded, cite(`Each attempt had a ${formatPercent(probability)} chance of failing.`, failure)];
    }
    default:
      return [recorded];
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
  const [workers, limit] = [run.setting('workers', call.id), run.setting('dependencyConcurrency', call.id)];
  return workers > limit
    ? cite(
        `${workers} workers call the photo store, which serves only ${limit} at the same time and refuses the rest.`,
        call,
      )
    : cite(`The photo store refused the call, because it can serve only ${limit} at the same time.`, call);
}

/** What was behind a failed attempt, for an answer that has already given the recorded reason. */
export function explainFailureRoot(failure: Failure, run: WorkQueueHistory): ExplanationSentence | undefined {
  return failure.data.reason === REFUSED_REASON ? explainRefusal(failure, run) : explainFailureCause(failure, run)[1];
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
  const [cause, rootCause] = explainLastDelivery();
  const limit = run.setting('maxReceiveCount', entry.id);
  const refusals = run.all(
    'workFailed',
    ({ id, data }) =>
      id < entry.id && data.itemId === itemId && data.reason === REFUSED_REASON && data.decision === 'release',
  );
  const decision =
    failure?.data.decision === 'giveUp'
      ? cite(
          `${run.capitalisedName(failure.address)} gave up after attempt ${failure.data.attempt}, ${timeLink(failure)}.`,
          failure,
          entry,
        )
      : cite(
          `${receives > 1 && refusals.length >= receives ? 'Each refusal used up a delivery: job' : 'Job'} ${itemId} was delivered ${formatTimes(receives)}, and the limit is ${limit}.`,
          entry,
        );
  const cure = run.setting('poisonMended')
    ? 'The bug is fixed now, but a dead letter runs again only after a redrive.'
    : 'A redrive can succeed only after you fix the bug.';
  return {
    kind: 'trouble',
    question: `Why is job ${itemId} in the dead-letter queue?`,
    sentences:
      reason === POISON_REASON
        ? [cause, decision, cite(cure)]
        : withFaults([cause, decision, rootCause], findDeliveriesImpediments(itemId, run, entry.id), run),
  };
}
