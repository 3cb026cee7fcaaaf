import type { Address } from '#engine/simulation/kernel/types.ts';
import type { JobFact } from '../../../common/model/world.ts';
import type { Token } from './messages.ts';
import type { EndOfLeadership, ExpiryJudge } from './types.ts';

/*
 * The facts that this world's processes write to the trace. Kinds and field names are part of the trace: don't rename them.
 */

/** By a coordinator. */
export type CoordinatorFact =
  | { readonly kind: 'campaigned' }
  | { readonly kind: 'leadershipBegan'; readonly token: Token }
  | { readonly kind: 'leadershipEnded'; readonly token: Token; readonly because: EndOfLeadership }
  /** `phi`: the suspicion level, where the detector accrues. */
  | { readonly kind: 'leaderSuspected'; readonly who: Address; readonly phi?: number }
  | { readonly kind: 'suspicionWrong'; readonly who: Address }
  | { readonly kind: 'assignmentPrepared'; readonly jobId: number; readonly token: Token }
  /** A standby has seen no change for a whole lease (`judgedBy: 'standby'`). */
  | { readonly kind: 'leaseExpired'; readonly holder: Address; readonly judgedBy: ExpiryJudge };

/** By the lock service. */
export type LockServiceFact =
  | { readonly kind: 'leaseGranted'; readonly token: Token; readonly holder: Address }
  | { readonly kind: 'leaseRenewed'; readonly token: Token; readonly holder: Address }
  | { readonly kind: 'leaseReleased'; readonly token: Token; readonly holder: Address }
  | { readonly kind: 'leaseExpired'; readonly holder: Address; readonly judgedBy: ExpiryJudge }
  | { readonly kind: 'lockDelayBegan'; readonly forMs: number }
  | { readonly kind: 'lockDelayEnded' }
  | { readonly kind: 'watchFired'; readonly to: Address };

/** By storage. */
export type StorageFact =
  | {
      readonly kind: 'writeAccepted';
      readonly jobId: number;
      readonly worker: Address;
      readonly token: Token;
      readonly from: Address;
    }
  | {
      readonly kind: 'writeRefused';
      readonly jobId: number;
      readonly token: Token;
      readonly highestToken: Token;
      readonly from: Address;
      /** A learner's rule refused it. */
      readonly byRule?: true;
    };

/** By the job board: a job was added to the list; it is assigned. */
export type JobBoardFact =
  { readonly kind: 'jobAdded'; readonly jobId: number } | { readonly kind: 'jobAssigned'; readonly jobId: number };

/** By a worker. */
export type WorkerFact =
  { readonly kind: 'workStarted'; readonly jobId: number } | { readonly kind: 'workSucceeded'; readonly jobId: number };

export type ElectionFact = CoordinatorFact | LockServiceFact | StorageFact | JobBoardFact | WorkerFact | JobFact;
