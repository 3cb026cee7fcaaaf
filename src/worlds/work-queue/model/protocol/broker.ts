import { createDeque, emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { SubmitReply, SubmitRequest } from '../../../common/model/messages.ts';
import { isFair, type Params } from '../parameters.ts';
import type { BrokerFact } from './facts.ts';
import type { BrokerReply, BrokerRequest, FromDeadLetterQueue, ToDeadLetterQueue } from './messages.ts';
import type { DeadLetter, LastFailure, QueueMessage } from './queueMessage.ts';
import type { TokenBucket } from './tokenBucket.ts';

export type BrokerSpec = {
  data: BrokerData;
  params: Params;
  receives: SubmitRequest | BrokerRequest | FromDeadLetterQueue;
  sends: SubmitReply | BrokerReply | ToDeadLetterQueue;
  facts: BrokerFact;
  commands: never;
  /**
   * `hidden`: a visibility timeout or retry delay. `expire`: a retention period. `poll`: a long poll. `letter`: resends a dead
   * letter. `due`: a delivery of a replayed log. `token`: the dispatch rate allows the next delivery.
   */
  timers: 'hidden' | 'expire' | 'poll' | 'letter' | 'due' | 'token';
  disk: BrokerDisk;
};

/** Message counters. Conservation: enqueued = present + deleted + deadLettered + expired. */
export type BrokerCounts = {
  readonly enqueued: number;
  readonly deleted: number;
  readonly deadLettered: number;
  readonly expired: number;
};

/** The durable part of the broker: the queue itself. */
export type BrokerDisk = {
  /** Everything in the queue: ready, delayed and in flight. */
  readonly messages: PersistentMap<number, QueueMessage>;
  /** The ids of the ready messages, in the order in which they will be delivered. */
  readonly readyQueue: PersistentDeque<number>;
  /** How many messages of the queue carry each job. */
  readonly byItem: PersistentMap<number, number>;
  /** Dead letters on their way to the dead-letter queue, kept until it confirms them. */
  readonly outgoing: PersistentMap<number, DeadLetter>;
  readonly inFlight: number;
  readonly delayed: number;
  /** FIFO groups that have to wait, each with the number of its hidden messages (in flight or delayed). */
  readonly hiddenByGroup: PersistentMap<number, number>;
  /** Deduplication: until when a copy of a job is dropped, by job, and the jobs by age. */
  readonly remembered: PersistentMap<number, Micros>;
  readonly rememberedByAge: PersistentDeque<number>;
  readonly nextMessageId: number;
  readonly nextReceipt: number;
  readonly counts: BrokerCounts;
};

/** A pending long poll for up to `most` jobs. */
export type Waiter = { readonly from: Address; readonly requestId: number; readonly most: number };

export type BrokerData = BrokerDisk & {
  /** Only in memory: a crash of the broker loses it. */
  readonly waiters: readonly Waiter[];
  /** The tokens of the dispatch rate. Only in memory. */
  readonly bucket?: TokenBucket;
  /** While a log is replayed: the ids of the messages that are due, by the worker that got them in the log. Only in memory. */
  readonly called?: PersistentMap<Address, readonly number[]> | undefined;
};

export function emptyQueue(): BrokerDisk {
  return {
    messages: emptyMap(),
    readyQueue: emptyDeque(),
    byItem: emptyMap(),
    outgoing: emptyMap(),
    inFlight: 0,
    delayed: 0,
    hiddenByGroup: emptyMap(),
    remembered: emptyMap(),
    rememberedByAge: emptyDeque(),
    nextMessageId: 1,
    nextReceipt: 1,
    counts: { enqueued: 0, deleted: 0, deadLettered: 0, expired: 0 },
  };
}

/** Whether the queue has reached its capacity (ready, delayed and in flight); `queueCapacity` 0 = no limit. */
export function isFull(queue: BrokerDisk, { queueCapacity }: Params): boolean {
  return queueCapacity > 0 && queue.messages.size >= queueCapacity;
}

/** The ids of the ready messages. A fair queue delivers those of a bulk import last. */
export function getDeliveryOrder({ readyQueue, messages }: BrokerDisk, params: Params): PersistentDeque<number> {
  if (!isFair(params)) return readyQueue;
  const rank = (id: number) => Number(messages.get(id)?.item.isBulk ?? false);
  return createDeque([...readyQueue].sort((a, b) => rank(a) - rank(b)));
}

/** The fields of a message that a failure changes. */
export function withFailure(message: QueueMessage, failure: LastFailure): Partial<QueueMessage> {
  return { lastFailure: failure, firstFailureMicros: message.firstFailureMicros ?? failure.atMicros };
}
