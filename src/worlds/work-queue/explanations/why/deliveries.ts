import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { getOtherDeliveries, type WorkQueueMessage } from '../../model/protocol/messages.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

/* A worker can hold several deliveries of one job, so a delivery is identified by message id and receive count. */

/** How far one delivery has got, from the broker to the end of the work. */
export type DeliveryTrace = {
  readonly sent: Entry<'messageSent'> | undefined;
  readonly arrived: Entry<'messageDelivered'> | undefined;
  /** The worker discarded it as the reply to an old request. */
  readonly ignored: TraceEntry | undefined;
  readonly started: Entry<'workStarted'> | undefined;
  /** The end of the last attempt within this delivery. */
  readonly ended: Entry<'workFinished' | 'workFailed'> | undefined;
  /** The worker's first crash, kill or exit after the arrival. */
  readonly crashed: Entry<'crashed'> | undefined;
  /** What made the worker release it, although the job itself had not failed. */
  readonly handedBack: Entry<'batchFailed' | 'jobsReleased'> | undefined;
  /** Whether it waited in the prefetch buffer behind another job. */
  readonly wasBuffered: boolean;
  /** The worker's acks, nacks and lease extensions for it. */
  readonly requests: readonly Entry<'messageSent'>[];
};

/** The latest delivery of a queue message before an entry. */
export const findDelivery = (
  messageId: number,
  run: WorkQueueHistory,
  beforeId = NOW,
): Entry<'itemDelivered'> | undefined =>
  run.last('itemDelivered', ({ id, data }) => data.messageId === messageId && id < beforeId);

export function traceDelivery(delivery: Entry<'itemDelivered'>, run: WorkQueueHistory): DeliveryTrace {
  const { itemId, messageId, receiveCount, to: worker } = delivery.data;
  const findIn = (message: WorkQueueMessage) =>
    (message.kind === 'received' ? [message, ...getOtherDeliveries(message)] : []).find(
      (candidate) => candidate.messageId === messageId && candidate.receiveCount === receiveCount,
    );
  const sent = run.first('messageSent', ({ id, data }) => id > delivery.id && findIn(data.message) !== undefined);
  const receipt = sent && findIn(sent.data.message)?.receipt;
  const arrived = sent && run.first('messageDelivered', ({ causeId }) => causeId === sent.id);
  const ignored = arrived && run.getDirectEffects(arrived).find(({ kind }) => kind === 'deliveryIgnored');
  const heldFromId = arrived === undefined || ignored !== undefined ? NOW : arrived.id;
  const gone = run.first(['crashed', 'left'], ({ address, id }) => address === worker && id > heldFromId);
  const crashed = gone?.kind === 'crashed' ? gone : undefined;
  const isWhileHeld = ({ address, id }: TraceEntry) => address === worker && id > heldFromId && id < (gone?.id ?? NOW);
  const started = run.first(
    'workStarted',
    (entry) => isWhileHeld(entry) && entry.data.itemId === itemId && entry.data.receiveCount === receiveCount,
  );
  const ended =
    started &&
    run.first(
      ['workFinished', 'workFailed'],
      (entry) =>
        isWhileHeld(entry) &&
        entry.id > started.id &&
        (entry.kind === 'workFinished' || entry.data.decision !== 'again'),
    );
  const wasBuffered =
    started !== undefined &&
    run.first(['workFinished', 'workFailed'], (entry) => isWhileHeld(entry) && entry.id < started.id) !== undefined;
  const requests = run.all('messageSent', (entry) => {
    const { message } = entry.data;
    return isWhileHeld(entry) && 'receipt' in message && message.receipt === receipt;
  });
  const release = requests.find(
    ({ data: { message } }) => message.kind === 'release' && message.handBack !== undefined,
  );
  const handedBack =
    release && run.last(['batchFailed', 'jobsReleased'], ({ address, id }) => address === worker && id < release.id);
  return { sent, arrived, ignored, started, ended, crashed, handedBack, wasBuffered, requests };
}

/** The `store` message that produced a result, and the delivery that it belongs to. */
export function findResultSource(effect: Entry<'effectApplied'>, run: WorkQueueHistory) {
  for (const entry of run.getCausalChain(effect)) {
    if (entry.kind !== 'messageSent' || entry.data.message.kind !== 'store') continue;
    // The key is built by `attemptKey`.
    const [itemId, messageId, receiveCount] = entry.data.message.key.split('.').map(Number);
    const delivery = run.last(
      'itemDelivered',
      ({ id, data }) => id < entry.id && data.messageId === messageId && data.receiveCount === receiveCount,
    );
    return itemId === effect.data.itemId && delivery !== undefined ? { sent: entry, delivery } : undefined;
  }
  return undefined;
}
