import type { Address, Json } from '#engine/simulation/kernel/types.ts';
import type { Entry, LogIndex, Term } from './entry.ts';
import type { Operation, Result } from './operations.ts';

export type StepDownReason = 'quorumLost' | 'removed';

/*
 * All facts of this world. Kinds and field names are part of the trace: don't rename them.
 */

export type RaftFact = ServerFact | RequestFact | WorkFact | AppFact;

/** Noted only by a client that runs a learner's program. */
export type AppFact = Readonly<
  | { kind: 'appAsked'; id: number; op: Operation['op'] }
  | { kind: 'appAnswered'; id: number; op: Operation['op']; value: Json }
>;

export type ServerFact = Readonly<
  | { kind: 'electionStarted'; term: Term; isPreVote: boolean; isTransfer: boolean }
  | { kind: 'voteGranted'; term: Term; candidate: Address }
  | { kind: 'leaderElected'; term: Term; votes: number }
  | { kind: 'steppedDown'; term: Term; because: StepDownReason | 'higherTerm' }
  | { kind: 'entryAppended'; index: LogIndex; term: Term; what: Entry['kind'] }
  | { kind: 'entriesDiscarded'; from: LogIndex; to: LogIndex }
  | { kind: 'committed'; from: LogIndex; to: LogIndex; term: Term }
  /** `deletedTo` is present if the log keeps some of the entries that the snapshot covers. */
  | { kind: 'snapshotTaken'; lastIndex: LogIndex; deletedTo?: LogIndex }
  | { kind: 'snapshotInstalled'; lastIndex: LogIndex; from: Address }
  | {
      kind: 'configurationChanged';
      index: LogIndex;
      voters: readonly Address[];
      learners: readonly Address[];
      outgoing: readonly Address[] | undefined;
    }
  | { kind: 'changeRefused'; because: string }
  | { kind: 'learnerGivenUp'; server: Address; because: 'tooSlow' | 'silent' }
  | { kind: 'transferStarted'; to: Address }
  | { kind: 'transferEnded'; to: Address; succeeded: boolean }
  | { kind: 'diskHung' }
  | { kind: 'diskFreed' }
>;

/** Why a client will never know whether its request was carried out. */
export type UnknownReason = 'noAnswer' | 'leadershipLost' | 'sessionExpired';

/** Noted by clients and workers. `number` is the sender's own number for the request. */
export type RequestFact = Readonly<
  | { kind: 'operationInvoked'; number: number; operation: Operation; key: string | undefined }
  | { kind: 'operationRetried'; number: number; to: Address; tries: number }
  /** `result` is present if the status is `ok`. */
  | { kind: 'operationReturned'; number: number; status: 'ok' | 'refused'; result?: Result; tries: number }
  | { kind: 'operationUnknown'; number: number; because: UnknownReason }
>;

export type WorkFact = Readonly<
  | { kind: 'workStarted'; jobId: number; position: LogIndex; receiveCount: number }
  | { kind: 'workSucceeded'; jobId: number; position: LogIndex; receiveCount: number }
  | { kind: 'workFailed'; jobId: number; position: LogIndex; receiveCount: number; reason: string }
>;
