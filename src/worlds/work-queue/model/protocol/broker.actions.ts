import { emptyMap } from '#engine/simulation/kernel/persistentMap.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { VISIBILITY_TIMEOUT_REASON } from '../../../common/model/workItem.ts';
import { type BrokerData, type BrokerSpec, emptyQueue, withFailure } from './broker.ts';
import { BrokerTransaction } from './brokerTransaction.ts';
import type { LeaseRequest, ReceiptHandle } from './messages.ts';
import type { HandBack, QueueMessage } from './queueMessage.ts';
import { getTimerId } from './timers.ts';

type Result = ResultOf<BrokerSpec>;

function sortById<M extends { readonly messageId: number }>(messages: Iterable<M>): M[] {
  return [...messages].sort((a, b) => a.messageId - b.messageId);
}

/** Recovers from the disk. Hidden messages stay hidden until their time is over, by the broker's own clock. */
export function boot(_: BrokerData, { disk = emptyQueue(), env }: EventOf<BrokerSpec, 'boot'>): Result {
  const data: BrokerData = { ...disk, waiters: [] };
  const tx = new BrokerTransaction(data, env);
  const now = env.nowMicros;
  const { retentionMs } = env.parameters;
  // Sorted, so that timers that fire at the same instant have a fixed order.
  for (const { messageId, state, visibleMicros, enqueuedMicros } of sortById(disk.messages.values())) {
    if (state !== 'ready') tx.startTimer(`hidden:${messageId}`, visibleMicros - now);
    if (retentionMs > 0) tx.startTimer(`expire:${messageId}`, enqueuedMicros + msToMicros(retentionMs) - now);
  }
  for (const deadLetter of sortById(disk.outgoing.values())) tx.sendDeadLetter(deadLetter);
  return { data, effects: tx.commit().effects };
}

export function dispatch(broker: BrokerData, { env }: BaseEvent<BrokerSpec>): Result {
  const tx = new BrokerTransaction(broker, env);
  tx.dispatch();
  return tx.commit();
}

// ————— enqueueing —————

export function acceptSubmission(broker: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'submit'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const { item, tries } = message;
  if (tx.deduplicate(item)) {
    tx.note({ kind: 'submissionDeduplicated', itemId: item.id });
    tx.send(from, { kind: 'submitted', key: `${item.id}.again.${tries}`, itemId: item.id });
    return tx.commit();
  }
  const { messageId } = tx.enqueue(item, false);
  tx.send(from, { kind: 'submitted', key: `${item.id}.${messageId}`, itemId: item.id });
  tx.dispatch();
  return tx.commit();
}

export function refuseSubmission(broker: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'submit'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const { item, tries } = message;
  tx.note({ kind: 'itemRefused', itemId: item.id, from });
  tx.send(from, { kind: 'submissionRefused', key: `${item.id}.${tries}`, itemId: item.id, tries });
  return tx.commit();
}

/** A dead letter comes back as a new message, with a new id and a new enqueue time (SQS, dead-letter queue redrive). */
export function acceptRedrive(broker: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'redrive'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const { item, letterId: deadLetterId } = message;
  const { messageId } = tx.enqueue(item, true);
  tx.send(from, { kind: 'redriven', key: `${deadLetterId}.${messageId}`, letterId: deadLetterId });
  tx.dispatch();
  return tx.commit();
}

// ————— polling —————

export function startPoll(broker: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'receive'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const { requestId, waitMs, most = 1 } = message;
  // A request that a newer one of the same worker has overtaken gets no reply.
  if (tx.waiters.some((waiter) => waiter.from === from && waiter.requestId > requestId)) return tx.commit();
  tx.waiters = [...tx.waiters.filter((waiter) => waiter.from !== from), { from, requestId, most }];
  tx.dispatch();
  if (tx.waiters.some((waiter) => waiter.from === from)) {
    if (waitMs > 0) tx.startTimer(`poll:${from}`, msToMicros(waitMs));
    else replyEmpty(tx, from);
  }
  return tx.commit();
}

/** A draining worker cancels its long poll. */
export function cancelPoll(broker: BrokerData, { from, env }: EventOf<BrokerSpec, 'stopAsking'>): Result {
  const tx = new BrokerTransaction(broker, env);
  tx.cancelTimer(`poll:${from}`);
  replyEmpty(tx, from);
  return tx.commit();
}

export function expirePoll(broker: BrokerData, { name, env }: EventOf<BrokerSpec, 'timer.poll'>): Result {
  const tx = new BrokerTransaction(broker, env);
  replyEmpty(tx, name.slice('poll:'.length));
  return tx.commit();
}

function replyEmpty(tx: BrokerTransaction, worker: Address): void {
  const waiter = tx.waiters.find(({ from }) => from === worker);
  if (waiter === undefined) return;
  tx.waiters = tx.waiters.filter((other) => other !== waiter);
  tx.send(worker, { kind: 'nothing', requestId: waiter.requestId });
}

// ————— settling —————

/**
 * Returns the message that a receipt belongs to, or refuses the request. Only the latest receipt of a message in flight is
 * valid. (SQS may ignore older ones, Service Bus reports a lost lock, Pub/Sub refuses old ack ids.)
 */
function checkReceipt(tx: BrokerTransaction, request: LeaseRequest, from: Address): QueueMessage | undefined {
  const { kind: operation, key, itemId, messageId, receipt } = request;
  const leased = tx.queue.messages.get(messageId);
  const isLatest = leased?.receipt === receipt && leased.state === 'inFlight';
  const acceptsStaleReceipt = operation === 'delete' && tx.env.parameters.lateDeleteAccepted;
  if (leased !== undefined && (isLatest || acceptsStaleReceipt)) return leased;
  tx.note({ kind: 'staleReceiptRefused', itemId, messageId, operation, from });
  tx.send(from, { kind: 'refused', key: `${key}.${operation}`, operation, itemId, messageId, receipt });
  return undefined;
}

function getReplyKey({ item, messageId }: QueueMessage, { receipt }: ReceiptHandle): string {
  return `${item.id}.${messageId}.${receipt}`;
}

function confirmRemoval(tx: BrokerTransaction, leased: QueueMessage, handle: ReceiptHandle, to: Address): void {
  const { messageId, receipt } = handle;
  tx.send(to, { kind: 'deleted', key: getReplyKey(leased, handle), itemId: leased.item.id, messageId, receipt });
}

/** Ack. */
export function deleteMessage(broker: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'delete'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const leased = checkReceipt(tx, message, from);
  if (leased === undefined) return tx.commit();
  const { messageId, item } = leased;
  tx.remove(leased, 'deleted');
  tx.note({ kind: 'itemDeleted', itemId: item.id, messageId, by: from, why: message.why });
  confirmRemoval(tx, leased, message, from);
  // In a FIFO queue the next job of this group can now be delivered.
  tx.dispatch();
  return tx.commit();
}

/** Nack. */
export function releaseMessage(broker: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'release'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const leased = checkReceipt(tx, message, from);
  if (leased === undefined) return tx.commit();
  const { messageId, item } = leased;
  const { reason, handBack, keepsTimeout } = message;
  const delayMs = Math.max(message.delayMs, keepsTimeout ? microsToMs(leased.visibleMicros - env.nowMicros) : 0);
  const changes = {
    ...withFailure(leased, { reason, atMicros: env.nowMicros, by: from }),
    ...countHandBack(leased, handBack),
    lastDelayMs: message.delayMs,
  };
  if (delayMs > 0) tx.delay(leased, delayMs, changes);
  else tx.requeue(leased, changes);
  tx.note({ kind: 'itemReleased', itemId: item.id, messageId, delayMs, reason, by: from });
  tx.send(from, { kind: 'released', key: getReplyKey(leased, message), itemId: item.id });
  tx.dispatch();
  return tx.commit();
}

function countHandBack(
  { handBacks = { started: 0, unstarted: 0 } }: QueueMessage,
  progress: HandBack | undefined,
): Pick<QueueMessage, 'handBacks'> {
  return progress === undefined ? {} : { handBacks: { ...handBacks, [progress]: handBacks[progress] + 1 } };
}

export function changeVisibility(
  broker: BrokerData,
  { message, from, env }: EventOf<BrokerSpec, 'changeVisibility'>,
): Result {
  const tx = new BrokerTransaction(broker, env);
  const leased = checkReceipt(tx, message, from);
  if (leased === undefined) return tx.commit();
  const { messageId, item } = leased;
  const { timeoutMs, beat } = message;
  tx.changeVisibility(leased, timeoutMs);
  tx.note({ kind: 'visibilityChanged', itemId: item.id, messageId, timeoutMs, by: from });
  tx.send(from, { kind: 'visibilityChanged', key: `${getReplyKey(leased, message)}.${beat}`, itemId: item.id });
  return tx.commit();
}

export function deadLetterMessage(
  broker: BrokerData,
  { message, from, env }: EventOf<BrokerSpec, 'deadLetter'>,
): Result {
  const tx = new BrokerTransaction(broker, env);
  const leased = checkReceipt(tx, message, from);
  if (leased === undefined) return tx.commit();
  const { reason, attempt } = message;
  const failed = { ...leased, ...withFailure(leased, { reason, atMicros: env.nowMicros, by: from }) };
  tx.deadLetter(failed, reason, attempt);
  if (message.needsReply) confirmRemoval(tx, leased, message, from);
  tx.dispatch();
  return tx.commit();
}

// ————— timeouts —————

/** The visibility timeout of a message has expired, or its retry delay is over. */
export function makeVisible(broker: BrokerData, { name, env }: EventOf<BrokerSpec, 'timer.hidden'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const hidden = broker.messages.get(getTimerId(name));
  if (hidden === undefined) return tx.commit();
  const { messageId, item, holder } = hidden;
  if (hidden.state === 'inFlight') {
    const failure = { reason: VISIBILITY_TIMEOUT_REASON, atMicros: env.nowMicros, by: holder };
    tx.requeue(hidden, { ...withFailure(hidden, failure), lastDelayMs: 0 });
    tx.note({ kind: 'visibilityExpired', itemId: item.id, messageId, holder });
  } else {
    tx.requeue(hidden, {});
    tx.note({ kind: 'itemVisible', itemId: item.id, messageId });
  }
  tx.dispatch();
  return tx.commit();
}

/** The retention period of a message is over. */
export function expireMessage(broker: BrokerData, { name, env }: EventOf<BrokerSpec, 'timer.expire'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const expired = broker.messages.get(getTimerId(name));
  if (expired === undefined) return tx.commit();
  tx.remove(expired, 'expired');
  tx.note({ kind: 'itemExpired', itemId: expired.item.id, messageId: expired.messageId });
  tx.dispatch();
  return tx.commit();
}

// ————— dead letters —————

export function resendDeadLetter(broker: BrokerData, { name, env }: EventOf<BrokerSpec, 'timer.letter'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const deadLetter = broker.outgoing.get(getTimerId(name));
  if (deadLetter !== undefined) tx.sendDeadLetter(deadLetter);
  return tx.commit();
}

export function confirmDeadLetter(broker: BrokerData, { message, env }: EventOf<BrokerSpec, 'letterKept'>): Result {
  const tx = new BrokerTransaction(broker, env);
  tx.confirmDeadLetter(message.letterId);
  return tx.commit();
}

// ————— replaying a log —————

/** The log delivered this message at this moment. */
export function replayDelivery(broker: BrokerData, { name, env }: EventOf<BrokerSpec, 'timer.due'>): Result {
  const tx = new BrokerTransaction(broker, env);
  const due = broker.messages.get(getTimerId(name));
  if (due?.state === 'ready') tx.assignAsRecorded(due);
  return tx.commit();
}

/** The run no longer follows the log, so any waiting worker can get the next job. */
export function endReplay(broker: BrokerData, { env }: BaseEvent<BrokerSpec>): Result {
  const tx = new BrokerTransaction(broker, env);
  if (tx.assigned !== undefined) {
    tx.assigned = emptyMap();
    tx.dispatch();
  }
  return tx.commit();
}
