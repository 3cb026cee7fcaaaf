import { formatMs, formatMsPair } from '../../../../format/duration.ts';
import { findProcessFault } from '../../../../narration/activeFaults.ts';
import { joinSentences } from '../../../../narration/lostContact.ts';
import { getEntryMs } from '../../../../narration/runEvents.ts';
import { cite, type ExplanationSentence } from '../../../../narration/runHistory.ts';
import type { Reason } from '../../../../narration/why.ts';
import { timeLink } from '../../../../narration/wording.ts';
import { microsToMs } from '../../../../simulation/kernel/time.ts';
import type { TraceEntry } from '../../../../simulation/kernel/types.ts';
import { type Sentences, UNKNOWN_CAUSE } from '../../../shared/explanations/faultExplanations.ts';
import { explainUndelivered, withFaults } from '../../../shared/explanations/jobImpediments.ts';
import type { WorkQueue } from '../../model/types.ts';
import { type DeliveryTrace, findDelivery, traceDelivery } from './deliveries.ts';
import { findDeliveryImpediments } from './impediments.ts';
import { explainCutOff } from './stops.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

export function explainExpiry(expired: Entry<'visibilityExpired'>, run: WorkQueueHistory): Reason<WorkQueue> {
  return {
    kind: 'trouble',
    question: `Why did the visibility timeout of job ${expired.data.itemId} run out?`,
    sentences: explainExpiryCause(expired, run),
  };
}

/** Explains an expired visibility timeout in two steps: where its delivery was at that moment, and what had held it up. */
export function explainExpiryCause(expired: Entry<'visibilityExpired'>, run: WorkQueueHistory): Sentences {
  const delivery = findDelivery(expired.data.messageId, run, expired.id);
  if (delivery === undefined) return [UNKNOWN_CAUSE];
  const [position, detail] = explainPosition(expired, delivery, run);
  const faults = findDeliveryImpediments(delivery, run, expired.id);
  return withFaults([position, joinSentences(explainLateArrival(expired, delivery, run), detail)], faults, run, 2);
}

/** Undefined unless a fault on the way to the worker used up a part of the visibility timeout. */
function explainLateArrival(
  expired: Entry<'visibilityExpired'>,
  delivery: Entry<'itemDelivered'>,
  run: WorkQueueHistory,
): ExplanationSentence | undefined {
  const { sent, arrived } = traceDelivery(delivery, run);
  const delay = sent && arrived && arrived.id < expired.id ? explainUndelivered(sent, run, expired.id) : undefined;
  if (arrived === undefined || delay === undefined) return undefined;
  return joinSentences(
    cite(`Job ${delivery.data.itemId} reached ${run.name(arrived.address)} only ${timeLink(arrived)}.`, arrived),
    delay,
  );
}

function explainPosition(
  expired: Entry<'visibilityExpired'>,
  delivery: Entry<'itemDelivered'>,
  run: WorkQueueHistory,
): Sentences {
  const { itemId, holder } = expired.data;
  const trace = traceDelivery(delivery, run);
  const { sent, arrived, ignored, started, crashed, requests } = trace;
  const isInTime = (entry: TraceEntry | undefined) => entry !== undefined && entry.id < expired.id;
  const [worker, Worker] = [run.name(holder), run.capitalisedName(holder)];

  const settlement = requests.find((request) => isInTime(request) && request.data.message.kind !== 'changeVisibility');
  if (settlement !== undefined) {
    const unfinished = trace.handedBack === undefined ? 'had asked the queue to delete' : 'had released';
    const action = isInTime(trace.ended) ? 'had finished with' : unfinished;
    return [
      cite(`${Worker} ${action} job ${itemId}, but the queue did not hear of it in time.`, settlement, expired),
      explainUndelivered(settlement, run, expired.id),
    ];
  }
  if (!isInTime(arrived))
    return [
      cite(`Job ${itemId} did not reach ${worker} in time.`, delivery, expired),
      sent && explainUndelivered(sent, run, expired.id),
    ];
  if (ignored !== undefined)
    return [cite(`${Worker} ignored job ${itemId} ${timeLink(ignored)}, because it no longer expected it.`, ignored)];

  const fault = isInTime(crashed) ? crashed : findProcessFault(holder, run, expired.id);
  const { ended } = trace;
  const heldForBatch =
    ended?.kind === 'workFinished' && ended.data.awaitsBatch && isInTime(ended)
      ? cite(`${Worker} had done job ${itemId}, but could not delete it before the rest of its batch was done.`, ended)
      : undefined;
  if (fault?.kind === 'paused') return [run.explainFault(fault, `which had job ${itemId}`), heldForBatch];
  if (fault !== undefined) {
    const [down, overrun] = explainCutOff(fault, run, itemId);
    return [down, heldForBatch ?? overrun];
  }
  if (heldForBatch !== undefined)
    return [heldForBatch, cite(`The visibility timeout of job ${itemId} ran out ${timeLink(expired)}.`, expired)];

  if (started !== undefined && isInTime(started))
    return explainExpiryDuringWork(expired, delivery, { ...trace, started }, run);
  const hasHeartbeat =
    run.setting('heartbeatMs', expired.id) > 0 && run.setting('batchFailure', delivery.id) === 'perJob';
  return [
    cite(
      `The visibility timeout of job ${itemId} ran out ${timeLink(expired)}, while it waited in the prefetch buffer of ${worker}.`,
      delivery,
      expired,
    ),
    hasHeartbeat ? cite('A worker renews the timeout only for the job that it is working on.') : undefined,
  ];
}

function explainExpiryDuringWork(
  expired: Entry<'visibilityExpired'>,
  delivery: Entry<'itemDelivered'>,
  { arrived, started, ended, wasBuffered, requests }: DeliveryTrace & { readonly started: Entry<'workStarted'> },
  run: WorkQueueHistory,
): Sentences {
  const { itemId, messageId, holder } = expired.data;
  const [worker, Worker] = [run.name(holder), run.capitalisedName(holder)];
  const extension = run.last(
    'visibilityChanged',
    ({ id, data }) => data.messageId === messageId && id > delivery.id && id < expired.id,
  );
  const timeoutMs = getEntryMs(expired) - getEntryMs(extension ?? delivery);
  const unheard = requests.findLast(({ id }) => id > (extension ?? delivery).id && id < expired.id);
  const networkFault = unheard && explainUndelivered(unheard, run, expired.id);
  if (unheard !== undefined && (networkFault !== undefined || !wasBuffered)) {
    const text = `${Worker} tried to renew the visibility timeout of job ${itemId}, but the queue did not hear of it in time.`;
    return [cite(text, unheard, expired), networkFault];
  }
  if (extension !== undefined) {
    const text = `${Worker} last renewed the visibility timeout of job ${itemId} ${timeLink(extension)}, and had not finished when it ran out.`;
    return [cite(text, extension, expired)];
  }

  const workMs =
    (ended === undefined ? microsToMs(run.recorded.end.nowMicros) : getEntryMs(ended)) - getEntryMs(started);
  const heartbeatMs = run.setting('heartbeatMs', started.id);
  const wouldHaveExtended = heartbeatMs > 0 && heartbeatMs < timeoutMs;
  const remaining = formatMs(getEntryMs(expired) - getEntryMs(started));
  if (wasBuffered && arrived !== undefined && (workMs < timeoutMs || wouldHaveExtended)) {
    const waited = formatMs(getEntryMs(started) - getEntryMs(arrived));
    const text = `Job ${itemId} waited ${waited} in the prefetch buffer of ${worker}, which left only ${remaining} of its visibility timeout.`;
    return [cite(text, delivery, started, expired)];
  }
  if (ended !== undefined && workMs < timeoutMs) {
    const text = `${Worker} began job ${itemId} ${timeLink(started)}, with only ${remaining} of its visibility timeout left.`;
    return [cite(text, delivery, started, expired)];
  }
  const [needed, timeout] = formatMsPair(workMs, timeoutMs);
  const progress = ended === undefined ? 'had not finished' : `needed ${needed} for`;
  const text = `${Worker} ${progress} job ${itemId}, but its visibility timeout was only ${timeout}.`;
  return [cite(text, delivery, ended)];
}
