import type { Address, Micros } from '#engine/simulation/kernel/types.ts';

/** A request to the replicated state: to its work queue, or to its small key-value store. */
export type Operation =
  /** Opens a session. Its number is the index of its entry (dissertation §6.3). */
  | { readonly op: 'register' }
  /** Submits a job. If the same `idempotencyKey` comes twice, there is only one job. */
  | { readonly op: 'submit'; readonly jobId: number; readonly idempotencyKey?: string }
  /** Gets the first waiting job, with a receipt. The queue hides the job until the visibility timeout ends. */
  | { readonly op: 'receive' }
  | { readonly op: 'complete'; readonly position: number; readonly receipt: number }
  /** Returns a job to the queue. After `maxReceiveCount` deliveries it goes to the dead-letter queue, with the reason. */
  | { readonly op: 'fail'; readonly position: number; readonly receipt: number; readonly reason: string }
  | { readonly op: 'write'; readonly key: string; readonly value: number }
  | { readonly op: 'compareAndSet'; readonly key: string; readonly expected: number | null; readonly value: number }
  /** Does not go through the log. The reads are by read index, by lease, or stale (dissertation §6.4). */
  | { readonly op: 'read'; readonly key: string };

/** The result of an operation. */
export type Result =
  | { readonly session: number }
  /** `position` is the index of the entry that submitted the job. It differs if the same job was submitted twice. */
  | { readonly position: number; readonly isDuplicate: boolean }
  | { readonly jobId: number; readonly position: number; readonly receipt: number; readonly receiveCount: number }
  | { readonly isEmpty: true }
  /** False: the receipt was out of date, and nothing changed. */
  | { readonly isAccepted: boolean }
  | { readonly value: number | null }
  | { readonly isSet: boolean; readonly value: number | null };

/** An operation as it stands in the log. */
export type ClientCommand = {
  readonly client: Address;
  readonly number: number;
  readonly session: number | undefined;
  readonly firstOpenNumber: number;
  readonly operation: Operation;
  /** The leader's clock when it added the entry. The state machine uses no other time, so all copies agree. */
  readonly atMicros: Micros;
  /** The parameters at the time when the entry was added, so that all copies agree even if a parameter changes. */
  readonly visibilityTimeoutMicros: Micros;
  readonly maxReceiveCount: number;
};
