import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import type { PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { emptyMap } from '#engine/simulation/kernel/persistentMap.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Env, Micros } from '#engine/simulation/kernel/types.ts';
import type { EffectOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { RecordedAttempt } from '../../../common/model/recordedJobs.ts';
import { type ImageWorkItem, VISIBILITY_TIMEOUT_REASON } from '../../../common/model/workItem.ts';
import { isFair, type Params } from '../parameters.ts';
import { NEVER_MICROS } from './asRecorded.ts';
import type { BrokerCounts, BrokerData, BrokerDisk, BrokerSpec, Waiter } from './broker.ts';
import { DEAD_LETTER_QUEUE } from './deadLetterQueue.ts';
import type { BrokerFact } from './facts.ts';
import { countAttempts, type DeadLetter, type Delivery, type QueueMessage } from './queueMessage.ts';
import { replyTimeoutMs } from './timers.ts';
import { applyLimit, getDispatchLimit, getTokenWaitMicros, type TokenBucket, takeToken } from './tokenBucket.ts';

type Effect = EffectOf<BrokerSpec>;
type TimerName = `${BrokerSpec['timers']}:${string}`;

/** An unacknowledged dead letter is resent after this long, or later on slow links. */
const MIN_DEAD_LETTER_TIMEOUT_MS = 2_000;

/** In a replay, the key of the due messages that are reserved for no particular worker. */
const ANY_WORKER: Address = 'any-worker';

/**
 * Collects the changes and effects of one event, on a copy of the queue. Timers start at once. Replies and facts wait until the
 * change is on disk, so that the broker acknowledges nothing that a crash could undo.
 */
export class BrokerTransaction {
  readonly queue: BrokerDisk;
  waiters: readonly Waiter[];
  assigned: BrokerData['called'];
  private bucket: TokenBucket | undefined;
  private isDirty = false;
  private readonly timers: Effect[] = [];
  private readonly afterSync: Effect[] = [];

  constructor(
    data: BrokerData,
    readonly env: Env<Params>,
  ) {
    this.queue = copyQueue(data);
    this.waiters = data.waiters;
    this.assigned = data.called;
    this.bucket = data.bucket;
  }

  /** The queue for writing. Marks the transaction as dirty. */
  private get draft(): MutableCopy<BrokerDisk> {
    this.isDirty = true;
    return this.queue;
  }

  commit(): ResultOf<BrokerSpec> {
    const next = toBrokerData(this.queue, this.waiters, this.assigned, this.bucket);
    if (!this.isDirty) return { next, effects: [...this.timers, ...this.afterSync] };
    return { next, effects: [...this.timers, { kind: 'persist', disk: this.queue, then: this.afterSync }] };
  }

  send(to: Address, message: BrokerSpec['sends']): void {
    this.afterSync.push({ kind: 'send', to, message });
  }

  note(fact: BrokerFact): void {
    this.afterSync.push({ kind: 'note', fact });
  }

  startTimer(name: TimerName, afterMicros: Micros): void {
    this.timers.push({ kind: 'startTimer', name, afterMicros: Math.max(0, afterMicros) });
  }

  cancelTimer(name: TimerName): void {
    this.timers.push({ kind: 'cancelTimer', name });
  }

  // ————— enqueueing —————

  /** A new message for a job, at the end of the queue. */
  enqueue(item: ImageWorkItem, redriven: boolean): QueueMessage {
    const now = this.env.nowMicros;
    const queue = this.draft;
    const message: QueueMessage = {
      messageId: queue.nextMessageId,
      item,
      enqueuedMicros: now,
      receiveCount: 0,
      state: 'ready',
      hiddenMicros: now,
      visibleMicros: now,
      receipt: 0,
      holder: '',
      lastDelayMs: 0,
      firstFailureMicros: undefined,
      lastFailure: undefined,
      redriven,
    };
    queue.messages = queue.messages.set(message.messageId, message);
    queue.readyQueue = queue.readyQueue.pushBack(message.messageId);
    queue.byItem = queue.byItem.update(item.id, (count) => (count ?? 0) + 1);
    queue.nextMessageId += 1;
    this.count('enqueued');
    const { retentionMs } = this.env.parameters;
    if (retentionMs > 0) this.startTimer(`expire:${message.messageId}`, msToMicros(retentionMs));
    this.scheduleRecordedDelivery(message);
    this.note({ kind: 'itemEnqueued', itemId: item.id, messageId: message.messageId, redriven });
    return message;
  }

  private count(counter: keyof BrokerCounts): void {
    const counts = copyCounts(this.queue.counts);
    counts[counter] += 1;
    this.draft.counts = counts;
  }

  /**
   * Records a submission, and returns whether it is a duplicate within the deduplication window. The
   * window lasts even if the job was delivered and deleted (SQS FIFO, key terms). It concerns submissions only and does
   * not make a consumer idempotent.
   */
  deduplicate(item: ImageWorkItem): boolean {
    const windowMs = this.env.parameters.deduplicationMs;
    if (windowMs === 0) return false;
    const now = this.env.nowMicros;
    let { remembered, rememberedByAge } = this.queue;
    for (let oldest = rememberedByAge.front; oldest !== undefined; oldest = rememberedByAge.front) {
      if ((remembered.get(oldest) ?? 0) > now) break;
      remembered = remembered.delete(oldest);
      rememberedByAge = rememberedByAge.popFront()![1];
    }
    const isDuplicate = remembered.has(item.id);
    if (!isDuplicate) {
      remembered = remembered.set(item.id, now + msToMicros(windowMs));
      rememberedByAge = rememberedByAge.pushBack(item.id);
    }
    this.draft.remembered = remembered;
    this.draft.rememberedByAge = rememberedByAge;
    return isDuplicate;
  }

  // ————— delivering —————

  /** Delivers ready messages to waiting workers, first come, first served. Does not wait for a batch to fill. */
  dispatch(): void {
    if (this.env.parameters.asRecorded) return this.dispatchAsRecorded();
    for (let waiter = this.waiters[0]; waiter !== undefined; waiter = this.waiters[0]) {
      const deliveries: Delivery[] = [];
      while (deliveries.length < waiter.most) {
        const message = this.dequeueWithToken();
        if (message === undefined) break;
        deliveries.push(this.deliver(message, waiter.from));
      }
      const [first, ...others] = deliveries;
      if (first === undefined) return;
      this.sendBatch(waiter, first, others);
    }
  }

  /** Each delivery takes a token. Without one, the queue tries again when the next is due. */
  private dequeueWithToken(): QueueMessage | undefined {
    const limit = getDispatchLimit(this.env.parameters);
    if (limit === undefined) return this.dequeue();
    this.bucket = applyLimit(this.bucket, limit, this.env.elapsedMicros);
    if (this.queue.readyQueue.size === 0) return undefined;
    const waitMicros = getTokenWaitMicros(this.bucket, limit, this.env.elapsedMicros);
    if (waitMicros > 0) {
      this.startTimer('token:next', waitMicros);
      return undefined;
    }
    const message = this.dequeue();
    if (message !== undefined) this.bucket = takeToken(this.bucket, limit, this.env.elapsedMicros);
    return message;
  }

  private sendBatch(waiter: Waiter, first: Delivery, others: readonly Delivery[] = []): void {
    this.waiters = this.waiters.filter((other) => other !== waiter);
    this.cancelTimer(`poll:${waiter.from}`);
    const { item, messageId, receiveCount } = first;
    const key = `${item.id}.${messageId}.${receiveCount}`;
    const { requestId } = waiter;
    if (others.length > 0) this.send(waiter.from, { kind: 'received', key, ...first, requestId, others });
    else this.send(waiter.from, { kind: 'received', key, ...first, requestId });
  }

  // ————— replaying a log —————

  /** The attempt in the log that corresponds to the message's next delivery. */
  private getRecordedAttempt({ item, receiveCount }: QueueMessage): RecordedAttempt | undefined {
    return this.env.parameters.asRecorded ? item.recorded?.asItWas[receiveCount] : undefined;
  }

  /** A ready message waits until the time of its delivery in the log. */
  private scheduleRecordedDelivery(message: QueueMessage): void {
    const next = this.getRecordedAttempt(message);
    if (next !== undefined) this.startTimer(`due:${message.messageId}`, next.startMicros - this.env.elapsedMicros);
  }

  /** Reserves a due message for the worker that got it in the log. If the run has no such worker, any may take it. */
  assignAsRecorded(message: QueueMessage): void {
    const next = this.getRecordedAttempt(message);
    if (next === undefined) return;
    const isInPool = next.worker >= 1 && next.worker <= this.env.parameters.workers;
    const worker = isInPool ? createAddress('worker', next.worker) : ANY_WORKER;
    const assigned = this.assigned ?? emptyMap<Address, readonly number[]>();
    this.assigned = assigned.set(worker, [...(assigned.get(worker) ?? []), message.messageId]);
    this.dispatch();
  }

  private dispatchAsRecorded(): void {
    for (const waiter of this.waiters) {
      const hasOwn = this.assigned?.get(waiter.from)?.[0] !== undefined;
      const recipient = hasOwn ? waiter.from : ANY_WORKER;
      const [messageId, ...later] = this.assigned?.get(recipient) ?? [];
      if (messageId === undefined) continue;
      this.assigned = this.assigned!.set(recipient, later);
      const { readyQueue } = this.queue;
      this.draft.readyQueue =
        readyQueue.front === messageId ? readyQueue.popFront()![1] : readyQueue.filter((id) => id !== messageId);
      this.sendBatch(waiter, this.deliver(this.queue.messages.get(messageId)!, waiter.from));
    }
  }

  /** In a replay a lease expires only if the log lost the worker, and then at the time of the next attempt. */
  private getVisibilityTimeoutMicros(message: QueueMessage): Micros {
    const next = this.getRecordedAttempt(message);
    if (next === undefined) return msToMicros(this.env.parameters.visibilityTimeoutMs);
    const after = message.item.recorded!.asItWas[message.receiveCount + 1];
    if (next.end !== 'unknown' || after === undefined) return NEVER_MICROS;
    return Math.max(0, after.startMicros - this.env.elapsedMicros);
  }

  // ————— leasing —————

  /** Takes the next deliverable message off the ready list. Dead-letters those that have had too many deliveries. */
  private dequeue(): QueueMessage | undefined {
    for (let next = this.findDeliverable(); next !== undefined; next = this.findDeliverable()) {
      const [messageId, readyQueue] = next;
      this.draft.readyQueue = readyQueue;
      const message = this.queue.messages.get(messageId)!;
      const { maxReceiveCount } = this.env.parameters;
      if (maxReceiveCount === 0 || message.receiveCount < maxReceiveCount) return message;
      // The job moves when delivery m + 1 is due, so it was delivered exactly m times.
      this.deadLetter(message, message.lastFailure?.reason ?? VISIBILITY_TIMEOUT_REASON);
    }
    return undefined;
  }

  /**
   * The next message to deliver, and the other ready messages. In a FIFO queue a group has to wait while one of its
   * messages is in flight or delayed (SQS, visibility timeout).
   */
  private findDeliverable(): readonly [number, PersistentDeque<number>] | undefined {
    const { readyQueue, messages, hiddenByGroup } = this.queue;
    // SQS Developer Guide, "How Amazon SQS fair queues work".
    if (isFair(this.env.parameters))
      for (const quietId of readyQueue)
        if (!messages.get(quietId)!.item.isBulk)
          return quietId === readyQueue.front
            ? readyQueue.popFront()
            : [quietId, readyQueue.filter((id) => id !== quietId)];
    if (hiddenByGroup.size === 0) return readyQueue.popFront();
    for (const messageId of readyQueue) {
      const group = this.getGroup(messages.get(messageId)!.item);
      if (group === undefined || !hiddenByGroup.has(group))
        return [messageId, readyQueue.filter((id) => id !== messageId)];
    }
    return undefined;
  }

  /** The FIFO group of a job; undefined in a standard queue. */
  private getGroup(item: ImageWorkItem): number | undefined {
    const groups = this.env.parameters.fifoGroups;
    return groups === 0 ? undefined : item.id % groups;
  }

  private countHidden(item: ImageWorkItem, by: 1 | -1): void {
    const group = this.getGroup(item);
    if (group === undefined) return;
    const { hiddenByGroup } = this.queue;
    const count = (hiddenByGroup.get(group) ?? 0) + by;
    this.draft.hiddenByGroup = count === 0 ? hiddenByGroup.delete(group) : hiddenByGroup.set(group, count);
  }

  private deliver(message: QueueMessage, to: Address): Delivery {
    const now = this.env.nowMicros;
    const queue = this.draft;
    const timeoutMicros = this.getVisibilityTimeoutMicros(message);
    const delivered: QueueMessage = {
      ...message,
      state: 'inFlight',
      receiveCount: message.receiveCount + 1,
      hiddenMicros: now,
      visibleMicros: now + timeoutMicros,
      receipt: queue.nextReceipt,
      holder: to,
    };
    const { item, messageId, receiveCount, receipt, lastDelayMs, handBacks } = delivered;
    queue.messages = queue.messages.set(messageId, delivered);
    queue.inFlight += 1;
    queue.nextReceipt += 1;
    this.countHidden(item, 1);
    this.startTimer(`hidden:${messageId}`, timeoutMicros);
    this.note({ kind: 'itemDelivered', itemId: item.id, messageId, receiveCount, to });
    const delivery = { item, messageId, receipt, receiveCount, lastDelayMs };
    return handBacks === undefined ? delivery : { ...delivery, handBacks };
  }

  // ————— redelivery —————

  /** Makes a message that was in flight or delayed ready again. */
  requeue(message: QueueMessage, changes: Partial<QueueMessage>): void {
    // In a FIFO queue it has to stay ahead of the others in its group, so it goes to the front.
    const front = this.env.parameters.returnTo === 'front' || this.getGroup(message.item) !== undefined;
    const { messageId } = message;
    this.unhide(message);
    const queue = this.draft;
    queue.messages = queue.messages.set(messageId, { ...message, ...changes, state: 'ready' });
    queue.readyQueue = front ? queue.readyQueue.pushFront(messageId) : queue.readyQueue.pushBack(messageId);
    this.scheduleRecordedDelivery(message);
  }

  /** Hides a message for `delayMs` after a worker returned it. */
  delay(message: QueueMessage, delayMs: number, changes: Partial<QueueMessage>): void {
    const now = this.env.nowMicros;
    const visibleMicros = now + msToMicros(delayMs);
    this.unhide(message);
    const queue = this.draft;
    const delayed: QueueMessage = { ...message, ...changes, state: 'delayed', hiddenMicros: now, visibleMicros };
    queue.messages = queue.messages.set(message.messageId, delayed);
    queue.delayed += 1;
    this.countHidden(message.item, 1);
    this.startTimer(`hidden:${message.messageId}`, visibleMicros - now);
  }

  /**
   * The new timeout replaces the old one; they do not add up (AWS API reference, ChangeMessageVisibility). A request that
   * arrives at the instant of expiry is normally too late, because the timer was scheduled first.
   */
  changeVisibility(message: QueueMessage, timeoutMs: number): void {
    const now = this.env.nowMicros;
    const visibleMicros = now + msToMicros(timeoutMs);
    const changed = { ...message, hiddenMicros: now, visibleMicros };
    this.draft.messages = this.queue.messages.set(message.messageId, changed);
    this.startTimer(`hidden:${message.messageId}`, visibleMicros - now);
  }

  // ————— removal —————

  /** Takes a message out of the queue for good. */
  remove(message: QueueMessage, how: 'deleted' | 'deadLettered' | 'expired'): void {
    const { messageId, item } = message;
    const queue = this.draft;
    if (message.state === 'ready' && queue.readyQueue.size > 0)
      queue.readyQueue = queue.readyQueue.filter((id) => id !== messageId);
    this.unhide(message);
    const left = (queue.byItem.get(item.id) ?? 1) - 1;
    queue.messages = queue.messages.delete(messageId);
    queue.byItem = left === 0 ? queue.byItem.delete(item.id) : queue.byItem.set(item.id, left);
    this.count(how);
    this.cancelTimer(`expire:${messageId}`);
  }

  /**
   * Moves a message to the dead-letter queue, with its reason. The broker keeps it until the dead-letter queue has it.
   * `attempts`: how many times the job was tried, as far as the queue knows.
   */
  deadLetter(message: QueueMessage, reason: string, attempts = countAttempts(message)): void {
    const now = this.env.nowMicros;
    this.remove(message, 'deadLettered');
    const deadLetter: DeadLetter = {
      messageId: message.messageId,
      item: { ...message.item, attempts },
      reason,
      receives: message.receiveCount,
      enqueuedMicros: message.enqueuedMicros,
      firstFailureMicros: message.firstFailureMicros ?? now,
      lastFailureMicros: message.lastFailure?.atMicros ?? now,
    };
    this.draft.outgoing = this.queue.outgoing.set(deadLetter.messageId, deadLetter);
    const { receives, messageId } = deadLetter;
    this.note({ kind: 'itemDeadLettered', itemId: message.item.id, messageId, reason, receives });
    this.sendDeadLetter(deadLetter);
  }

  /** The time is part of the key, so that each sending has its own chance of getting lost, also after a restart. */
  sendDeadLetter(deadLetter: DeadLetter): void {
    const key = `${deadLetter.item.id}.${deadLetter.messageId}.${this.env.nowMicros}`;
    this.send(DEAD_LETTER_QUEUE, { kind: 'deadLetter', key, letter: deadLetter });
    const timeoutMs = replyTimeoutMs('linkMs', this.env, this.env.parameters.diskSyncMs, MIN_DEAD_LETTER_TIMEOUT_MS);
    this.startTimer(`letter:${deadLetter.messageId}`, msToMicros(timeoutMs));
  }

  confirmDeadLetter(messageId: number): void {
    if (!this.queue.outgoing.has(messageId)) return;
    this.draft.outgoing = this.queue.outgoing.delete(messageId);
    this.cancelTimer(`letter:${messageId}`);
  }

  private unhide(message: QueueMessage): void {
    if (message.state === 'ready') return;
    this.cancelTimer(`hidden:${message.messageId}`);
    this.countHidden(message.item, -1);
    if (message.state === 'inFlight') this.draft.inFlight -= 1;
    else this.draft.delayed -= 1;
  }
}

// The copies list their fields, because a spread is much slower: see `MutableCopy`.

function copyQueue(queue: BrokerDisk): MutableCopy<BrokerDisk> {
  return {
    messages: queue.messages,
    readyQueue: queue.readyQueue,
    byItem: queue.byItem,
    outgoing: queue.outgoing,
    inFlight: queue.inFlight,
    delayed: queue.delayed,
    hiddenByGroup: queue.hiddenByGroup,
    remembered: queue.remembered,
    rememberedByAge: queue.rememberedByAge,
    nextMessageId: queue.nextMessageId,
    nextReceipt: queue.nextReceipt,
    counts: queue.counts,
  };
}

function toBrokerData(
  queue: BrokerDisk,
  waiters: readonly Waiter[],
  called: BrokerData['called'],
  bucket: TokenBucket | undefined,
): BrokerData {
  const data: MutableCopy<BrokerData> = {
    messages: queue.messages,
    readyQueue: queue.readyQueue,
    byItem: queue.byItem,
    outgoing: queue.outgoing,
    inFlight: queue.inFlight,
    delayed: queue.delayed,
    hiddenByGroup: queue.hiddenByGroup,
    remembered: queue.remembered,
    rememberedByAge: queue.rememberedByAge,
    nextMessageId: queue.nextMessageId,
    nextReceipt: queue.nextReceipt,
    counts: queue.counts,
    waiters,
  };
  if (called !== undefined) data.called = called;
  if (bucket !== undefined) data.bucket = bucket;
  return data;
}

function copyCounts({ enqueued, deleted, deadLettered, expired }: BrokerCounts): MutableCopy<BrokerCounts> {
  return { enqueued, deleted, deadLettered, expired };
}
