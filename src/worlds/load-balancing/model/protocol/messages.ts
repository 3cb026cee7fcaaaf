import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Job, JobCopy } from './job.ts';

/*
 * The messages and commands of this world. Kinds and field names are part of the trace: don't rename them.
 */

export type ClientToDispatcher = Readonly<{ kind: 'upload'; key: string; job: Job }>;

/** The dispatcher is full. */
export type DispatcherToClient = Readonly<{ kind: 'refused'; key: string } & JobCopy>;

export type DispatcherToWorker = Readonly<
  | { kind: 'job'; key: string; job: Job }
  /** `check` numbers the dispatcher's health checks, from 1. */
  | { kind: 'checkHealth'; key: string; check: number }
>;

export type WorkerToDispatcher = Readonly<
  /** `isDone` is sent only if a circuit breaker or a learner's rule needs it. */
  | ({ kind: 'finished'; key: string; isDone?: boolean } & JobCopy)
  /** The sender has stolen these jobs. `itemIds` are copy ids. */
  | { kind: 'moved'; key: string; itemIds: readonly number[] }
  /** The reply to a health check. */
  | { kind: 'well'; key: string; check: number }
  /** A worker has finished its warm-up. */
  | { kind: 'ready' }
>;

/** What the platform tells the dispatcher about planned stops and connections. These notices don't cross the network. */
export type PlatformToDispatcher = Readonly<
  /** `isOverdue`: the dispatcher has restarted, and reads the current routing at once. */
  | { kind: 'workerStopping'; isOverdue?: true }
  | { kind: 'workerStarted'; isWarmingUp: boolean }
  /** Only a process crash also closes the connections of health `checks`. */
  | {
      kind: 'connectionsClosed';
      reason: 'down' | 'killed' | 'reset' | 'refused';
      jobs: readonly Job[];
      checks?: readonly number[];
    }
  /** Both lists hold copy ids. `isEarlier`: the connections fell silent before the limit was set, or during a pause. */
  | { kind: 'connectionsLost'; reset: readonly number[]; silent: readonly number[]; isEarlier: boolean }
>;

/** Work stealing: the thief's request, and the victim's reply. */
export type WorkerToWorker = Readonly<
  { kind: 'mayITake'; key: string } | { kind: 'take'; key: string; jobs: readonly Job[] }
>;

/** `isDone` is false if the job failed. */
export type WorkerToClient = Readonly<{ kind: 'answered'; key: string; isDone: boolean } & JobCopy>;

export type WorkerToResults = Readonly<{ kind: 'result'; key: string } & JobCopy>;

export type DistributionMessage =
  | ClientToDispatcher
  | DispatcherToClient
  | DispatcherToWorker
  | WorkerToDispatcher
  | WorkerToWorker
  | WorkerToClient
  | WorkerToResults;

/** The jobs that are gone if the message never arrives. */
export function getCarriedJobs(message: DistributionMessage): readonly Job[] {
  if (message.kind === 'upload' || message.kind === 'job') return [message.job];
  return message.kind === 'take' ? message.jobs : [];
}

/** A user uploads one more job. */
export type SubmitCommand = Readonly<{ do: 'submit'; inSequence?: boolean }>;

/** A user picks the worker for the next job. */
export type AssignCommand = Readonly<{ do: 'assign'; target: Address }>;

export type DistributionCommand = SubmitCommand | AssignCommand;
