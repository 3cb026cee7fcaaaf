import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import type { SmallMap } from '#engine/simulation/kernel/smallMap.ts';
import type { Address, Effect, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import type { Configuration, LogIndex, Term } from './entry.ts';
import type { ServerFact, StepDownReason } from './facts.ts';
import type { Log } from './log.ts';
import type { ClientReply, ClientRequest, PeerMessage, ServerCommand } from './messages.ts';
import type { Operation } from './operations.ts';
import type { Sessions, SessionUse } from './sessions.ts';
import type { SnapshotRow } from './snapshotRows.ts';
import type { StateMachine } from './stateMachine.ts';

/*
 * The terms of Raft, as in Ongaro's dissertation ("Consensus: Bridging Theory and Practice", 2014; cited as
 * "dissertation" with its section). The fields have the names of its Figure 3.1, written out.
 */

export type ServerSpec = {
  data: Server;
  params: Params;
  receives: PeerMessage | ClientRequest;
  sends: ServerMessage;
  facts: ServerFact;
  commands: ServerCommand;
  timers: ServerTimer;
  disk: RaftDisk;
};

export type ServerMessage = PeerMessage | ClientReply;

type ServerTimer = 'election' | 'heartbeat' | 'quorum' | 'transfer' | 'disk';

export type ServerEffect = Effect<RaftDisk, ServerMessage, ServerFact, ServerTimer, never>;

/** A snapshot of the state machine. It replaces the log up to `lastIndex` (dissertation §5). */
export type Snapshot = {
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** The latest configuration as of `lastIndex`. */
  readonly configuration: Configuration;
  /** The work queue, the key-value store and the clients' sessions (dissertation §5.1: sessions too). */
  readonly machine: StateMachine;
};

/** Everything that survives a crash (dissertation §3.8). It must be on the disk before the server confirms it. */
export type RaftDisk = {
  readonly currentTerm: Term;
  /** The candidate that got this server's vote in `currentTerm`. */
  readonly votedFor: Address | undefined;
  /** The entries after the snapshot. */
  readonly log: Log;
  readonly snapshot: Snapshot | undefined;
};

/** How the leader sends to one follower. `probing`: one message at a time, until it is known where the logs agree. */
export type ProgressMode = 'probing' | 'replicating' | 'sendingSnapshot';

/**
 * What the leader knows about one follower (`nextIndex` and `matchIndex` of dissertation, Figure 3.1, and the window of
 * 10.2).
 */
export type Progress = {
  readonly nextIndex: LogIndex;
  readonly matchIndex: LogIndex;
  readonly mode: ProgressMode;
  /** Unanswered messages with entries, each as the index of its last entry. */
  readonly inFlight: readonly LogIndex[];
  /** The snapshot on its way to it. Only while `sendingSnapshot`. */
  readonly sending: SnapshotSending | undefined;
  /** The round of the last message that it has answered. Any answer counts as contact. */
  readonly heardRound: number;
  /** When the leader sent the newest message that it has answered, by the leader's `elapsedMicros`. −∞ before the first. */
  readonly heardSentMicros: Micros;
  /** Whether it has answered since the last quorum check (dissertation §6.2). */
  readonly isActive: boolean;
};

/** A snapshot on its way to one follower. Neither a newer snapshot nor a changed parameter affects it. */
export type SnapshotSending = {
  readonly snapshot: Snapshot;
  /** In how many chunks it is sent. */
  readonly chunks: number;
  /** How many of them the follower has taken. */
  readonly taken: number;
};

/** A client that waits until this leader has applied `index`. `term` shows whether the entry there is still the same. */
export type Waiting = {
  readonly index: LogIndex;
  readonly term: Term;
  readonly client: Address;
  readonly number: number;
  /** Only with the rule `replicatesSessions` switched off: what the leader itself has to remember. */
  readonly ownUse: SessionUse | undefined;
};

/** A read that waits until the leadership is confirmed and its index is applied (dissertation §6.4). */
export type PendingRead = {
  readonly client: Address;
  readonly number: number;
  readonly operation: Operation;
  /** Undefined until the leader has committed an entry of its own term. */
  readonly readIndex: LogIndex | undefined;
  /** A quorum must answer a message of this round or a later one. */
  readonly round: number;
};

/** A transfer of the leadership that has started (dissertation §3.10). */
export type Transfer = { readonly to: Address; readonly isTold: boolean };

/** A learner that catches up before it may vote (dissertation §4.2.1). */
export type CatchUp = {
  readonly server: Address;
  /** Whether other changes of the members wait for it. The leader gives up on a learner that is silent or too slow. */
  readonly isAwaited: boolean;
  readonly round: number;
  readonly targetIndex: LogIndex;
  readonly roundStartedMicros: Micros;
};

/** The data that only a leader has. Each election starts with new data. */
export type Leadership = {
  readonly progress: SmallMap<Progress>;
  /** Number of the last round of messages to all; it rises with each heartbeat and each read that needs one. */
  readonly round: number;
  /** The leader's own log is on its disk up to this index. */
  readonly durableIndex: LogIndex;
  readonly waiting: readonly Waiting[];
  readonly reads: readonly PendingRead[];
  readonly transfer: Transfer | undefined;
  /**
   * False once this leader has told another server to take over. That order may arrive at any time, and the voters then elect
   * a new leader although they still hear this one. So it can't rely on a lease any more in this term (dissertation
   * §6.4.1).
   */
  readonly mayLease: boolean;
  /** One for each learner of a committed configuration. */
  readonly catchUps: readonly CatchUp[];
  /**
   * Index of the entry with which the term began. Nothing before it may be committed by counting (dissertation §3.6.2).
   */
  readonly firstIndexOfTerm: LogIndex;
  /** A table of answered requests that only this leader has. It is used only with the rule `replicatesSessions` switched off. */
  readonly ownSessions: Sessions;
  /** Why it must step down, if it has found that out by itself. The machine then leaves the state `leader` at once. */
  readonly stepsDown: StepDownReason | undefined;
};

/** The votes of one election or pre-vote (dissertation §9.6). */
export type Candidacy = {
  readonly term: Term;
  readonly granted: readonly Address[];
  readonly refused: readonly Address[];
  /**
   * Whether the old leader asked for this election. Then voters don't have to wait until they miss it (dissertation
   * §3.10).
   */
  readonly isTransfer: boolean;
};

/** A snapshot that is being received, chunk by chunk. */
export type IncomingSnapshot = {
  readonly from: Address;
  readonly term: Term;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly rows: readonly SnapshotRow[];
  readonly chunks: number;
  readonly chunksTaken: number;
};

/** A pending disk write: where the log ended when the write began. */
export type WriteMark = { readonly lastIndex: LogIndex; readonly lastTerm: Term };

/** The data of a server. Its role is the state of its machine: `follower`, `preCandidate`, `candidate`, `leader`. */
export type Server = {
  readonly disk: RaftDisk;
  /** The log up to here is known to be committed; it starts at the snapshot after a restart (dissertation §3.8). */
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  readonly machine: StateMachine;
  /** The latest configuration in the log, committed or not (dissertation §4.1), and where it stands. */
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** The leader of the current term, as far as this server knows. */
  readonly leaderId: Address | undefined;
  /** When the server last heard from the current leader, by `env.elapsedMicros`; −∞ if it has not. */
  readonly leaderHeardMicros: Micros;
  /** Writes under way, oldest first. */
  readonly writes: readonly WriteMark[];
  /** The writes that a hanging disk does not take; undefined while the disk works. */
  readonly heldWrites: readonly ServerEffect[] | undefined;
  readonly candidacy: Candidacy | undefined;
  readonly leadership: Leadership | undefined;
  readonly incoming: IncomingSnapshot | undefined;
  /** The last term in which this server led since it started; 0 if it never did. */
  readonly lastLedTerm: Term;
};

/**
 * The copy of a server that belongs to one event (see `createDraft`). Helpers may write the server's own fields into it;
 * everything below them (disk, log, leadership, configuration) is shared with earlier states and is replaced, never changed.
 */
export type Draft = MutableCopy<Server>;

export function createDraft(server: Server): Draft {
  return {
    disk: server.disk,
    commitIndex: server.commitIndex,
    lastApplied: server.lastApplied,
    machine: server.machine,
    configuration: server.configuration,
    configurationIndex: server.configurationIndex,
    leaderId: server.leaderId,
    leaderHeardMicros: server.leaderHeardMicros,
    writes: server.writes,
    heldWrites: server.heldWrites,
    candidacy: server.candidacy,
    leadership: server.leadership,
    incoming: server.incoming,
    lastLedTerm: server.lastLedTerm,
  };
}

/** Copy-on-write: replaces the draft's disk with a copy, and returns it for writing. */
export function editDisk(server: Draft): MutableCopy<RaftDisk> {
  const { currentTerm, votedFor, log, snapshot } = server.disk;
  const disk = { currentTerm, votedFor, log, snapshot };
  server.disk = disk;
  return disk;
}

/** Copy-on-write: replaces the draft's leader state with a copy, and returns it for writing. */
export function editLeadership(server: Draft): MutableCopy<Leadership> {
  const known = server.leadership!;
  const leadership = {
    progress: known.progress,
    round: known.round,
    durableIndex: known.durableIndex,
    waiting: known.waiting,
    reads: known.reads,
    transfer: known.transfer,
    mayLease: known.mayLease,
    catchUps: known.catchUps,
    firstIndexOfTerm: known.firstIndexOfTerm,
    ownSessions: known.ownSessions,
    stepsDown: known.stepsDown,
  };
  server.leadership = leadership;
  return leadership;
}
