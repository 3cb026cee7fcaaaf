import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Fold, Micros } from '#engine/simulation/kernel/types.ts';
import { defineCounters } from '#engine/simulation/metrics/counters.ts';
import { addDuration, type Durations, emptyDurations, slideWindow } from '#engine/simulation/metrics/slidingWindow.ts';
import type { LogIndex, Term } from '../protocol/index.ts';
import { EMPTY_REGISTER_HISTORY, type RegisterHistory, updateRegisterHistory } from '../registerHistory.ts';
import type { RaftEntryKind, RaftTraceEntry, RaftView, ReplicatedQueue } from '../types.ts';
import { EMPTY_QUEUE_JOB_STATS, type QueueJobStats, updateQueueJobStats } from './jobs.ts';
import {
  countDifferingLogs,
  getLeaderStatus,
  LEADER_CHANGE_KINDS,
  type LeaderStatus,
  mayChangeLeader,
  NO_LEADER_STATUS,
} from './leaderStatus.ts';
import { countMessage, messageCounters, type RaftMessageCounts } from './messages.ts';
import {
  EMPTY_REQUEST_STATS,
  getUnavailability,
  orphanRequests,
  REQUEST_KINDS,
  type RequestStats,
  updateRequestStats,
} from './requests.ts';
import { type ClientSides, getClientSides } from './sides.ts';

export const counters = defineCounters<ReplicatedQueue>()({
  /** Committed entries: the highest commit index that any server has reached. */
  commits: { label: 'Committed' },
  /** Terms that a server started by asking for votes. */
  termsStarted: { label: 'Terms started' },
  termsLed: { label: 'Terms with a leader', on: { leaderElected: 1 } },
  elections: { label: 'Elections started', on: { electionStarted: ({ isPreVote }) => !isPreVote } },
  preVotes: { label: 'Pre-votes started', on: { electionStarted: ({ isPreVote }) => isPreVote } },
  /** The first leader does not count. */
  leaderChanges: { label: 'Changes of leader' },
  stepDowns: { label: 'Leaders that stepped down', on: { steppedDown: 1 } },
  discardedEntries: { label: 'Entries truncated', on: { entriesDiscarded: ({ from, to }) => to - from + 1 } },
  snapshotsTaken: { label: 'Snapshots taken', on: { snapshotTaken: 1 } },
  snapshotsInstalled: { label: 'Snapshots received', on: { snapshotInstalled: 1 } },
  memberChanges: { label: 'Membership changes', on: { configurationChanged: 1 } },
  repliesLost: { label: 'Replies lost', on: { messageDropped: ({ message }) => message.kind === 'reply' } },
});

type Counts = typeof counters.zero;

/** Statistics on the periods without a leader (see `getLeaderStatus`). The first period starts with the run. */
type LeaderlessStats = {
  /** The duration of the first period, once it has ended. */
  readonly firstMicros?: Micros;
  readonly sinceMicros: Micros | undefined;
  readonly totalMicros: Micros;
  /** The longest and the latest finished period, excluding the one before the first leader. */
  readonly longestMicros: Micros;
  readonly lastMicros: Micros | undefined;
};

/** An uncommitted entry: when a leader first appended it, in which term, and whether it came from a client. */
type PendingEntry = { readonly term: Term; readonly atMicros: Micros; readonly isCommand: boolean };

type RaftElectionStats = {
  readonly highestTerm: Term;
  readonly lastLeader: Address | undefined;
  readonly leaderless: LeaderlessStats;
  readonly transfer: { readonly to: Address; readonly startedMicros: Micros } | undefined;
  /** From the start of the last successful leadership transfer until the new leader was elected. */
  readonly transferGapMicros: Micros | undefined;
};

/** One chart sample, taken at the end of its time bucket. */
export type Bucket = {
  readonly counts: Counts;
  readonly messages: RaftMessageCounts;
  readonly leaderStatus: LeaderStatus;
  readonly p50Micros: Micros | undefined;
  readonly p95Micros: Micros | undefined;
  readonly requestP50Micros: Micros | undefined;
  readonly open: number;
  readonly effects: number;
};

/** The fold state from which this world's metric values and charts are derived. */
export type ReplicatedQueueTotals = {
  readonly messages: RaftMessageCounts;
  readonly buckets: ChunkedVector<Bucket>;
  readonly stats: ClusterStats;
};

/** The statistics other than message counts, kept apart because they change less often. */
export type ClusterStats = {
  readonly counts: Counts;
  readonly elections: RaftElectionStats;
  readonly leaderStatus: LeaderStatus;
  readonly pending: PersistentMap<LogIndex, PendingEntry>;
  readonly commitLatency: Durations;
  readonly commitLatencyLastMicros: Micros | undefined;
  readonly lastCommitMicros: Micros;
  /** When a server last asked for votes. Pre-votes don't count. */
  readonly lastElectionMicros: Micros;
  readonly requests: RequestStats;
  readonly registers: RegisterHistory;
  readonly jobs: QueueJobStats;
  readonly sides: ClientSides;
  /** The current value of the client timeout parameter. */
  readonly timeoutMicros: Micros;
};

/** Raft runs play in slow motion, so one bucket takes a second on the page. */
export const BUCKET_MICROS: Micros = 50_000;

const INITIAL_STATS: ClusterStats = {
  counts: counters.zero,
  elections: {
    highestTerm: 0,
    lastLeader: undefined,
    leaderless: { sinceMicros: 0, totalMicros: 0, longestMicros: 0, lastMicros: undefined },
    transfer: undefined,
    transferGapMicros: undefined,
  },
  leaderStatus: NO_LEADER_STATUS,
  pending: emptyMap(),
  commitLatency: emptyDurations(),
  commitLatencyLastMicros: undefined,
  lastCommitMicros: 0,
  lastElectionMicros: 0,
  requests: EMPTY_REQUEST_STATS,
  registers: EMPTY_REGISTER_HISTORY,
  jobs: EMPTY_QUEUE_JOB_STATS,
  sides: new Map(),
  timeoutMicros: 0,
};

/** Entry kinds that can change which logs differ from the leader's. */
const LOG_KINDS: readonly RaftEntryKind[] = ['stateEntered', 'committed', 'entriesDiscarded', 'snapshotInstalled'];

const OTHER_KINDS: readonly RaftEntryKind[] = [
  'entryAppended',
  'electionStarted',
  'leaderElected',
  'transferStarted',
  'transferEnded',
  'parameterChanged',
];

export const replicatedQueueTotals: Fold<ReplicatedQueueTotals, ReplicatedQueue> = {
  id: 'replicatedQueueTotals',
  entryKinds: [
    'messageSent',
    ...counters.entryKinds,
    ...REQUEST_KINDS,
    ...LEADER_CHANGE_KINDS,
    ...LOG_KINDS,
    ...OTHER_KINDS,
  ],
  start: { messages: messageCounters.zero, buckets: emptyVector(), stats: INITIAL_STATS },
  step,
};

function step(before: ReplicatedQueueTotals, entry: RaftTraceEntry, view: RaftView): ReplicatedQueueTotals {
  const totals = closeBuckets(before, entry.atMicros);
  const { messages, buckets } = totals;
  const counts = counters.step(totals.stats.counts, entry);
  const counted = counts === totals.stats.counts ? totals.stats : withChanges(totals.stats, { counts });
  if (entry.kind === 'messageSent') return { messages: countMessage(messages, entry), buckets, stats: counted };
  const stats = updateStats(counted, entry, view);
  return stats === totals.stats ? totals : { messages, buckets, stats };
}

/** Closes every bucket that ended at or before `atMicros`, with the values that held until then. */
function closeBuckets(totals: ReplicatedQueueTotals, atMicros: Micros): ReplicatedQueueTotals {
  let { buckets, stats } = totals;
  const { messages } = totals;
  for (let end = (buckets.size + 1) * BUCKET_MICROS; end <= atMicros; end += BUCKET_MICROS) {
    stats = withChanges(stats, { commitLatency: slideWindow(stats.commitLatency, end) });
    buckets = buckets.append(createBucket(stats, messages));
  }
  return buckets === totals.buckets ? totals : { messages, buckets, stats };
}

function createBucket(
  { counts, leaderStatus, commitLatency, requests, jobs }: ClusterStats,
  messages: RaftMessageCounts,
): Bucket {
  return {
    counts,
    messages,
    leaderStatus,
    p50Micros: commitLatency.sliding.quantile(0.5),
    p95Micros: commitLatency.sliding.quantile(0.95),
    requestP50Micros: requests.latency.sliding.quantile(0.5),
    open: requests.open.size,
    effects: jobs.effects,
  };
}

const withChanges = (stats: ClusterStats, change: Partial<ClusterStats>): ClusterStats => ({ ...stats, ...change });

function updateStats(before: ClusterStats, entry: RaftTraceEntry, view: RaftView): ClusterStats {
  const { kind, atMicros } = entry;
  let stats = before;
  switch (entry.kind) {
    case 'started':
    case 'parameterChanged':
      stats = withChanges(stats, { timeoutMicros: msToMicros(view.parameters.clientTimeoutMs) });
      break;
    case 'operationInvoked':
    case 'operationReturned':
    case 'operationUnknown':
    case 'operationRetried':
      return withChanges(stats, {
        requests: updateRequestStats(stats.requests, entry, stats.timeoutMicros),
        registers: updateRegisterHistory(stats.registers, entry),
      });
    case 'crashed':
    case 'left':
      stats = withChanges(stats, { requests: orphanRequests(stats.requests, entry.address) });
      break;
    case 'entryAppended':
      return withPending(stats, entry);
    case 'committed':
      stats = withCommitted(stats, entry, view);
      break;
    case 'partitioned':
      stats = withChanges(stats, {
        sides: getClientSides(entry.data.sides, unavailableUntil(stats, atMicros)),
      });
      break;
    case 'transferStarted':
      return withElections(stats, { transfer: { to: entry.data.to, startedMicros: atMicros } });
    case 'transferEnded':
      return entry.data.succeeded ? stats : withElections(stats, { transfer: undefined });
    default:
      stats = withElectionEntry(stats, entry);
  }
  if (mayChangeLeader(entry, stats.leaderStatus.leaders > 0) || kind === 'stateEntered')
    return withLeaderStatus(stats, getLeaderStatus(view), atMicros);
  if (!LOG_KINDS.includes(kind)) return stats;
  const { leaderStatus } = stats;
  return withLeaderStatus(
    stats,
    { ...leaderStatus, logsDiffering: countDifferingLogs(leaderStatus.leader, view) },
    atMicros,
  );
}

function unavailableUntil({ requests, timeoutMicros }: ClusterStats, atMicros: Micros) {
  return (client: Address): Micros => {
    const waiting = requests.waiting.get(client);
    return waiting === undefined ? 0 : getUnavailability(waiting, atMicros, timeoutMicros).totalMicros;
  };
}

function withElections(stats: ClusterStats, change: Partial<RaftElectionStats>): ClusterStats {
  return withChanges(stats, { elections: { ...stats.elections, ...change } });
}

function increment(stats: ClusterStats, name: keyof Counts, by = 1): ClusterStats {
  return { ...stats, counts: counters.add(stats.counts, name, by) };
}

function withElectionEntry(stats: ClusterStats, entry: RaftTraceEntry): ClusterStats {
  if (entry.kind === 'leaderElected') return withElected(stats, entry);
  if (entry.kind !== 'electionStarted' || entry.data.isPreVote) return stats;
  const started = { ...stats, lastElectionMicros: entry.atMicros };
  const { term } = entry.data;
  if (term <= stats.elections.highestTerm) return started;
  return increment(withElections(started, { highestTerm: term }), 'termsStarted');
}

function withElected(before: ClusterStats, { address, atMicros }: RaftTraceEntry): ClusterStats {
  const { lastLeader, transfer } = before.elections;
  let stats = before;
  if (lastLeader !== undefined && lastLeader !== address) stats = increment(stats, 'leaderChanges');
  const hasHandedOver = transfer?.to === address;
  return withElections(stats, {
    lastLeader: address,
    ...(transfer !== undefined && { transfer: undefined }),
    ...(hasHandedOver && { transferGapMicros: atMicros - transfer.startedMicros }),
  });
}

/** A deposed leader may still append entries. They must not replace those of the newer leader. */
function withPending(stats: ClusterStats, { data, atMicros }: RaftTraceEntry<'entryAppended'>): ClusterStats {
  const { index, term } = data;
  if ((stats.pending.get(index)?.term ?? 0) > term) return stats;
  return withChanges(stats, {
    pending: stats.pending.set(index, { term, atMicros, isCommand: data.what === 'command' }),
  });
}

function withCommitted(before: ClusterStats, entry: RaftTraceEntry<'committed'>, view: RaftView): ClusterStats {
  const { data, atMicros } = entry;
  const jobs = updateQueueJobStats(before.jobs, entry, view, before.requests.acknowledged);
  let stats = jobs === before.jobs ? before : withChanges(before, { jobs });
  const { to } = data;
  const { commits } = stats.counts;
  if (to <= commits) return stats;
  let { pending, commitLatencyLastMicros } = stats;
  let commitLatency = slideWindow(stats.commitLatency, atMicros);
  for (let index = commits + 1; index <= to; index++) {
    const appended = pending.get(index);
    if (appended === undefined) continue;
    pending = pending.delete(index);
    if (!appended.isCommand) continue;
    commitLatencyLastMicros = atMicros - appended.atMicros;
    commitLatency = addDuration(commitLatency, atMicros, commitLatencyLastMicros);
  }
  stats = withChanges(stats, { pending, commitLatency, commitLatencyLastMicros, lastCommitMicros: atMicros });
  return increment(stats, 'commits', to - commits);
}

function withLeaderStatus(before: ClusterStats, leaderStatus: LeaderStatus, atMicros: Micros): ClusterStats {
  const known = before.leaderStatus;
  const isSame =
    known.leader === leaderStatus.leader &&
    known.term === leaderStatus.term &&
    known.leaders === leaderStatus.leaders &&
    known.serversUp === leaderStatus.serversUp &&
    known.disputedTerm === leaderStatus.disputedTerm &&
    known.logsDiffering === leaderStatus.logsDiffering;
  if (isSame) return before;
  const stats = withChanges(before, { leaderStatus });
  const { leaderless } = stats.elections;
  const { sinceMicros } = leaderless;
  const isLeaderless = leaderStatus.leader === undefined;
  if (isLeaderless === (sinceMicros !== undefined)) return stats;
  if (sinceMicros === undefined) return withElections(stats, { leaderless: { ...leaderless, sinceMicros: atMicros } });
  return withElections(stats, { leaderless: endLeaderlessPeriod(leaderless, sinceMicros, atMicros) });
}

/** The time before the first leader counts only towards the total, not as a period of its own. */
function endLeaderlessPeriod(leaderless: LeaderlessStats, sinceMicros: Micros, atMicros: Micros): LeaderlessStats {
  const periodMicros = atMicros - sinceMicros;
  const isFirst = sinceMicros === 0 && leaderless.totalMicros === 0;
  return {
    sinceMicros: undefined,
    totalMicros: leaderless.totalMicros + periodMicros,
    longestMicros: isFirst ? 0 : Math.max(leaderless.longestMicros, periodMicros),
    firstMicros: leaderless.firstMicros ?? periodMicros,
    lastMicros: isFirst ? undefined : periodMicros,
  };
}
