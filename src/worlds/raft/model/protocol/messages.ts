import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Configuration, Entry, LogIndex, Term } from './entry.ts';
import type { Operation, Result } from './operations.ts';
import type { SnapshotRow } from './snapshotRows.ts';

/*
 * All messages and commands of this world. Kinds and field names are part of the trace: don't rename them.
 */

export type RaftMessage = PeerMessage | ClientRequest | ClientReply;

export type RaftMessageOf<Kind extends RaftMessage['kind']> = Extract<RaftMessage, { kind: Kind }>;

type VoteRequest<Kind> = {
  readonly kind: Kind;
  /** In a pre-vote, the term that the election would have. */
  readonly term: Term;
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  readonly isTransfer: boolean;
};

type VoteReply<Kind> = {
  readonly kind: Kind;
  /** The voter's term. */
  readonly term: Term;
  /** The term of the request. */
  readonly forTerm: Term;
  readonly granted: boolean;
};

/** The messages between servers. `preVote` asks whether the sender would win an election (dissertation §9.6). */
export type PeerMessage =
  | VoteRequest<'preVote'>
  | VoteRequest<'requestVote'>
  | VoteReply<'preVoteReply'>
  | VoteReply<'requestVoteReply'>
  | {
      readonly kind: 'appendEntries';
      readonly term: Term;
      readonly prevLogIndex: LogIndex;
      readonly prevLogTerm: Term;
      /** Empty in a heartbeat. */
      readonly entries: readonly Entry[];
      readonly leaderCommit: LogIndex;
      /** Comes back in the answer: which round it confirms, and when it was sent, by the leader's `elapsedMicros`. */
      readonly round: number;
      readonly sentMicros: Micros;
    }
  | {
      readonly kind: 'appendEntriesReply';
      readonly term: Term;
      readonly success: boolean;
      /** On success, up to where the follower's log is known to agree with the leader's. */
      readonly matchIndex: LogIndex;
      /** On refusal, the `prevLogIndex` that was refused, so that a late refusal is recognised. */
      readonly refusedIndex: LogIndex;
      /** On refusal, the last place where the logs may agree: an index of the follower's and its term there. */
      readonly hintIndex: LogIndex;
      readonly hintTerm: Term;
      readonly round: number;
      readonly sentMicros: Micros;
    }
  | {
      readonly kind: 'installSnapshot';
      readonly term: Term;
      readonly lastIndex: LogIndex;
      readonly lastTerm: Term;
      readonly configuration: Configuration;
      /** Number of this chunk from 0, and how many there are. */
      readonly chunk: number;
      readonly chunks: number;
      readonly rows: readonly SnapshotRow[];
      readonly round: number;
      readonly sentMicros: Micros;
    }
  | {
      readonly kind: 'installSnapshotReply';
      readonly term: Term;
      readonly lastIndex: LogIndex;
      /** Chunks that the follower has, of so many; all of them once it has installed the snapshot. */
      readonly chunksTaken: number;
      readonly chunks: number;
      readonly round: number;
      readonly sentMicros: Micros;
    }
  | { readonly kind: 'timeoutNow'; readonly term: Term };

/** From a client to the server that it believes is the leader. */
export type ClientRequest = {
  readonly kind: 'request';
  /** Identifies the attempt, for the network's random draws. */
  readonly key?: string;
  /** The client's own number for this operation. If the client asks again, it uses the same number. */
  readonly number: number;
  /** The session, in exactly-once delivery. */
  readonly session: number | undefined;
  /** All requests with lower numbers have been answered, so the session may forget them (dissertation §6.3). */
  readonly firstOpenNumber: number;
  readonly operation: Operation;
  /** Overrides the parameter. Only a learner's program sets it. */
  readonly readMode?: 'readIndex' | 'stale';
};

/**
 * From a server to a client. `ok`: the request was carried out. `refused`: this server is not the leader, and nothing
 * happened; `leader` may name the leader. `unknown`: the server lost the leadership in the meantime, and the request may
 * still be carried out or not. `sessionExpired`: the cluster does not know the session, and nothing happened.
 */
export type ClientReply = {
  readonly kind: 'reply';
  readonly number: number;
  readonly status: 'ok' | 'refused' | 'unknown' | 'sessionExpired';
  readonly leader: Address | undefined;
  readonly result: Result | undefined;
};

/** The commands of scripts and users. `target`, `client` and `at` are addresses or roles. */
export type RaftCommand = Readonly<
  | { do: 'transfer'; target: string }
  | { do: 'elect'; target: string }
  | { do: 'addServer'; target: string }
  | { do: 'removeServer'; target: string }
  | { do: 'hangDisk'; target: string; forMs?: number }
  | { do: 'freeDisk'; target: string }
  | { do: 'submit'; client?: string; item?: number; at?: string }
  | { do: 'read'; client: string; key: string; at?: string }
  | { do: 'write'; client: string; key: string; value: number; at?: string }
>;

/** A command as `perform.ts` delivers it to a server, with roles resolved. */
export type ServerCommand = Readonly<
  | { do: 'transfer'; to: Address }
  | { do: 'elect' }
  | { do: 'addServer'; server: Address }
  | { do: 'removeServer'; server: Address }
  | { do: 'hangDisk'; forMs?: number }
  | { do: 'freeDisk' }
>;

/** A command as `perform.ts` delivers it to a client. */
export type WorkloadCommand = Readonly<
  | { do: 'submit'; item?: number; at?: Address }
  | { do: 'read'; key: string; at?: Address }
  | { do: 'write'; key: string; value: number; at?: Address }
>;
