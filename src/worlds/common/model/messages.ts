import type { Address } from '#engine/simulation/kernel/types.ts';
import type { ImageWorkItem } from './workItem.ts';

/*
 * The messages and facts of the producer and the result store. Kinds and field names are part of the trace: don't rename them.
 */

/** From a producer to the broker. `tries` counts the submissions of this job, from 1. */
export type SubmitRequest = Readonly<{ kind: 'submit'; key: string; item: ImageWorkItem; tries: number }>;

/** From the broker to a producer. */
export type SubmitReply = Readonly<
  | { kind: 'submitted'; key: string; itemId: number }
  /** The queue is full. */
  | { kind: 'submissionRefused'; key: string; itemId: number; tries: number }
>;

/** From a worker to the result store. `key` identifies the attempt. */
export type StoreRequest = Readonly<{
  kind: 'store';
  key: string;
  itemId: number;
  /** Rises with each request of the sender. The store applies a retransmission only once. */
  seq?: number;
  /** From a learner's program. The store ignores a result whose key it has seen. */
  idempotencyKey?: string;
  /** The job's place in a log. The store saves it with the result, and ignores what comes again. */
  position?: Readonly<{ log: string; offset: number }>;
}>;

/** From the result store to a worker. `about` is the key of the request. */
export type StoreReply = Readonly<{ kind: 'stored'; key: string; about: string; itemId: number }>;

/** A user submits one more job. */
export type SubmitCommand = Readonly<{ do: 'submit'; isBulk?: true }>;

export type ProducerFact = Readonly<
  | { kind: 'itemCreated'; itemId: number; imageName: string; poison: boolean; size: number; isBulk?: true }
  | { kind: 'itemAcknowledged'; itemId: number }
  | { kind: 'submissionFailed'; itemId: number; reason: string }
>;

/** Noted by a broker that refuses a submission. */
export type ItemRefusedFact = Readonly<{ kind: 'itemRefused'; itemId: number; from: Address }>;

export type ResultStoreFact = Readonly<
  /** `times`: how many results of this job have taken effect, including this one. */
  | { kind: 'effectApplied'; itemId: number; by: Address; times: number }
  | { kind: 'duplicateRecognised'; itemId: number; by: Address }
  /** The job's first result was ignored: by a learner's rule, or because the store was past its offset. */
  | { kind: 'resultIgnored'; itemId: number; by: Address }
>;
