import { type ChunkedVector, emptyVector } from '../../../kernel/chunkedVector.ts';
import type { Fresh } from '../../../kernel/fresh.ts';
import { emptyMap, type PersistentMap } from '../../../kernel/persistentMap.ts';
import { emptySmallMap, type SmallMap } from '../../../kernel/smallMap.ts';
import type { Address, Micros } from '../../../kernel/types.ts';
import type { Configuration, Entry, LogIndex, RaftDisk, Server, Term } from '../protocol/index.ts';
import type { RaftTraceEntry, RaftView } from '../types.ts';

/** The first time that an invariant was violated. */
export type Violation = { readonly atMicros: Micros; readonly entryId: number; readonly because: string };

/** The last known state of a server, as far as the checkers need it. */
export type Seen = {
  /** The copy in memory. It already has what is still being written to the disk. */
  readonly disk: RaftDisk;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The term that it leads; 0 if it is not a leader. */
  readonly ledTerm: Term;
  readonly configuration: Configuration;
  readonly configurationIndex: LogIndex;
  /** Up to here its log has been compared with the committed entries. A crash does not change that. */
  readonly comparedIndex: LogIndex;
};

/** An entry when it was first seen in any log, and the term of the entry before it there. */
export type Known = { readonly entry: Entry; readonly previousTerm: Term };

/**
 * An entry that some server has committed. `commitTerm` is the term in which that happened first, not the entry's own.
 * With the entry's own term, Leader Completeness would be false of correct Raft: a leader of term 2 may be cut off while
 * term 3 commits an entry of term 1.
 */
export type Committed = { readonly entry: Entry; readonly commitTerm: Term; readonly by: Address };

export type Matched = SmallMap<{ readonly term: Term; readonly index: LogIndex }>;

/** What a server has confirmed to others. */
export type Acknowledged = {
  readonly term: Term;
  /** Its vote in `term`, if it gave one. */
  readonly vote: Address | undefined;
  readonly index: LogIndex;
  readonly indexTerm: Term;
};

/**
 * What the checkers remember of a run. They all share one fold (`watch.ts`): each event is checked once, and only for the
 * server that it happened to.
 */
export type RaftHistory = {
  readonly seen: SmallMap<Seen>;
  readonly elected: PersistentMap<Term, Address>;
  /** By `<server>@<term>`: the candidate that it voted for, as it told others. */
  readonly votes: PersistentMap<string, Address>;
  /** By index: one for each term that has had an entry there. */
  readonly known: PersistentMap<LogIndex, readonly Known[]>;
  /** Terms that have had an entry in any log. */
  readonly termsInLogs: PersistentMap<Term, true>;
  /** The entry with index i is at i − 1. */
  readonly committed: ChunkedVector<Committed>;
  readonly acknowledged: SmallMap<Acknowledged>;
  /** For each leader and, there, each follower: the highest `matchIndex` and the term in which it was so. */
  readonly matched: SmallMap<Matched>;
  /** Jobs whose submission was confirmed to a client, by their position in the log. */
  readonly confirmedJobs: PersistentMap<LogIndex, number>;
  /** How many completed jobs were counted already. The queue keeps them in the order of completion. */
  readonly doneSeen: number;
  /** By job: the position under which it was first completed. */
  readonly doneJobs: PersistentMap<number, LogIndex>;
  /** By `<client>/<number>`: the place in the log of an exactly-once operation that lacks its session. */
  readonly bareOperations: PersistentMap<string, LogIndex>;
  readonly broken: { readonly [promise: string]: Violation };
};

export const NO_HISTORY: RaftHistory = {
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

/** A history with another value in one field. */
export function withField<F extends keyof RaftHistory>(
  before: RaftHistory,
  field: F,
  value: RaftHistory[F],
): RaftHistory {
  const history: Fresh<RaftHistory> = {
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
  readonly before: Seen | undefined;
  /** Up to here its log has not changed since the last event, so it need not be checked again. */
  readonly agreedIndex: LogIndex;
  /** Up to here it has been compared with the committed entries. */
  readonly comparedIndex: LogIndex;
};

/** Only the first violation of each invariant is kept. */
export function recordViolation(
  history: RaftHistory,
  promise: string,
  entry: RaftTraceEntry,
  because: string,
): RaftHistory {
  if (history.broken[promise] !== undefined) return history;
  const broken = { atMicros: entry.atMicros, entryId: entry.id, because };
  return withField(history, 'broken', { ...history.broken, [promise]: broken });
}

/** The committed entry at an index, if it is known. */
export function committedAt(history: RaftHistory, index: LogIndex): Committed | undefined {
  return history.committed.get(index - 1);
}

/** An address as people say it: "server 3". */
export function inWords(address: Address): string {
  return address.replace('-', ' ');
}

/** The same at the beginning of a sentence: "Server 3". */
export function sentence(address: Address): string {
  const words = inWords(address);
  return words.charAt(0).toUpperCase() + words.slice(1);
}
