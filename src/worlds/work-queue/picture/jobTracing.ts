import type { Span } from '#engine/scene/jobTrace.ts';
import type { JobTracer, JobTracing } from '#engine/scene/jobTracer.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { BROKER, DEPENDENCY } from '../../common/model/addresses.ts';
import {
  beginAttempt,
  beginPhase,
  beginSave,
  PROCESSING_SPAN,
  requestSpan,
  toLostEnding,
  traceDrop,
  traceSharedFact,
  waitSpan,
} from '../../common/picture/jobSpans.ts';
import { type WorkQueueTotals, workQueueTotals } from '../model/metrics/totals.ts';
import { REPEATED_REASON } from '../model/protocol/asRecorded.ts';
import { formatReason } from '../model/protocol/formatReason.ts';
import { BATCH_FAILED_REASON } from '../model/protocol/handBack.ts';
import { getCarriedItem, getOtherDeliveries } from '../model/protocol/messages.ts';
import type { Entry, WorkQueue } from '../model/types.ts';

export const jobTracing: JobTracing<WorkQueue> = {
  createReader,
  findEnding(job, fold) {
    const { losses } = fold<WorkQueueTotals>(workQueueTotals.id).tracker;
    return toLostEnding(losses.toArray().find(({ itemId }) => itemId === job));
  },
};

const QUEUED = { ...waitSpan('Queued'), dependsOn: BROKER };
const BACKOFF = { ...QUEUED, label: 'Backoff', tone: 'delayed' } as const;
/** After a failed batch, its jobs sit out their visibility timeouts. */
const HIDDEN = { ...BACKOFF, label: 'Still hidden in the queue' };
const CALL = { kind: 'phase', label: `Call to ${DEPENDENCY}`, tone: 'active', dependsOn: DEPENDENCY } as const;
const DELETE_OUTCOMES = { done: 'acknowledged', beforeWork: 'acknowledged before the work', givenUp: 'given up' };

const getBufferTrack = (worker: Address) => `buffer of ${worker}`;

const AWAITS_TIMEOUT = 'Waits for the visibility timeout';

function describeDeliveryWait(worker: Address, previous: Span | undefined): string {
  if (previous === undefined) return `Sent to ${worker}`;
  if (previous.isOrphaned) return AWAITS_TIMEOUT;
  if (previous.kind !== 'attempt') return 'Waits to return to the queue';
  return previous.end?.tone === 'failed' ? 'Waits for a retry or release' : 'Waits for the acknowledgement';
}

/** Each queue message and each worker has a track, because a job can be in several places at the same time. */
function createReader(job: number, tracer: JobTracer) {
  /** By worker and receive count. An attempt can begin after its delivery has timed out. */
  const deliveries = new Map<string, Span>();
  const droppedDeliveries = new Set<Span | undefined>();
  const callKeys = new Map<Address, string>();
  let keepsTimeout = false;
  let deadLetteredMicros = 0;

  function read(entry: TraceEntry<WorkQueue>): void {
    const { kind, data, address } = entry;
    if (kind === 'messageSent' || kind === 'messageDelivered' || kind === 'messageDropped') readMessage(entry);
    else if (kind === 'diskWiped' && address === BROKER)
      tracer.endAll((span) => span.kind === 'request' || span.dependsOn === BROKER, 'disk wiped', 'failed');
    else if (kind === 'batchFailed' && data.unstartedIds.includes(job))
      tracer.end(getBufferTrack(address), `job ${data.itemId} failed the batch`, 'failed');
    else if (kind === 'batchFailed' && data.doneIds.includes(job))
      tracer.annotate(`Job ${data.itemId} failed the batch`, 'failed', address);
    else if (kind === 'jobsReleased' && data.itemIds.includes(job)) tracer.end(getBufferTrack(address));
    else if ('itemId' in data && data.itemId === job) {
      if ('messageId' in data) readQueueFact(entry, `message ${data.messageId}`);
      else readJobFact(entry);
    }
  }

  function readMessage(entry: Entry<'messageSent' | 'messageDelivered' | 'messageDropped'>): void {
    const { kind, address } = entry;
    const { message } = entry.data;
    if (message.kind === 'received') {
      const delivery = [message, ...getOtherDeliveries(message)].find(({ item }) => item.id === job);
      if (delivery === undefined || kind === 'messageSent') return;
      const parent = deliveries.get(`${address} ${delivery.receiveCount}`);
      if (kind === 'messageDropped') {
        droppedDeliveries.add(parent);
        traceDrop(tracer, entry);
      } else tracer.begin(getBufferTrack(address), { ...waitSpan(`Waits at ${address}`), heldBy: address, parent });
      return;
    }
    if (('itemId' in message ? message.itemId : getCarriedItem(message)?.id) !== job) return;
    if (kind === 'messageDropped') traceDrop(tracer, entry);
    else if (message.kind === 'store') beginSave(tracer, address);
    else if (message.kind === 'call') {
      callKeys.set(address, message.key);
      beginPhase(tracer, address, CALL);
    } else if (message.kind === 'callDone' && message.about === callKeys.get(address)) {
      // A learner's program fetches the photo first, and processes it afterwards.
      callKeys.delete(address);
      beginPhase(tracer, address, PROCESSING_SPAN);
    }
  }

  /** A learner's program may hand a job back without finishing its attempt. */
  function settle(track: string, outcome: string): void {
    const delivery = tracer.end(track, outcome);
    if (delivery) tracer.endAll(({ parent, kind }) => parent === delivery && kind === 'attempt');
  }

  function readQueueFact({ kind, data, atMicros }: TraceEntry<WorkQueue>, track: string): void {
    switch (kind) {
      case 'itemEnqueued':
        if (data.redriven) tracer.resume('Dead letter', deadLetteredMicros, 'redriven');
        tracer.setIdle('Not in the queue');
        tracer.begin(track, { ...QUEUED, ending: 'resumed' });
        break;
      case 'itemVisible':
        tracer.begin(track, QUEUED);
        break;
      case 'itemDelivered': {
        const delivery: Span = tracer.begin(track, {
          ...requestSpan(`Delivery ${data.receiveCount} to ${data.to}`),
          dependsOn: data.to,
          describeWait: (previous) =>
            droppedDeliveries.has(delivery) ? AWAITS_TIMEOUT : describeDeliveryWait(data.to, previous),
        });
        deliveries.set(`${data.to} ${data.receiveCount}`, delivery);
        break;
      }
      case 'itemReleased':
        tracer.end(getBufferTrack(data.by));
        settle(track, 'released');
        if (data.delayMs === 0) tracer.begin(track, QUEUED);
        else tracer.begin(track, keepsTimeout || data.reason === BATCH_FAILED_REASON ? HIDDEN : BACKOFF);
        break;
      case 'visibilityExpired':
        tracer.end(track, 'timed out', 'suspect');
        tracer.begin(track, QUEUED);
        break;
      case 'staleReceiptRefused':
        tracer.addInstant(`Expired receipt from ${data.from} refused`, 'suspect');
        break;
      case 'itemDeleted':
        settle(track, DELETE_OUTCOMES[data.why]);
        break;
      case 'itemExpired':
        tracer.end(track, 'expired', 'failed');
        break;
      case 'itemDeadLettered': {
        deadLetteredMicros = atMicros;
        const delivery = tracer.end(track);
        if (delivery) tracer.endAll(({ parent }) => parent === delivery);
        tracer.addInstant(`Dead-lettered: ${formatReason(data.reason)}`, 'failed', { ending: 'deadLettered' });
        break;
      }
    }
  }

  function readJobFact(entry: TraceEntry<WorkQueue>): void {
    const { kind, data, address } = entry;
    switch (kind) {
      case 'itemCreated':
        tracer.setIdle(`Sent to ${BROKER}`);
        break;
      case 'itemRefused':
        tracer.annotate('Refused: the queue is full', 'failed');
        break;
      case 'deliveryIgnored':
      case 'deliveryAbandoned':
        tracer.end(getBufferTrack(address), kind === 'deliveryIgnored' ? 'arrived too late' : 'abandoned', 'failed');
        break;
      case 'workStarted': {
        tracer.end(getBufferTrack(address));
        const delivery = deliveries.get(`${address} ${data.receiveCount}`);
        beginAttempt(tracer, data.attempt, address, delivery);
        callKeys.delete(address);
        break;
      }
      case 'workFinished':
        tracer.end(address, 'done');
        break;
      case 'workFailed':
        keepsTimeout = data.keepsTimeout === true;
        if (data.reason === REPEATED_REASON) tracer.end(address, data.reason);
        else tracer.end(address, `failed: ${formatReason(data.reason)}`, 'failed');
        break;
      case 'workInterrupted':
        tracer.end(address, 'interrupted', 'failed');
        break;
      default:
        traceSharedFact(tracer, entry);
    }
  }

  return { read };
}
