import { formatMs, formatMsPair } from '#common/format/duration.ts';
import { findProcessFault } from '#engine/narration/activeFaults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { type Sentences, UNKNOWN_CAUSE } from '../../../common/explanations/faultExplanations.ts';
import { afterFaults, explainUndelivered } from '../../../common/explanations/jobImpediments.ts';
import type { WorkQueue } from '../../model/types.ts';
import { type DeliveryTrace, findDelivery, traceDelivery } from './deliveries.ts';
import { findDeliveryImpediments } from './impediments.ts';
import { explainCutOff, getWorkMs } from './stops.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

export function explainExpiry(expired: Entry<'visibilityExpired'>, run: WorkQueueHistory): Reason<WorkQueue> {
  return {
    kind: 'trouble',
    question: `Why did the visibility timeout of job ${expired.data.itemId} run out?`,
    sentences: explainExpiryCause(expired, run),
  };
}

/** Explains an expired visibility timeout in two steps: what held up its delivery, and where that was at the time. */
export function explainExpiryCause(expired: Entry<'visibilityExpired'>, run: WorkQueueHistory): Sentences {
  const delivery = findDelivery(expired.data.messageId, run, expired.id);
  if (delivery === undefined) return [UNKNOWN_CAUSE];
  const faults = findDeliveryImpediments(delivery, run, expired.id);
  return afterFaults(explainPosition(expired, delivery, run), faults, run, 2);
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
      explainUndelivered(settlement, run, expired.id),
      cite(`${Worker} ${action} job ${itemId}, but the queue did not hear of it in time.`, settlement, expired),
    ];
  }
  if (!isInTime(arrived))
    return [
      sent && explainUndelivered(sent, run, expired.id),
      cite(`Job ${itemId} didn’t reach ${worker} within its visibility timeout.`, delivery, expired),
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
    cite(`The visibility timeout of job ${itemId} ran out in the prefetch buffer of ${worker}.`, delivery, expired),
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
    return [networkFault, cite(text, unheard, expired)];
  }
  if (extension !== undefined) {
    const text = `${Worker} last renewed the visibility timeout of job ${itemId} ${timeLink(extension)}, and didn’t finish in time.`;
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
  const neededMs = ended === undefined ? (getWorkMs(started, expired, run) ?? 0) : workMs;
  const [needed, timeout] = formatMsPair(neededMs, timeoutMs);
  const took = neededMs > timeoutMs ? `${ended === undefined ? 'takes' : 'took'} ${needed},` : 'took';
  const text = `Job ${itemId} ${took} longer than its ${timeout} visibility timeout.`;
  return [cite(text, delivery, ended)];
}
