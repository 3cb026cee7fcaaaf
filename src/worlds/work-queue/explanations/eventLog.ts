import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { createKernelEntryFormatter, createSentence, type DroppedMessage } from '#engine/narration/kernelSentences.ts';
import { formatJobs } from '#engine/narration/wording.ts';
import type { DropReason } from '#engine/simulation/kernel/trace.ts';
import type { EntryOf, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { createNamer } from '#engine/simulation/scenarios/names.ts';
import type { Sentence } from '#engine/simulation/scenarios/types.ts';
import { workQueueParameters } from '../model/parameters.ts';
import { processes } from '../model/processes.ts';
import { REPEATED_REASON } from '../model/protocol/asRecorded.ts';
import { formatReason } from '../model/protocol/formatReason.ts';
import {
  type DeleteReason,
  getCarriedItem,
  getOtherDeliveries,
  type LeaseRequest,
  type WorkQueueMessage,
} from '../model/protocol/messages.ts';
import type { WorkQueue } from '../model/types.ts';

function job(data: { readonly itemId: number }): string {
  return `job ${data.itemId}`;
}

const kernelSentence = createKernelEntryFormatter<WorkQueue>({
  processes,
  parameters: workQueueParameters,
  describeMessage: ofMessage,
  settings: {
    asRecorded: (value) =>
      value ? 'from now on all is as it was' : 'up to here all is as it was, from now on the settings decide',
    // An imported log models the start and end of an outage with this parameter.
    failureProbability: (value) =>
      value >= 0.8
        ? 'an outage begins: nearly every attempt fails'
        : value === 0
          ? 'transient failures end'
          : undefined,
    itemCount: (limit) => (limit === 0 ? 'from now on, jobs keep coming' : `no more jobs come after ${limit}`),
    poisonMended: (isFixed) => `the workers can ${isFixed ? 'now' : 'no longer'} handle the poison messages`,
  },
});

/** The queue's replies that carry no job. */
const CONFIRMATIONS: readonly WorkQueueMessage['kind'][] = ['deleted', 'released', 'visibilityChanged', 'nothing'];

/** Describes a dropped message and the jobs that it is about. */
function ofMessage(message: WorkQueueMessage, reason: DropReason): DroppedMessage {
  const id = 'itemId' in message ? message.itemId : getCarriedItem(message)?.id;
  const others = getOtherDeliveries(message).map(({ item }) => item.id);
  const about = id === undefined ? '' : ` about ${formatJobs([id, ...others])}`;
  const isHarmless =
    CONFIRMATIONS.includes(message.kind) && (reason === 'recipientDown' || reason === 'noSuchRecipient');
  return { level: isHarmless ? 'detail' : 'trouble', words: message.kind, about, itemId: id, isHarmless };
}

const name = createNamer(processes);

function deliveries(count: number): string {
  return count === 1 ? 'one delivery' : `${count} deliveries`;
}

function times(count: number): string {
  return count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`;
}

/** Describes a trace entry for the event log; undefined if it gets no row. */
export function describeWorkQueueEntry(entry: TraceEntry<WorkQueue>, view?: WorldView): Sentence | undefined {
  const { kind, data } = entry;
  const address = name(entry.address);
  switch (kind) {
    case 'itemCreated':
      return createSentence(
        'detail',
        `${address} creates ${job(data)}${data.imageName ? ` (${data.imageName})` : ''}`,
        data.itemId,
      );
    case 'itemEnqueued':
      return data.redriven
        ? createSentence('milestone', `${job(data)} is back in the queue, as message ${data.messageId}`, data.itemId)
        : createSentence('detail', `${job(data)} is in the queue`, data.itemId);
    case 'submissionDeduplicated':
      return createSentence('detail', `the queue has seen ${job(data)} before and drops the duplicate`, data.itemId);
    case 'itemRefused':
      return createSentence('trouble', `the queue is full and refuses ${job(data)}`, data.itemId);
    case 'submissionFailed':
      return createSentence('trouble', `${address} stops trying to submit ${job(data)}: ${data.reason}`, data.itemId);
    case 'itemDelivered': {
      const again = data.receiveCount > 1 ? ` (delivery ${data.receiveCount})` : '';
      const level = again === '' ? 'detail' : 'milestone';
      return createSentence(level, `the queue delivers ${job(data)} to ${name(data.to)}${again}`, data.itemId);
    }
    case 'workStarted':
      return createSentence('detail', `${address} starts ${job(data)}, attempt ${data.attempt}`, data.itemId);
    case 'workFailed':
      return createSentence(
        'trouble',
        `${address} ${data.reason === REPEATED_REASON ? 'hands back' : 'fails at'} ${job(data)}, attempt ${data.attempt}: ${formatReason(data.reason)}${describeDecision(data)}`,
        data.itemId,
      );
    case 'workFinished':
      return createSentence(
        'detail',
        `${address} finishes ${job(data)}${data.awaitsBatch ? ', but deletes it only with the rest of its batch' : ''}`,
        data.itemId,
      );
    case 'batchFailed':
      return createSentence(
        'trouble',
        `${job(data)} fails its whole batch: ${describeReturnedBatch(address, data)}`,
        data.itemId,
      );
    case 'signalIgnored':
      return createSentence('trouble', `SIGTERM does not reach ${address}, which keeps fetching jobs`);
    case 'workInterrupted':
      return createSentence(
        'trouble',
        `${address} stops working on ${job(data)}, because its grace period is nearly over`,
        data.itemId,
      );
    case 'jobsReleased':
      return createSentence(
        'milestone',
        `${address} releases ${formatJobs(data.itemIds)} before it stops`,
        data.itemIds.length === 1 ? data.itemIds[0] : undefined,
      );
    case 'effectApplied':
      return data.times > 1
        ? createSentence(
            'trouble',
            `${job(data)} has now been done ${times(data.times)}, this time by ${name(data.by)}`,
            data.itemId,
          )
        : createSentence('milestone', `${job(data)} is done: its result is stored`, data.itemId);
    case 'duplicateRecognised':
      return createSentence('milestone', `the album already has ${job(data)} and ignores the new result`, data.itemId);
    case 'resultIgnored':
      return createSentence('trouble', `the album ignores the result of ${job(data)}, and has no other`, data.itemId);
    case 'itemDeleted':
      if (data.why === 'givenUp' && view?.parameters.asRecorded)
        return createSentence('detail', `${job(data)} has failed, and your log has no further attempt`, data.itemId);
      return createSentence(
        'detail',
        `${job(data)} is deleted from the queue${DELETE_REASON_SUFFIXES[data.why] ?? ''}`,
        data.itemId,
      );
    case 'itemReleased':
      return createSentence(
        'detail',
        data.delayMs > 0
          ? `${job(data)} is back in the queue, with a delay of ${formatMs(data.delayMs)}`
          : `${job(data)} is back in the queue`,
        data.itemId,
      );
    case 'itemVisible':
      return createSentence('detail', `the delay of ${job(data)} is over: the queue can deliver it again`, data.itemId);
    case 'visibilityExpired':
      return createSentence(
        'trouble',
        `${name(data.holder)} did not finish ${job(data)} before its visibility timeout ran out: the queue can deliver it again`,
        data.itemId,
      );
    case 'visibilityChanged':
      return createSentence(
        'detail',
        `${name(data.by)} renews the visibility timeout of ${job(data)}: ${formatExactMs(data.timeoutMs)} from now`,
        data.itemId,
      );
    case 'staleReceiptRefused':
      return createSentence(
        'trouble',
        `the queue does not let ${name(data.from)} ${describeOperation(data.operation)} ${job(data)}: the receipt is no longer valid`,
        data.itemId,
      );
    case 'deliveryIgnored':
      return createSentence(
        'trouble',
        `${address} ignores ${job(data)}, because it no longer expects one`,
        data.itemId,
      );
    case 'deliveryAbandoned':
      return createSentence(
        'trouble',
        `${address} drops ${job(data)}, because the queue did not confirm that it has deleted it`,
        data.itemId,
      );
    case 'itemDeadLettered':
      return createSentence(
        'trouble',
        `${job(data)} goes to the dead-letter queue after ${deliveries(data.receives)}: ${formatReason(data.reason)}`,
        data.itemId,
      );
    case 'letterArrived':
      return createSentence('detail', `${job(data)} is in the dead-letter queue`, data.itemId);
    case 'letterRedriven':
      return createSentence('detail', `${job(data)} has left the dead-letter queue`, data.itemId);
    case 'letterExpired':
      return createSentence('trouble', `${job(data)} is too old: the dead-letter queue throws it away`, data.itemId);
    case 'itemExpired':
      return createSentence('trouble', `${job(data)} is too old: the queue throws it away`, data.itemId);
    case 'callRefused':
      return createSentence(
        'trouble',
        `the photo store refuses a call from ${name(data.from)} for ${job(data)}`,
        data.itemId,
      );
    case 'outageBegan':
      return createSentence('trouble', 'the photo store is down: it refuses every call');
    case 'outageEnded':
      return createSentence('milestone', 'the photo store works again');
    default:
      return kernelSentence(entry, view);
  }
}

const DELETE_REASON_SUFFIXES: { readonly [Why in DeleteReason]?: string } = {
  beforeWork: ', before the work begins',
  givenUp: ' after its last attempt',
};

function describeReturnedBatch(
  worker: string,
  { doneIds, unstartedIds }: EntryOf<WorkQueue, 'batchFailed'>['data'],
): string {
  const parts = [
    ...(doneIds.length > 0 ? [`${formatJobs(doneIds)} (already done)`] : []),
    ...(unstartedIds.length > 0 ? [`${formatJobs(unstartedIds)} (not begun)`] : []),
  ];
  return `${worker} also drops ${parts.join(' and ')}`;
}

function describeDecision({ decision, delayMs = 0, keepsTimeout }: EntryOf<WorkQueue, 'workFailed'>['data']): string {
  if (keepsTimeout) return '; the job can’t return before its visibility timeout ends';
  switch (decision) {
    case 'again':
      return '; it tries again immediately';
    case 'release':
      return delayMs > 0
        ? `; the job goes back to the queue, with a delay of ${formatMs(delayMs)}`
        : '; the job goes back to the queue';
    case 'giveUp':
      return '; that was the last attempt';
    default:
      return '; nobody will try again';
  }
}

function describeOperation(kind: LeaseRequest['kind']): string {
  switch (kind) {
    case 'delete':
      return 'delete';
    case 'release':
      return 'release';
    case 'changeVisibility':
      return 'renew the visibility timeout of';
    default:
      return 'dead-letter';
  }
}
