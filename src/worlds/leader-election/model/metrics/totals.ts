import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { Address, Fold, Micros } from '#engine/simulation/kernel/types.ts';
import { defineCounters } from '#engine/simulation/metrics/counters.ts';
import { slideWindow } from '#engine/simulation/metrics/slidingWindow.ts';
import type { Params } from '../parameters.ts';
import { ACTING_KINDS } from '../protocol/actingLeaders.ts';
import type { Entry, Kind, LeaderElection, View } from '../types.ts';
import { createDetection, DETECTION_KINDS, type Detection, updateDetection } from './detection.ts';
import { INITIAL_LEADERSHIP_STATS, type LeadershipStats, NETWORK_KINDS, updateLeadershipStats } from './leadership.ts';
import { countMessage, type MessageCounts, messageCounters } from './messages.ts';
import { getPhiByObserver, OBSERVER_KINDS, type Observers, type PhiByObserver, updateObservers } from './phi.ts';
import { createJobStats, type JobStats, markLateJobs, updateJobStats, WORK_KINDS } from './work.ts';
import { EMPTY_WRITE_COUNTS, updateWriteCounts, WRITE_KINDS, type WriteCounts } from './writes.ts';

export const counters = defineCounters<LeaderElection, { work: JobStats; writes: WriteCounts; detection: Detection }>()(
  {
    completions: { label: 'Jobs done', on: { effectApplied: ({ times }) => times === 1 } },
    jobsSubmitted: { label: 'Jobs submitted', from: ({ work }) => work.tracker.submitted },
    jobsLate: { label: 'Jobs assigned late', from: ({ work }) => work.late },
    jobsAssignedTwice: { label: 'Jobs assigned twice', from: ({ work }) => work.assignedTwice },
    jobsDoneTwice: { label: 'Duplicate results', on: { effectApplied: ({ times }) => times > 1 } },
    jobsLost: { label: 'Jobs lost', from: ({ work }) => work.tracker.lost },
    writesAccepted: { label: 'Writes accepted', on: { writeAccepted: 1 } },
    writesRefused: { label: 'Writes refused', on: { writeRefused: 1 } },
    staleWritesAttempted: {
      label: 'Writes received after a newer leader’s',
      from: ({ writes }) => writes.staleAccepted + writes.staleRefused,
    },
    staleWritesAccepted: {
      label: 'Writes accepted after a newer leader’s',
      from: ({ writes }) => writes.staleAccepted,
    },
    staleWritesRefused: { label: 'Writes refused after a newer leader’s', from: ({ writes }) => writes.staleRefused },
    /** How often a coordinator other than the previous leader took over. The first leader does not count. */
    failovers: { label: 'Failovers' },
    falseSuspicions: { label: 'False alarms', from: ({ detection }) => detection.falseSuspicions },
    watchesFired: { label: 'Coordinators notified by a watch', on: { watchFired: 1 } },
    duplicatesIgnored: { label: 'Duplicates ignored', on: { duplicateRecognised: 1 } },
    crashes: { label: 'Crashes', on: { crashed: 1 } },
  },
);

type Counts = typeof counters.zero;

/** The statistics other than message counts, kept apart because most messages don't change them. */
type ElectionStats = {
  readonly leadership: LeadershipStats;
  readonly detection: Detection;
  readonly writes: WriteCounts;
  readonly work: JobStats;
  readonly observers: Observers;
  /** The counters with `from` are up to date only after `counters.sync`. */
  readonly counts: Counts;
  readonly lastLeader: Address | undefined;
};

/** One chart sample, taken at the end of its time bucket. */
export type Bucket = {
  readonly counts: Counts;
  readonly messages: MessageCounts;
  readonly leaders: number;
  readonly waiting: number;
  readonly lateWritesAccepted: number;
  readonly assignP50Micros: Micros | undefined;
  readonly assignP95Micros: Micros | undefined;
  readonly phi: PhiByObserver;
};

/** The fold state from which all of this world's metric values and charts are derived. */
export type LeaderElectionTotals = {
  readonly messages: MessageCounts;
  readonly buckets: ChunkedVector<Bucket>;
  readonly stats: ElectionStats;
};

export const BUCKET_MICROS: Micros = 100_000;

const KINDS: readonly Kind[] = [
  ...ACTING_KINDS,
  ...NETWORK_KINDS,
  ...OBSERVER_KINDS,
  ...DETECTION_KINDS,
  ...WRITE_KINDS,
  ...WORK_KINDS,
  'messageSent',
  'leadershipBegan',
  ...counters.entryKinds,
];

export const leaderElectionTotals: Fold<LeaderElectionTotals, LeaderElection> = {
  id: 'leaderElectionTotals',
  entryKinds: KINDS,
  start: {
    messages: messageCounters.zero,
    buckets: emptyVector(),
    stats: {
      leadership: INITIAL_LEADERSHIP_STATS,
      detection: createDetection(),
      writes: EMPTY_WRITE_COUNTS,
      work: createJobStats(),
      observers: {},
      counts: counters.zero,
      lastLeader: undefined,
    },
  },
  step,
};

function step(before: LeaderElectionTotals, entry: Entry, view: View): LeaderElectionTotals {
  const totals = closeBuckets(before, entry.atMicros, view.parameters);
  const { messages, buckets } = totals;
  const counts = counters.step(totals.stats.counts, entry);
  const counted = counts === totals.stats.counts ? totals.stats : mergeStats(totals.stats, { counts });
  if (entry.kind === 'messageSent') return { messages: countMessage(messages, entry), buckets, stats: counted };
  const stats = updateStats(counted, entry, view);
  return stats === totals.stats ? totals : { messages, buckets, stats };
}

/** Closes every bucket that ended at or before `atMicros`, with the values that held until then. */
function closeBuckets(totals: LeaderElectionTotals, atMicros: Micros, parameters: Params): LeaderElectionTotals {
  let { buckets, stats } = totals;
  const { messages } = totals;
  for (let end = (buckets.size + 1) * BUCKET_MICROS; end <= atMicros; end += BUCKET_MICROS) {
    stats = advanceStats(stats, end);
    const { sliding } = stats.work.timeToAssign;
    buckets = buckets.append({
      counts: stats.counts,
      messages,
      leaders: stats.leadership.acting.length,
      waiting: stats.work.waiting,
      lateWritesAccepted: stats.writes.lateAccepted,
      assignP50Micros: sliding.quantile(0.5),
      assignP95Micros: sliding.quantile(0.95),
      phi: getPhiByObserver(stats.observers, end, parameters),
    });
  }
  return buckets === totals.buckets ? totals : { messages, buckets, stats };
}

/** Ages the jobs and syncs the counters. Most buckets change neither, so it copies only what has changed. */
function advanceStats(before: ElectionStats, nowMicros: Micros): ElectionStats {
  const aged = markLateJobs(before.work, nowMicros);
  const timeToAssign = slideWindow(aged.timeToAssign, nowMicros);
  const work = timeToAssign === aged.timeToAssign ? aged : { ...aged, timeToAssign };
  const stats = work === before.work ? before : mergeStats(before, { work });
  const counts = counters.sync(stats.counts, stats);
  return counts === stats.counts ? stats : mergeStats(stats, { counts });
}

const mergeStats = (stats: ElectionStats, change: Partial<ElectionStats>): ElectionStats => ({ ...stats, ...change });

const WORK_KIND_SET = new Set(WORK_KINDS);

function updateStats(before: ElectionStats, entry: Entry, view: View): ElectionStats {
  const { kind, address } = entry;
  if (kind === 'leadershipBegan') {
    const { lastLeader, counts } = before;
    const isAnother = lastLeader !== undefined && lastLeader !== address;
    return mergeStats(before, { lastLeader: address, counts: counters.add(counts, 'failovers', isAnother ? 1 : 0) });
  }
  const detection = DETECTION_KINDS.includes(kind)
    ? updateDetection(before.detection, entry, before.leadership.acting)
    : before.detection;
  const leadership = updateLeadershipStats(before.leadership, entry, view);
  const observers = updateObservers(before.observers, entry, view);
  const writes = updateWriteCounts(before.writes, entry);
  const work = WORK_KIND_SET.has(kind) ? updateJobStats(before.work, entry, view) : before.work;
  const isSame =
    detection === before.detection &&
    leadership === before.leadership &&
    observers === before.observers &&
    writes === before.writes &&
    work === before.work;
  return isSame ? before : mergeStats(before, { detection, leadership, observers, writes, work });
}
