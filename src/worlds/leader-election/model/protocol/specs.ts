import type { StoreReply, StoreRequest, SubmitReply, SubmitRequest } from '../../../common/model/messages.ts';
import type { Params } from '../parameters.ts';
import type { CoordinatorFact, JobBoardFact, LockServiceFact, StorageFact, WorkerFact } from './facts.ts';
import type * as messages from './messages.ts';
import type { AssignedWorker, Coordinator, CoordinatorDisk, JobBoard, LockService, Storage } from './types.ts';

/*
 * The types of this world's machines. Timer names are part of the trace: don't rename them.
 */

type RoundTimer = 'round' | 'prepare' | 'list';
type LockTimer = 'deadline' | 'retry' | 'observed' | 'renew' | 'rule' | 'ping';
type PeerTimer = 'beat' | 'suspicion' | 'answer';

/** Shared by the machines of all strategies. */
export type CoordinatorSpec = {
  data: Coordinator;
  params: Params;
  receives:
    | messages.LockReply
    | messages.WatchNotification
    | messages.PeerMessage
    | messages.JobListUpdate
    | messages.WriteReply;
  sends:
    | messages.LockRequest
    | messages.LockRelease
    | messages.PeerMessage
    | messages.ListRequest
    | messages.WriteRequest;
  facts: CoordinatorFact;
  commands: messages.CoordinatorCommand;
  timers: RoundTimer | LockTimer | PeerTimer;
  disk: CoordinatorDisk;
};

export type LockServiceSpec = {
  data: LockService;
  params: Params;
  receives: messages.LockRequest | messages.LockRelease;
  sends: messages.LockReply | messages.WatchNotification | messages.GrantAnnouncement;
  facts: LockServiceFact;
  commands: never;
  timers: 'expiry' | 'session' | 'lockDelay';
  disk: LockService;
};

export type StorageSpec = {
  data: Storage;
  params: Params;
  receives: messages.WriteRequest | messages.AssignmentReply | messages.AssignedAck | messages.GrantAnnouncement;
  sends: messages.WriteReply | messages.AssignmentRequest | messages.AssignedNotice;
  facts: StorageFact;
  commands: never;
  timers: 'again';
  disk: Storage;
};

export type JobBoardSpec = {
  data: JobBoard;
  params: Params;
  receives: SubmitRequest | messages.AssignedNotice | messages.ListRequest;
  sends: SubmitReply | messages.AssignedAck | messages.JobListUpdate;
  facts: JobBoardFact;
  commands: never;
  timers: never;
  disk: JobBoard;
};

export type WorkerSpec = {
  data: AssignedWorker;
  params: Params;
  receives: messages.AssignmentRequest | StoreReply;
  sends: messages.AssignmentReply | StoreRequest;
  facts: WorkerFact;
  commands: never;
  timers: 'work';
  disk: never;
};
