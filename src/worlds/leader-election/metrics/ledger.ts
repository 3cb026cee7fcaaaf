import { type ChunkedVector, emptyVector } from '../../../simulation/kernel/chunkedVector.ts';
import type { Address, Fold, Micros } from '../../../simulation/kernel/types.ts';
import { slideWindow } from '../../../simulation/metrics/slidingWindow.ts';
import type { Params } from '../parameters.ts';
import { ACTING_KINDS } from '../protocol/actingLeaders.ts';
import type { Entry, Kind, LeaderElection, View } from '../types.ts';
import { createDetection, DETECTION_KINDS, type Detection, updateDetection } from './detection.ts';
import { INITIAL_LEADERSHIP_STATS, type LeadershipStats, updateLeadershipStats } from './leadership.ts';
import { countMessage, EMPTY_MESSAGE_COUNTS, type MessageCounts } from './messages.ts';
import { getPhiByObserver, OBSERVER_KINDS, type Observers, type PhiByObserver, updateObservers } from './phi.ts';
import { createJobStats, type JobStats, markLateJobs, updateJobStats, WORK_KINDS } from './work.ts';
import { countWrite, EMPTY_WRITE_COUNTS, WRITE_KINDS, type WriteCounts } from './writes.ts';

/** Cumulative counts since the start of the run. */
export type Totals = {
  readonly completions: number;
  readonly jobsSubmitted: number;
  readonly jobsLate: number;
  readonly jobsAssignedTwice: number;
  readonly jobsDoneTwice: number;
  readonly jobsLost: number;
  readonly writesAccepted: number;
  readonly writesRefused: number;
  readonly staleWritesAttempted: number;
  readonly staleWritesAccepted: number;
  readonly staleWritesRefused: number;
  readonly failovers: number;
  readonly falseSuspicions: number;
  readonly watchesFired: number;
  readonly electionMessages: number;
  readonly upkeepMessages: number;
  readonly workMessages: number;
};

/** The statistics other than message counts, kept apart because most messages don't change them. */
export type ElectionStats = {
  readonly leadership: LeadershipStats;
  readonly detection: Detection;
  readonly writes: WriteCounts;
  readonly work: JobStats;
  readonly observers: Observers;
  readonly watchesFired: number;
  /** How often a coordinator other than the previous leader took over. The first leader does not count. */
  readonly failovers: number;
  readonly lastLeader: Address | undefined;
};

/** One chart sample, taken at the end of its time bucket. */
export type Bucket = {
  readonly totals: Totals;
  readonly leaders: number;
  readonly waiting: number;
  readonly assignP50Micros: Micros | undefined;
  readonly assignP95Micros: Micros | undefined;
  readonly phi: PhiByObserver;
};

/** The fold state from which all of this world's metric values and charts are derived. */
export type LeaderElectionLedger = {
  readonly messages: MessageCounts;
  readonly buckets: ChunkedVector<Bucket>;
  readonly stats: ElectionStats;
};

export const BUCKET_MICROS: Micros = 100_000;

const KINDS: readonly Kind[] = [
  ...ACTING_KINDS,
  ...OBSERVER_KINDS,
  ...DETECTION_KINDS,
  ...WRITE_KINDS,
  ...WORK_KINDS,
  'messageSent',
  'leadershipBegan',
  'watchFired',
];

export const leaderElectionLedger: Fold<LeaderElectionLedger, LeaderElection> = {
  id: 'leaderElectionLedger',
  entryKinds: [...new Set(KINDS)],
  start: {
    messages: EMPTY_MESSAGE_COUNTS,
    buckets: emptyVector(),
    stats: {
      leadership: INITIAL_LEADERSHIP_STATS,
      detection: createDetection(),
      writes: EMPTY_WRITE_COUNTS,
      work: createJobStats(),
      observers: {},
      watchesFired: 0,
      failovers: 0,
      lastLeader: undefined,
    },
  },
  step,
};

function step(before: LeaderElectionLedger, entry: Entry, view: View): LeaderElectionLedger {
  const ledger = closeBuckets(before, entry.atMicros, view.parameters);
  const { messages, buckets } = ledger;
  if (entry.kind === 'messageSent') return { messages: countMessage(messages, entry), buckets, stats: ledger.stats };
  const stats = updateStats(ledger.stats, entry, view);
  return stats === ledger.stats ? ledger : { messages, buckets, stats };
}

/** Closes every bucket that ended at or before `atMicros`, with the values that held until then. */
function closeBuckets(ledger: LeaderElectionLedger, atMicros: Micros, parameters: Params): LeaderElectionLedger {
  let { buckets, stats } = ledger;
  const { messages } = ledger;
  for (let end = (buckets.size + 1) * BUCKET_MICROS; end <= atMicros; end += BUCKET_MICROS) {
    const aged = markLateJobs(stats.work, end);
    stats = mergeStats(stats, { work: { ...aged, timeToAssign: slideWindow(aged.timeToAssign, end) } });
    const { sliding } = stats.work.timeToAssign;
    buckets = buckets.append({
      totals: getTotals(stats, messages),
      leaders: stats.leadership.acting.length,
      waiting: stats.work.waiting,
      assignP50Micros: sliding.quantile(0.5),
      assignP95Micros: sliding.quantile(0.95),
      phi: getPhiByObserver(stats.observers, end, parameters),
    });
  }
  return buckets === ledger.buckets ? ledger : { messages, buckets, stats };
}

export function getTotals(
  { work, writes, detection, failovers, watchesFired }: ElectionStats,
  messages: MessageCounts,
): Totals {
  return {
    completions: work.completions,
    jobsSubmitted: work.tracker.submitted,
    jobsLate: work.late,
    jobsAssignedTwice: work.assignedTwice,
    jobsDoneTwice: work.doneTwice,
    jobsLost: work.tracker.lost,
    writesAccepted: writes.accepted,
    writesRefused: writes.refused,
    staleWritesAttempted: writes.staleAccepted + writes.staleRefused,
    staleWritesAccepted: writes.staleAccepted,
    staleWritesRefused: writes.staleRefused,
    failovers,
    falseSuspicions: detection.falseSuspicions,
    watchesFired,
    electionMessages: messages.election,
    upkeepMessages: messages.upkeep,
    workMessages: messages.work,
  };
}

function mergeStats(stats: ElectionStats, change: Partial<ElectionStats>): ElectionStats {
  const next: ElectionStats = {
    leadership: stats.leadership,
    detection: stats.detection,
    writes: stats.writes,
    work: stats.work,
    observers: stats.observers,
    watchesFired: stats.watchesFired,
    failovers: stats.failovers,
    lastLeader: stats.lastLeader,
  };
  return Object.assign(next, change);
}

const WORK_KIND_SET = new Set(WORK_KINDS);

function updateStats(before: ElectionStats, entry: Entry, view: View): ElectionStats {
  const { kind, address } = entry;
  if (kind === 'watchFired') return mergeStats(before, { watchesFired: before.watchesFired + 1 });
  if (kind === 'leadershipBegan') {
    const { lastLeader, failovers } = before;
    const isAnother = lastLeader !== undefined && lastLeader !== address;
    return mergeStats(before, { lastLeader: address, failovers: failovers + (isAnother ? 1 : 0) });
  }
  const detection = DETECTION_KINDS.includes(kind)
    ? updateDetection(before.detection, entry, before.leadership.acting)
    : before.detection;
  const leadership = updateLeadershipStats(before.leadership, entry, view);
  const observers = updateObservers(before.observers, entry, view);
  const writes =
    entry.kind === 'writeAccepted' || entry.kind === 'writeRefused' ? countWrite(before.writes, entry) : before.writes;
  const work = WORK_KIND_SET.has(kind) ? updateJobStats(before.work, entry, view) : before.work;
  const isSame =
    detection === before.detection &&
    leadership === before.leadership &&
    observers === before.observers &&
    writes === before.writes &&
    work === before.work;
  return isSame ? before : mergeStats(before, { detection, leadership, observers, writes, work });
}
