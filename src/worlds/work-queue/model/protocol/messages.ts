import type { StoreReply, StoreRequest, SubmitReply, SubmitRequest } from '../../../common/model/messages.ts';
import type { ImageWorkItem } from '../../../common/model/workItem.ts';
import type { DeadLetter, Delivery, HandBack } from './queueMessage.ts';

/*
 * The messages and commands of the work queue. Kinds and field names are part of the trace: don't rename them.
 * Give each kind its own member of the union; `kind: 'a' | 'b'` in one member can't be narrowed.
 */

/** Identifies one delivery of a job, like an SQS receipt handle. */
export type ReceiptHandle = Readonly<{ key: string; itemId: number; messageId: number; receipt: number }>;

export type DeleteReason = 'beforeWork' | 'done' | 'givenUp';

/** From a worker to the broker. */
export type BrokerRequest = Readonly<
  /** Long poll for up to `most` jobs (default 1). */
  | { kind: 'receive'; requestId: number; waitMs: number; most?: number }
  /** Cancels the pending `receive`. */
  | { kind: 'stopAsking' }
  /** Ack. */
  | ({ kind: 'delete'; why: DeleteReason } & ReceiptHandle)
  /**
   * Nack: deliver the job again after `delayMs`. With `handBack`, the job itself has not failed. With `keepsTimeout`, it
   * stays hidden at least until its visibility timeout ends. Lambda sends nothing after a failed batch. We send this only so
   * that the queue can count attempts and give a dead letter its reason.
   */
  | ({ kind: 'release'; delayMs: number; reason: string; handBack?: HandBack; keepsTimeout?: true } & ReceiptHandle)
  /** Extends the lease. */
  | ({ kind: 'changeVisibility'; timeoutMs: number; beat: number } & ReceiptHandle)
  /** `needsReply`: the broker confirms it with `deleted`. Only a learner's program waits for that. */
  | ({ kind: 'deadLetter'; reason: string; attempt: number; needsReply?: true } & ReceiptHandle)
>;

/** The requests that need a valid receipt. */
export type LeaseRequest = Extract<BrokerRequest, ReceiptHandle>;

/** From the broker to a worker. */
export type BrokerReply = Readonly<
  /** The first job of the batch is inline, the rest are in `others`. */
  | ({ kind: 'received'; key: string; requestId: number; others?: readonly Delivery[] } & Delivery)
  | { kind: 'nothing'; requestId: number }
  | ({ kind: 'deleted' } & ReceiptHandle)
  | { kind: 'released'; key: string; itemId: number }
  | { kind: 'visibilityChanged'; key: string; itemId: number }
  /** The receipt is stale. `operation` is the kind of the request. */
  | ({ kind: 'refused'; operation: LeaseRequest['kind'] } & ReceiptHandle)
>;

/** From a worker to the photo store. */
export type PhotoStoreRequest = Readonly<{ kind: 'call'; key: string; itemId: number; attempt: number }>;

/** From the photo store to a worker. `about` is the key of the request. */
export type PhotoStoreReply = Readonly<
  | { kind: 'callDone'; key: string; about: string; itemId: number }
  | { kind: 'callRefused'; key: string; about: string; itemId: number }
>;

/** From the broker to the dead-letter queue. */
export type ToDeadLetterQueue = Readonly<
  | { kind: 'deadLetter'; key: string; letter: DeadLetter }
  /** Acknowledges a `redrive`. */
  | { kind: 'redriven'; key: string; letterId: number }
>;

/** From the dead-letter queue to the broker. `letterId` is the id that the message had in the queue. */
export type FromDeadLetterQueue = Readonly<
  /** Acknowledges a `deadLetter`. */
  | { kind: 'letterKept'; key: string; letterId: number }
  | { kind: 'redrive'; key: string; item: ImageWorkItem; letterId: number; tries: number }
>;

export type WorkQueueMessage =
  | SubmitRequest
  | SubmitReply
  | BrokerRequest
  | BrokerReply
  | ToDeadLetterQueue
  | FromDeadLetterQueue
  | PhotoStoreRequest
  | PhotoStoreReply
  | StoreRequest
  | StoreReply;

/** Sends dead letters back: only the job `item`, or all of them, at once or at a fixed rate. */
export type RedriveCommand = Readonly<{ do: 'redrive'; item?: number; ratePerSecond?: number }>;

export type BulkImportCommand = Readonly<{ do: 'bulkImport'; count: number }>;

export type PhotoStoreCommand = Readonly<{ do: 'outage' } | { do: 'recover' }>;

/** The job that a message carries, or the first of a batch. Undefined if the message only refers to a job by its id. */
export function getCarriedItem(message: WorkQueueMessage): ImageWorkItem | undefined {
  if ('item' in message) return message.item;
  return 'letter' in message ? message.letter.item : undefined;
}

/** The jobs of a batch after the first. */
export function getOtherDeliveries(message: WorkQueueMessage): readonly Delivery[] {
  return (message.kind === 'received' ? message.others : undefined) ?? [];
}
