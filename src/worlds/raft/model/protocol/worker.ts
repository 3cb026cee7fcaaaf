import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import type { Params } from '../parameters.ts';
import type { RequestFact, WorkFact } from './facts.ts';
import type { ClientReply, ClientRequest } from './messages.ts';
import { NEW_REQUESTER, type Requester, type RequesterDisk, type RequestTimer } from './requester.ts';

export type WorkerSpec = {
  data: RaftWorker;
  params: Params;
  receives: ClientReply;
  sends: ClientRequest;
  facts: RequestFact | WorkFact;
  commands: never;
  timers: RequestTimer | 'work';
  disk: RequesterDisk;
};

/** A job that a worker has, and the outcome of the work. */
export type HeldJob = {
  readonly jobId: number;
  readonly position: number;
  readonly receipt: number;
  readonly receiveCount: number;
  /** Why this attempt will fail, if it will. */
  readonly fatedReason: string | undefined;
};

/** The state that the worker is in or is about to enter. Actions set it, and the machine's `always` transitions follow. */
type WorkerPhase = 'registering' | 'asking' | 'working' | 'settling' | 'resting' | 'gone';

/** A worker that gets its jobs from the cluster. The field names appear in the CLI's JSON: don't rename them. */
export type RaftWorker = {
  /** The request state: leader hint, session and open requests. */
  readonly asker: Requester;
  /** The current phase. */
  readonly turn: WorkerPhase;
  /** The job that it has leased. */
  readonly held: HeldJob | undefined;
  readonly leaving: boolean;
  readonly succeeded: number;
  readonly failed: number;
};

export const NEW_WORKER: RaftWorker = {
  asker: NEW_REQUESTER,
  turn: 'asking',
  held: undefined,
  leaving: false,
  succeeded: 0,
  failed: 0,
};

export function copyWorker({ asker, turn, held, leaving, succeeded, failed }: RaftWorker): MutableCopy<RaftWorker> {
  return { asker, turn, held, leaving, succeeded, failed };
}
