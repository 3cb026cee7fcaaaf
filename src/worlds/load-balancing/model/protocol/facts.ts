import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import type { JobCopy } from './job.ts';
import type { PolicyId } from './policies/policy.ts';
import type { CHOOSE_WORKER } from './rules.ts';

/*
 * The facts of this world. Kinds and field names are part of the trace: don't rename them.
 */

/** How a client's attempt ended. */
export type ClientAttemptOutcome = 'clientAnswered' | 'clientRefused' | 'clientGaveUp';

export type ClientFact = Readonly<
  | { kind: 'itemCreated'; itemId: number; name: string; size: number; isVideo: boolean; cpus?: number }
  /** `attempt` is the attempt that has just ended. */
  | { kind: 'retryPlanned'; itemId: number; attempt: number; after: ClientAttemptOutcome; afterMicros: Micros }
  | ({ kind: 'jobRetried' } & JobCopy)
  /** The client's last attempt has ended. Only `clientAnswered` has `isDone`. */
  | { kind: ClientAttemptOutcome; itemId: number; isDone?: boolean; isOverBudget?: true }
>;

/** A worker that the policy compared, by its number. */
type Candidate = Readonly<{ worker: number; unfinished: number }>;

/**
 * A planned stop has failed a job, and its client gets an error (HTTP 502). The job reached a worker that was `refusing`
 * new jobs or was already `down`, or the worker was `killed` while it had the job. Only `refusing` is noted by the worker.
 * With `isUnhealthy`, the stop was not planned, but a restart after failed health checks.
 * After a process crash, the job's connection was `reset` or `refused`.
 */
export type ConnectionFailed = Readonly<
  {
    kind: 'connectionFailed';
    worker: Address;
    reason: 'refusing' | 'down' | 'killed' | 'reset' | 'refused';
    isUnhealthy?: true;
  } & JobCopy
>;

export const isFromProcessCrash = ({ reason }: Pick<ConnectionFailed, 'reason'>): boolean =>
  reason === 'reset' || reason === 'refused';

export const isFromPlannedStop = (failure: Pick<ConnectionFailed, 'reason' | 'isUnhealthy'>): boolean =>
  !failure.isUnhealthy && !isFromProcessCrash(failure);

/** The dispatcher no longer counts a job, because the job or its reply was lost. */
export type SlotFreed = Readonly<{ kind: 'slotFreed'; worker: Address; reason: 'reset' | 'timeout' } & JobCopy>;

export type DispatcherFact = Readonly<
  /** `had`: the worker's unfinished jobs before this one. Only `twoChoices` has `looked`. */
  | ({
      kind: 'jobDispatched';
      to: Address;
      policy: PolicyId | Params['nodeScoring'] | 'connection' | typeof CHOOSE_WORKER.name;
      had: number;
      looked?: readonly Candidate[];
      /** The long-lived connection that it used. */
      connection?: number;
    } & JobCopy)
  | ({ kind: 'jobRefused'; open: number; limit: number; hasNoWorker?: true } & JobCopy)
  /** `free`: the free CPUs of each node that is available. */
  | ({ kind: 'podPending'; cpus: number; free: readonly number[] } & JobCopy)
  | { kind: 'connectionOpened'; connection: number; worker: Address }
  | ({ kind: 'jobHeldBack'; open: number; limit: number } & JobCopy)
  /** `isAgain`: the test job of a half-open breaker failed. */
  | { kind: 'breakerOpened'; worker: Address; isAgain: boolean }
  /** The breaker's timeout is over. The job goes on, and its client is not told. */
  | ({ kind: 'replyTimedOut'; worker: Address } & JobCopy)
  | { kind: 'breakerTested'; worker: Address; itemId: number }
  | { kind: 'breakerClosed'; worker: Address }
  | { kind: 'checkFailed'; worker: Address; inARow: number; isRefused?: true }
  | { kind: 'workerTakenOut'; worker: Address }
  /** `wasStarting`: it failed its checks before it was ready. */
  | { kind: 'workerReplaced'; worker: Address; wasStarting?: true }
  | { kind: 'workerTakenBack'; worker: Address }
  /** The dispatcher has learned of a planned stop, and sends the worker no more jobs. */
  | { kind: 'workerDeregistered'; worker: Address }
  /** A deregistered worker is back. The unfinished jobs of a replacement count from zero. */
  | { kind: 'workerRegistered'; worker: Address; isReplacement?: true }
  | ConnectionFailed
  | SlotFreed
  | { kind: 'scaled'; from: number; to: number; unfinished: number }
>;

export type WorkerFact = Readonly<
  | ({ kind: 'workStarted'; size: number; cpus?: number } & JobCopy)
  | ({ kind: 'workFinished'; cpus?: number } & JobCopy)
  | ({ kind: 'workFailed'; cpus?: number } & JobCopy)
  | ({ kind: 'jobStolen'; from: Address } & JobCopy)
  | { kind: 'workerReady' }
  | ConnectionFailed
>;

/** `times`: how many results of this job have arrived, including this one. */
export type ResultsFact = Readonly<{ kind: 'effectApplied'; itemId: number; by: Address; times: number }>;

export type DistributionFact = ClientFact | DispatcherFact | WorkerFact | ResultsFact;
