import { type ChunkedVector, emptyVector } from '../../../kernel/chunkedVector.ts';
import { emptyMap, type PersistentMap } from '../../../kernel/persistentMap.ts';
import { microsOfMs } from '../../../kernel/time.ts';
import type { Address, Fold, Micros } from '../../../kernel/types.ts';
import { addDuration, type Durations, noDurations, slide } from '../../../measures/window.ts';
import type { LogIndex, Term } from '../protocol/index.ts';
import type { RaftEntryKind, RaftTraceEntry, RaftView, ReplicatedQueue } from '../types.ts';
import { followJobs, type Jobs, NO_JOBS } from './jobs.ts';
import { countMessage, MESSAGE_KINDS, type Messages, NO_MESSAGES } from './messages.ts';
import { countDiffering, mayEndReign, NO_REIGN, REIGN_KINDS, type Reign, reignOf } from './reign.ts';
import { followRequests, NO_REQUESTS, REQUEST_KINDS, type Requests, unavailability } from './requests.ts';
import { type SidesOfClients, sidesOf } from './sides.ts';

/** Cumulative counts since the start of the run. */
export type Totals = {
  /** Committed entries: the highest commit index that any server has reached. */
  readonly commits: number;
  /** Terms that a server started by asking for votes. */
  readonly termsStarted: number;
  /** Those terms in which a leader was elected. */
  readonly termsLed: number;
  /** How many times a server asked for votes. Pre-votes don't count. */
  readonly elections: number;
  readonly preVotes: number;
  /** How many times the leader changed. The first leader does not count. */
  readonly leaderChanges: number;
  readonly stepDowns: number;
  readonly discardedEntries: number;
  readonly snapshotsTaken: number;
  readonly snapshotsInstalled: number;
  readonly memberChanges: number;
};

/** Statistics on the periods without a leader (see `getLeaderStatus`). The first period starts with the run. */
export type Leaderless = {
  readonly sinceMicros: Micros | undefined;
  readonly totalMicros: Micros;
  /** The longest and the latest finished period, excluding the one before the first leader. */
  readonly longestMicros: Micros;
  readonly lastMicros: Micros | undefined;
};

/** An uncommitted entry: when a leader first appended it, in which term, and whether it came from a client. */
type PendingEntry = { readonly term: Term; readonly atMicros: Micros; readonly isCommand: boolean };

export type Elections = {
  readonly highestTerm: Term;
  readonly lastLeader: Address | undefined;
  readonly leaderless: Leaderless;
  readonly transfer: { readonly to: Address; readonly startedMicros: Micros } | undefined;
  /** From the start of the last successful leadership transfer until the new leader was elected. */
  readonly transferGapMicros: Micros | undefined;
};

/** One chart sample, taken at the end of its time bucket. */
export type Bucket = {
  readonly totals: Totals;
  readonly messages: Messages;
  readonly reign: Reign;
  readonly p50Micros: Micros | undefined;
  readonly p95Micros: Micros | undefined;
  readonly requestP50Micros: Micros | undefined;
  readonly open: number;
  readonly effects: number;
};

/** The fold state from which this world's metric values and charts are derived. */
export type ReplicatedQueueLedger = {
  readonly messages: Messages;
  readonly buckets: ChunkedVector<Bucket>;
  readonly books: Books;
};

/** The statistics other than message counts, kept apart because they change less often. */
export type Books = {
  readonly totals: Totals;
  readonly elections: Elections;
  readonly reign: Reign;
  readonly pending: PersistentMap<LogIndex, PendingEntry>;
  readonly commitLatency: Durations;
  readonly commitLatencyLastMicros: Micros | undefined;
  readonly lastCommitMicros: Micros;
  /** When a server last asked for votes. Pre-votes don't count. */
  readonly lastElectionMicros: Micros;
  readonly requests: Requests;
  readonly jobs: Jobs;
  readonly sides: SidesOfClients;
  /** The current value of the client timeout parameter. */
  readonly timeoutMicros: Micros;
};

/** Raft runs play in slow motion, so one bucket takes a second on the page. */
export const BUCKET_MICROS: Micros = 50_000;

const EMPTY_TOTALS: Totals = {
  commits: 0,
  termsStarted: 0,
  termsLed: 0,
  elections: 0,
  preVotes: 0,
  leaderChanges: 0,
  stepDowns: 0,
  discardedEntries: 0,
  snapshotsTaken: 0,
  snapshotsInstalled: 0,
  memberChanges: 0,
};

const INITIAL_STATS: Books = {
  totals: EMPTY_TOTALS,
  elections: {
    highestTerm: 0,
    lastLeader: undefined,
    leaderless: { sinceMicros: 0, totalMicros: 0, longestMicros: 0, lastMicros: undefined },
    transfer: undefined,
    transferGapMicros: undefined,
  },
  reign: NO_REIGN,
  pending: emptyMap(),
  commitLatency: noDurations(),
  commitLatencyLastMicros: undefined,
  lastCommitMicros: 0,
  lastElectionMicros: 0,
  requests: NO_REQUESTS,
  jobs: NO_JOBS,
  sides: new Map(),
  timeoutMicros: 0,
};

/** Entry kinds that can change which logs differ from the leader's. */
const LOG_KINDS: readonly RaftEntryKind[] = ['stateEntered', 'committed', 'entriesDiscarded', 'snapshotInstalled'];

const OTHER_KINDS: readonly RaftEntryKind[] = [
  'entryAppended',
  'snapshotTaken',
  'transferStarted',
  'transferEnded',
  'parameterChanged',
];

export const replicatedQueueLedger: Fold<ReplicatedQueueLedger, ReplicatedQueue> = {
  id: 'replicatedQueueLedger',
  hears: [...MESSAGE_KINDS, ...REQUEST_KINDS, ...REIGN_KINDS, ...LOG_KINDS, ...OTHER_KINDS],
  start: { messages: NO_MESSAGES, buckets: emptyVector(), books: INITIAL_STATS },
  step,
};

function step(before: ReplicatedQueueLedger, entry: RaftTraceEntry, view: RaftView): ReplicatedQueueLedger {
  const ledger = closeBuckets(before, entry.atMicros);
  const { messages, buckets } = ledger;
  if (entry.kind === 'messageSent') return { messages: countMessage(messages, entry), buckets, books: ledger.books };
  const books = updateStats(ledger.books, entry, view);
  return books === ledger.books ? ledger : { messages, buckets, books };
}

/** Closes every bucket that ended at or before `atMicros`, with the values that held until then. */
function closeBuckets(ledger: ReplicatedQueueLedger, atMicros: Micros): ReplicatedQueueLedger {
  let { buckets, books } = ledger;
  const { messages } = ledger;
  for (let end = (buckets.size + 1) * BUCKET_MICROS; end <= atMicros; end += BUCKET_MICROS) {
    books = withChanges(books, { commitLatency: slide(books.commitLatency, end) });
    buckets = buckets.append(createBucket(books, messages));
  }
  return buckets === ledger.buckets ? ledger : { messages, buckets, books };
}

function createBucket({ totals, reign, commitLatency, requests, jobs }: Books, messages: Messages): Bucket {
  return {
    totals,
    messages,
    reign,
    p50Micros: commitLatency.sliding.quantile(0.5),
    p95Micros: commitLatency.sliding.quantile(0.95),
    requestP50Micros: requests.latency.sliding.quantile(0.5),
    open: requests.open.size,
    effects: jobs.effects,
  };
}

function withChanges(books: Books, change: Partial<Books>): Books {
  const next: Books = {
    totals: books.totals,
    elections: books.elections,
    reign: books.reign,
    pending: books.pending,
    commitLatency: books.commitLatency,
    commitLatencyLastMicros: books.commitLatencyLastMicros,
    lastCommitMicros: books.lastCommitMicros,
    lastElectionMicros: books.lastElectionMicros,
    requests: books.requests,
    jobs: books.jobs,
    sides: books.sides,
    timeoutMicros: books.timeoutMicros,
  };
  return Object.assign(next, change);
}

function updateStats(before: Books, entry: RaftTraceEntry, view: RaftView): Books {
  const { kind, atMicros } = entry;
  let books = before;
  switch (entry.kind) {
    case 'started':
    case 'parameterChanged':
      books = withChanges(books, { timeoutMicros: microsOfMs(view.parameters.clientTimeoutMs) });
      break;
    case 'operationInvoked':
    case 'operationReturned':
    case 'operationUnknown':
    case 'operationRetried':
      return withChanges(books, { requests: followRequests(books.requests, entry, books.timeoutMicros) });
    case 'entryAppended':
      return withPending(books, entry);
    case 'committed':
      books = withCommitted(books, entry, view);
      break;
    case 'partitioned':
      books = withChanges(books, {
        sides: sidesOf(entry.data.sides, unavailableUntil(books, atMicros)),
      });
      break;
    case 'transferStarted':
      return withElections(books, { transfer: { to: entry.data.to, startedMicros: atMicros } });
    case 'transferEnded':
      return entry.data.succeeded ? books : withElections(books, { transfer: undefined });
    default:
      books = countEntry(books, entry);
  }
  if (mayEndReign(entry, books.reign.leaders > 0) || kind === 'stateEntered')
    return withLeaderStatus(books, reignOf(view), atMicros);
  if (!LOG_KINDS.includes(kind)) return books;
  const { reign } = books;
  return withLeaderStatus(books, { ...reign, logsDiffering: countDiffering(reign.leader, view) }, atMicros);
}

function unavailableUntil({ requests, timeoutMicros }: Books, atMicros: Micros) {
  return (client: Address): Micros => {
    const waiting = requests.waiting.get(client);
    return waiting === undefined ? 0 : unavailability(waiting, atMicros, timeoutMicros).totalMicros;
  };
}

function withElections(books: Books, change: Partial<Elections>): Books {
  return withChanges(books, { elections: { ...books.elections, ...change } });
}

function increment(books: Books, name: keyof Totals, by = 1): Books {
  const known = books.totals;
  const totals = {
    commits: known.commits,
    termsStarted: known.termsStarted,
    termsLed: known.termsLed,
    elections: known.elections,
    preVotes: known.preVotes,
    leaderChanges: known.leaderChanges,
    stepDowns: known.stepDowns,
    discardedEntries: known.discardedEntries,
    snapshotsTaken: known.snapshotsTaken,
    snapshotsInstalled: known.snapshotsInstalled,
    memberChanges: known.memberChanges,
  };
  totals[name] += by;
  return withChanges(books, { totals });
}

function countEntry(books: Books, entry: RaftTraceEntry): Books {
  const { kind, data } = entry;
  switch (kind) {
    case 'electionStarted': {
      if (data.isPreVote) return increment(books, 'preVotes');
      const counted = { ...increment(books, 'elections'), lastElectionMicros: entry.atMicros };
      const { term } = data;
      if (term <= books.elections.highestTerm) return counted;
      return increment(withElections(counted, { highestTerm: term }), 'termsStarted');
    }
    case 'leaderElected':
      return withElected(books, entry);
    case 'steppedDown':
      return increment(books, 'stepDowns');
    case 'entriesDiscarded':
      return increment(books, 'discardedEntries', data.to - data.from + 1);
    case 'snapshotTaken':
      return increment(books, 'snapshotsTaken');
    case 'snapshotInstalled':
      return increment(books, 'snapshotsInstalled');
    case 'configurationChanged':
      return increment(books, 'memberChanges');
    default:
      return books;
  }
}

function withElected(before: Books, { address, atMicros }: RaftTraceEntry): Books {
  const { lastLeader, transfer } = before.elections;
  let books = increment(before, 'termsLed');
  if (lastLeader !== undefined && lastLeader !== address) books = increment(books, 'leaderChanges');
  const hasHandedOver = transfer?.to === address;
  return withElections(books, {
    lastLeader: address,
    ...(transfer !== undefined && { transfer: undefined }),
    ...(hasHandedOver && { transferGapMicros: atMicros - transfer.startedMicros }),
  });
}

/** A deposed leader may still append entries. They must not replace those of the newer leader. */
function withPending(books: Books, { data, atMicros }: RaftTraceEntry<'entryAppended'>): Books {
  const { index, term } = data;
  if ((books.pending.get(index)?.term ?? 0) > term) return books;
  return withChanges(books, {
    pending: books.pending.set(index, { term, atMicros, isCommand: data.what === 'command' }),
  });
}

function withCommitted(before: Books, entry: RaftTraceEntry<'committed'>, view: RaftView): Books {
  const { data, atMicros } = entry;
  const jobs = followJobs(before.jobs, entry, view, before.requests.acknowledged);
  let books = jobs === before.jobs ? before : withChanges(before, { jobs });
  const { to } = data;
  const { commits } = books.totals;
  if (to <= commits) return books;
  let { pending, commitLatencyLastMicros } = books;
  let commitLatency = slide(books.commitLatency, atMicros);
  for (let index = commits + 1; index <= to; index++) {
    const appended = pending.get(index);
    if (appended === undefined) continue;
    pending = pending.delete(index);
    if (!appended.isCommand) continue;
    commitLatencyLastMicros = atMicros - appended.atMicros;
    commitLatency = addDuration(commitLatency, atMicros, commitLatencyLastMicros);
  }
  books = withChanges(books, { pending, commitLatency, commitLatencyLastMicros, lastCommitMicros: atMicros });
  return increment(books, 'commits', to - commits);
}

function withLeaderStatus(before: Books, reign: Reign, atMicros: Micros): Books {
  const known = before.reign;
  const isSame =
    known.leader === reign.leader &&
    known.term === reign.term &&
    known.leaders === reign.leaders &&
    known.disputedTerm === reign.disputedTerm &&
    known.logsDiffering === reign.logsDiffering;
  if (isSame) return before;
  const books = withChanges(before, { reign });
  const { leaderless } = books.elections;
  const { sinceMicros } = leaderless;
  const isLeaderless = reign.leader === undefined;
  if (isLeaderless === (sinceMicros !== undefined)) return books;
  if (sinceMicros === undefined) return withElections(books, { leaderless: { ...leaderless, sinceMicros: atMicros } });
  return withElections(books, { leaderless: endLeaderlessPeriod(leaderless, sinceMicros, atMicros) });
}

/** The time before the first leader counts only towards the total, not as a period of its own. */
function endLeaderlessPeriod(leaderless: Leaderless, sinceMicros: Micros, atMicros: Micros): Leaderless {
  const periodMicros = atMicros - sinceMicros;
  const isFirst = sinceMicros === 0 && leaderless.totalMicros === 0;
  return {
    sinceMicros: undefined,
    totalMicros: leaderless.totalMicros + periodMicros,
    longestMicros: isFirst ? 0 : Math.max(leaderless.longestMicros, periodMicros),
    lastMicros: isFirst ? undefined : periodMicros,
  };
}
