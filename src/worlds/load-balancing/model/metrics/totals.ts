import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address, Fold, Micros } from '#engine/simulation/kernel/types.ts';
import { defineCounters } from '#engine/simulation/metrics/counters.ts';
import { addDuration, type Durations, emptyDurations, slideWindow } from '#engine/simulation/metrics/slidingWindow.ts';
import { isFromPlannedStop } from '../protocol/facts.ts';
import { getCopyId, type WorkTracker, workTracker } from '../protocol/index.ts';
import type { AnyEntry, Distribution } from '../types.ts';
import { ALBUM_KINDS, type AlbumStats, EMPTY_ALBUM_STATS, updateAlbumStats } from './album.ts';

export const counters = defineCounters<Distribution, AlbumStats>()({
  arrivals: { label: 'Uploaded', on: { itemCreated: 1 } },
  calls: { label: 'Uploads, with retries', on: { itemCreated: 1, jobRetried: 1 } },
  retries: { label: 'Retries', on: { jobRetried: 1 } },
  /** Finished attempts. With retries, a job can be finished several times. */
  completions: { label: 'Finished attempts', on: { workFinished: 1 } },
  stored: { label: 'Jobs that reached the album', from: ({ done }) => done.size },
  duplicates: { label: 'Duplicates', from: ({ duplicates }) => duplicates.size },
  failures: { label: 'Failed attempts', on: { workFailed: 1, connectionFailed: 1 } },
  stopErrors: {
    label: 'Attempts failed by a planned stop',
    on: { connectionFailed: isFromPlannedStop },
  },
  refused: { label: 'Attempts rejected', on: { jobRefused: 1 } },
  turnedAway: { label: 'Jobs rejected', on: { clientRefused: 1 } },
  gaveUp: { label: 'Clients who gave up', on: { clientGaveUp: 1 } },
  inTime: { label: 'Done in time', on: { clientAnswered: ({ isDone }) => isDone === true } },
  steals: { label: 'Stolen jobs', on: { jobStolen: 1 } },
  wentPending: { label: 'Jobs that were Pending', on: { podPending: 1 } },
  restarts: { label: 'Workers restarted', on: { workerReplaced: 1 } },
  coldStarts: { label: 'Cold starts', on: { scaled: ({ from }) => from === 0 } },
  startsKilled: {
    label: 'Starts cut short',
    on: { workerReplaced: ({ wasStarting }) => wasStarting === true },
  },
  takenOut: { label: 'Workers taken out of rotation', on: { workerTakenOut: 1 } },
});

type Counts = typeof counters.zero;

type WorkerActivity = {
  /** Its busy time until `sinceMicros`. A node's is weighted by the share of its CPUs that were requested. */
  readonly totalMicros: Micros;
  readonly sinceMicros: Micros;
  /** How busy it has been since then, from 0 to 1. */
  readonly share: number;
  readonly restarts: number;
  readonly lastRestartMicros?: Micros;
  /** How many jobs were dispatched to it. */
  readonly given: number;
};

export type Bucket = {
  readonly counts: Counts;
  readonly longestMicros: Micros;
  readonly open: number;
  readonly workerCount: number;
  readonly lost: number;
};

/** The current number of workers, and their total time. A worker counts from when it is provisioned until it leaves. */
type WorkerPoolStats = { readonly count: number; readonly sinceMicros: Micros; readonly totalMicros: Micros };

export type DistributionTotals = {
  readonly tracker: WorkTracker;
  readonly album: AlbumStats;
  /** The jobs that timed out and that the retry budget ended. They may have no copy left, without counting as lost. */
  readonly givenUp: ChunkedVector<number>;
  /** The job of the latest entry of each kind. */
  readonly latestJobIds: { readonly [kind in 'clientGaveUp' | 'clientRefused' | 'jobRefused']?: number };
  readonly pool: WorkerPoolStats;
  readonly counts: Counts;
  readonly workers: PersistentMap<Address, WorkerActivity>;
  readonly waits: Durations;
  readonly sumMicros: Micros;
  readonly longestMicros: Micros;
  readonly buckets: ChunkedVector<Bucket>;
};

export const BUCKET_MICROS: Micros = 250_000;

/** Tracks how long jobs waited, what each worker got and did, and how each job ended. */
export const distributionTotals: Fold<DistributionTotals, Distribution> = {
  id: 'distributionTotals',
  entryKinds: [...workTracker.entryKinds, ...counters.entryKinds, ...ALBUM_KINDS, 'started', 'left'],
  start: {
    tracker: workTracker.start,
    album: EMPTY_ALBUM_STATS,
    givenUp: emptyVector(),
    latestJobIds: {},
    pool: { count: 0, sinceMicros: 0, totalMicros: 0 },
    counts: counters.zero,
    workers: emptyMap(),
    waits: emptyDurations(),
    sumMicros: 0,
    longestMicros: 0,
    buckets: emptyVector(),
  },
  step(before, entry, view) {
    const totals = closeBuckets(before, entry.atMicros);
    const tracker = workTracker.step(totals.tracker, entry, view);
    const album = updateAlbumStats(totals.album, entry);
    const counts = counters.step(totals.counts, entry);
    return update(updateWorkers(totals, entry, view.parameters.nodeCpus), {
      tracker,
      album,
      givenUp:
        entry.kind === 'clientGaveUp' && entry.data.isOverBudget
          ? totals.givenUp.append(entry.data.itemId)
          : totals.givenUp,
      latestJobIds:
        entry.kind === 'clientGaveUp' || entry.kind === 'clientRefused' || entry.kind === 'jobRefused'
          ? { ...totals.latestJobIds, [entry.kind]: entry.data.itemId }
          : totals.latestJobIds,
      counts: album === totals.album ? counts : counters.sync(counts, album),
    });
  },
};

/** Copies field by field, because a spread is slower: see `MutableCopy`. */
function update(totals: DistributionTotals, change: Partial<DistributionTotals>): DistributionTotals {
  const { tracker, album, givenUp, latestJobIds, pool, counts, workers, waits, sumMicros, longestMicros, buckets } =
    totals;
  return Object.assign(
    { tracker, album, givenUp, latestJobIds, pool, counts, workers, waits, sumMicros, longestMicros, buckets },
    change,
  );
}

/** Closes the buckets that ended before an instant. */
export function closeBuckets(totals: DistributionTotals, atMicros: Micros): DistributionTotals {
  const due = Math.floor(atMicros / BUCKET_MICROS);
  if (totals.buckets.size >= due) return totals;
  const open = openJobs(totals);
  let { buckets } = totals;
  while (buckets.size < due) {
    const endMicros = (buckets.size + 1) * BUCKET_MICROS;
    buckets = buckets.append({
      counts: totals.counts,
      longestMicros: longestWait(totals, endMicros),
      open,
      workerCount: totals.pool.count,
      lost: totals.tracker.lost.size,
    });
  }
  return update(totals, { buckets, waits: slideWindow(totals.waits, atMicros) });
}

export const openJobs = ({ tracker }: DistributionTotals): number => tracker.waiting.size + tracker.working.size;

/** Every bucket needs the oldest waiting job, and an overloaded run has thousands of both. */
const oldestWaitCache = new WeakMap<object, number>();

/** The longest wait so far, including jobs that are still waiting. */
export function longestWait({ longestMicros, tracker }: DistributionTotals, nowMicros: Micros): Micros {
  const oldestMicros = tracker.waiting.min(({ sinceMicros }) => sinceMicros, oldestWaitCache);
  return Math.max(longestMicros, nowMicros - oldestMicros);
}

/** The sum of all jobs' waits. */
export const totalWait = ({ sumMicros, tracker }: DistributionTotals, nowMicros: Micros): Micros =>
  sumMicros + tracker.waiting.size * nowMicros - tracker.sinceSumMicros;

export const workerMicros = ({ pool }: DistributionTotals, nowMicros: Micros): Micros =>
  pool.totalMicros + pool.count * (nowMicros - pool.sinceMicros);

const NEW_WORKER: WorkerActivity = { totalMicros: 0, sinceMicros: 0, share: 0, restarts: 0, given: 0 };

function withWorker(
  totals: DistributionTotals,
  address: Address,
  change: (busy: WorkerActivity) => WorkerActivity,
): DistributionTotals {
  return update(totals, { workers: totals.workers.update(address, (busy = NEW_WORKER) => change(busy)) });
}

/** Updates the waits, the pool, and what each worker got and did. */
function updateWorkers(
  totals: DistributionTotals,
  { kind, address, atMicros, data }: AnyEntry,
  nodeCpus: number,
): DistributionTotals {
  switch (kind) {
    case 'workerReplaced':
      return withWorker(totals, data.worker, (busy) => ({
        ...busy,
        restarts: busy.restarts + 1,
        lastRestartMicros: atMicros,
      }));
    case 'jobDispatched':
      return withWorker(totals, data.to, (busy) => ({ ...busy, given: busy.given + 1 }));
    case 'workStarted': {
      const waitMicros = atMicros - (totals.tracker.waiting.get(getCopyId(data))?.sinceMicros ?? atMicros);
      const started = update(totals, {
        waits: addDuration(totals.waits, atMicros, waitMicros),
        sumMicros: totals.sumMicros + waitMicros,
        longestMicros: Math.max(totals.longestMicros, waitMicros),
      });
      return addShare(started, address, atMicros, data.cpus ? data.cpus / nodeCpus : 1);
    }
    case 'workFinished':
    case 'workFailed':
      return addShare(totals, address, atMicros, data.cpus ? -data.cpus / nodeCpus : -1);
    case 'crashed':
      return totals.workers.has(address) ? addShare(totals, address, atMicros, Number.NEGATIVE_INFINITY) : totals;
    case 'started':
    case 'left':
      if (parseAddress(address).kind !== 'worker') return totals;
      return update(totals, {
        pool: {
          count: totals.pool.count + (kind === 'started' ? 1 : -1),
          sinceMicros: atMicros,
          totalMicros: workerMicros(totals, atMicros),
        },
      });
    default:
      return totals;
  }
}

/** A load balancer that has restarted can overfill a node. */
export const getBusyMicros = ({ totalMicros, sinceMicros, share }: WorkerActivity, nowMicros: Micros): Micros =>
  totalMicros + Math.min(1, share) * (nowMicros - sinceMicros);

const addShare = (totals: DistributionTotals, address: Address, atMicros: Micros, change: number): DistributionTotals =>
  withWorker(totals, address, (busy) => ({
    ...busy,
    totalMicros: getBusyMicros(busy, atMicros),
    sinceMicros: atMicros,
    share: Math.max(0, busy.share + change),
  }));
