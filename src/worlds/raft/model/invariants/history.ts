import { capitalize } from '#common/utils/text.ts';
import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { emptySmallMap, type SmallMap } from '#engine/simulation/kernel/smallMap.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Configuration, Entry, LogIndex, RaftDisk, Server, Term } from '../protocol/index.ts';
import type { RaftTraceEntry, RaftView } from '../types.ts';

/** The first violation of an invariant. */
export type Violation = { readonly atMicros: Micros; readonly entryId: number; readonly because: string };

/** The last known state of a server, as far as the checkers need it. */
export type LastServerState = {
  /** The in-memory copy, which includes writes that have not reached the disk yet. */
  readonly disk: RaftDisk;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The term that it leads; 0 if it is not a leader. */
  readonly ledTerm: Term;
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** The log has been compared with the committed entries up to this index. Survives a crash. */
  readonly comparedIndex: LogIndex;
};

/** An entry as first seen in any log, with the term of its predecessor in that log. */
export type KnownEntry = { readonly entry: Entry; readonly previousTerm: Term };

/**
 * An entry that some server has committed. `commitTerm` is the term in which it was first committed, not the entry's
 * own term. With the entry's own term, correct Raft would violate Leader Completeness: a leader of term 2 may be cut
 * off while term 3 commits an entry of term 1.
 */
export type CommittedEntry = { readonly entry: Entry; readonly commitTerm: Term; readonly by: Address };

export type MatchIndexes = SmallMap<{ readonly term: Term; readonly index: LogIndex }>;

/** What a server has acknowledged to others. */
export type Acknowledged = {
  readonly term: Term;
  /** Its vote in `term`, if it cast one. */
  readonly vote: Address | undefined;
  readonly index: LogIndex;
  readonly indexTerm: Term;
};

/**
 * The state of the fold that the cluster checkers share (`checkRaftEvent.ts`). Each event is checked once, and only for
 * the server at which it happened.
 */
export type RaftInvariantHistory = {
  readonly seen: SmallMap<LastServerState>;
  readonly elected: PersistentMap<Term, Address>;
  /** By `<server>@<term>`: the candidate that the server announced its vote for. */
  readonly votes: PersistentMap<string, Address>;
  /** By log index: one item for each term that has had an entry at that index. */
  readonly known: PersistentMap<LogIndex, readonly KnownEntry[]>;
  /** Terms that have had an entry in any log. */
  readonly termsInLogs: PersistentMap<Term, true>;
  /** The entry with index i is at i − 1. */
  readonly committed: ChunkedVector<CommittedEntry>;
  readonly acknowledged: SmallMap<Acknowledged>;
  /** By leader, then by follower: the latest `matchIndex`, and the term in which it was reached. */
  readonly matched: SmallMap<MatchIndexes>;
  /** The ids of jobs whose submission was acknowledged to a client, by log index. */
  readonly confirmedJobs: PersistentMap<LogIndex, number>;
  /** How many completed jobs have been checked. The queue lists them in completion order. */
  readonly doneSeen: number;
  /** By job id: the log position of the submission that was completed first. */
  readonly doneJobs: PersistentMap<number, LogIndex>;
  /** By `<client>/<number>`: the log index of an exactly-once operation that has no session. */
  readonly bareOperations: PersistentMap<string, LogIndex>;
  readonly broken: { readonly [invariantId: string]: Violation };
};

export const EMPTY_RAFT_HISTORY: RaftInvariantHistory = {
  seen: emptySmallMap(),
  elected: emptyMap(),
  votes: emptyMap(),
  known: emptyMap(),
  termsInLogs: emptyMap(),
  committed: emptyVector(),
  acknowledged: emptySmallMap(),
  matched: emptySmallMap(),
  confirmedJobs: emptyMap(),
  doneSeen: 0,
  doneJobs: emptyMap(),
  bareOperations: emptyMap(),
  broken: {},
};

/** Copies the history with one field replaced. */
export function withField<F extends keyof RaftInvariantHistory>(
  before: RaftInvariantHistory,
  field: F,
  value: RaftInvariantHistory[F],
): RaftInvariantHistory {
  const history: MutableCopy<RaftInvariantHistory> = {
    seen: before.seen,
    elected: before.elected,
    votes: before.votes,
    known: before.known,
    termsInLogs: before.termsInLogs,
    committed: before.committed,
    acknowledged: before.acknowledged,
    matched: before.matched,
    confirmedJobs: before.confirmedJobs,
    doneSeen: before.doneSeen,
    doneJobs: before.doneJobs,
    bareOperations: before.bareOperations,
    broken: before.broken,
  };
  history[field] = value;
  return history;
}

/** One server after one event. */
export type Observation = {
  readonly entry: RaftTraceEntry;
  readonly view: RaftView;
  readonly self: Address;
  readonly server: Server;
  /** Undefined if it has just started. */
  readonly before: LastServerState | undefined;
  /** The log is unchanged up to this index since the last event, so that part need not be checked again. */
  readonly unchangedIndex: LogIndex;
  /** The log has been compared with the committed entries up to this index. */
  readonly comparedIndex: LogIndex;
};

/** Only the first violation of each invariant is kept. */
export function recordViolation(
  history: RaftInvariantHistory,
  invariantId: string,
  entry: RaftTraceEntry,
  because: string,
): RaftInvariantHistory {
  if (history.broken[invariantId] !== undefined) return history;
  const broken = { atMicros: entry.atMicros, entryId: entry.id, because };
  return withField(history, 'broken', { ...history.broken, [invariantId]: broken });
}

/** The committed entry at an index, if it is known. */
export function committedAt(history: RaftInvariantHistory, index: LogIndex): CommittedEntry | undefined {
  return history.committed.get(index - 1);
}

/** Formats an address for prose: "server 3". */
export function formatServerName(address: Address): string {
  return address.replace('-', ' ');
}

/** Formats an address for the start of a sentence: "Server 3". */
export function formatServerNameCapitalized(address: Address): string {
  return capitalize(formatServerName(address));
}
