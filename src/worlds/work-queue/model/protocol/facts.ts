import type { Address } from '#engine/simulation/kernel/types.ts';
import type { ItemRefusedFact } from '../../../common/model/messages.ts';
import type { DeleteReason, LeaseRequest } from './messages.ts';
import type { AfterFailure } from './retryStrategy.ts';

/* The facts of the work queue. Kinds and field names are part of the trace: don't rename them. */

export type BrokerFact =
  | ItemRefusedFact
  | Readonly<
      | { kind: 'itemEnqueued'; itemId: number; messageId: number; redriven: boolean }
      | { kind: 'submissionDeduplicated'; itemId: number }
      | { kind: 'itemDelivered'; itemId: number; messageId: number; receiveCount: number; to: Address }
      | { kind: 'itemDeleted'; itemId: number; messageId: number; by: Address; why: DeleteReason }
      | { kind: 'itemReleased'; itemId: number; messageId: number; delayMs: number; reason: string; by: Address }
      /** The delay after a release is over. */
      | { kind: 'itemVisible'; itemId: number; messageId: number }
      | { kind: 'visibilityChanged'; itemId: number; messageId: number; timeoutMs: number; by: Address }
      | { kind: 'visibilityExpired'; itemId: number; messageId: number; holder: Address }
      | {
          kind: 'staleReceiptRefused';
          itemId: number;
          messageId: number;
          operation: LeaseRequest['kind'];
          from: Address;
        }
      | { kind: 'itemDeadLettered'; itemId: number; messageId: number; reason: string; receives: number }
      /** The retention period is over. */
      | { kind: 'itemExpired'; itemId: number; messageId: number }
    >;

export type DeadLetterFact = Readonly<
  | { kind: 'letterArrived'; itemId: number; messageId: number; reason: string; receives: number }
  | { kind: 'letterRedriven'; itemId: number; messageId: number }
  | { kind: 'letterExpired'; itemId: number; messageId: number }
>;

export type PhotoStoreFact = Readonly<
  /** `isOverRate`: it is refused because of the rate limit. */
  | { kind: 'callArrived'; itemId: number; from: Address; serves: boolean; isOverRate?: true }
  | { kind: 'callRefused'; itemId: number; from: Address }
  | { kind: 'outageBegan' }
  | { kind: 'outageEnded' }
>;

export type WorkerFact = Readonly<
  | { kind: 'workStarted'; itemId: number; attempt: number; receiveCount: number }
  /** `awaitsBatch`: the job is not deleted yet, because its batch has more jobs. */
  | { kind: 'workFinished'; itemId: number; attempt: number; awaitsBatch?: true }
  | {
      kind: 'workFailed';
      itemId: number;
      attempt: number;
      reason: string;
      decision: AfterFailure['do'];
      /** The job is part of a batch, so it does not return before its visibility timeout ends. */
      keepsTimeout?: true;
      delayMs?: number;
    }
  | { kind: 'deliveryAbandoned'; itemId: number }
  | { kind: 'deliveryIgnored'; itemId: number }
  /** Job `itemId` has failed, so the other jobs of its batch go back to the queue. */
  | { kind: 'batchFailed'; itemId: number; doneIds: readonly number[]; unstartedIds: readonly number[] }
  | { kind: 'signalIgnored' }
  /** The worker stops an attempt, because its grace period is nearly over. */
  | { kind: 'workInterrupted'; itemId: number; attempt: number }
  /** The worker releases these jobs, because it is shutting down. */
  | { kind: 'jobsReleased'; itemIds: readonly number[] }
>;
