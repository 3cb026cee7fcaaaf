import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Address, Fold, Micros, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { defineCounters } from '#engine/simulation/metrics/counters.ts';
import { addDuration, type Durations, emptyDurations, slideWindow } from '#engine/simulation/metrics/slidingWindow.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { REPEATED_REASON } from '../protocol/asRecorded.ts';
import {
  countDeadLetters,
  DEAD_LETTER_QUEUE,
  isTracked,
  TRACKED_KINDS,
  type WorkTracker,
  workTrackerFold,
} from '../protocol/index.ts';
import type { WorkQueue } from '../types.ts';

export const counters = defineCounters<WorkQueue, WorkTracker>()({
  /** Jobs that the broker accepted. Each counts once, even if it was submitted twice. */
  arrivals: { label: 'Submitted', from: (tracker) => tracker.acknowledged },
  /** Jobs whose result took effect, each counted once. */
  completions: { label: 'Done', on: { effectApplied: ({ times }) => times === 1 } },
  attempts: { label: 'Attempts', on: { workStarted: 1 } },
  retries: { label: 'Retries', on: { workStarted: ({ attempt }) => attempt > 1 } },
  failures: { label: 'Failed attempts', on: { workFailed: ({ reason }) => reason !== REPEATED_REASON } },
  /** Attempts that ended with their worker: it crashed, was killed, or released the job. */
  interrupted: { label: 'Interrupted attempts' },
  deliveries: { label: 'Deliveries', on: { itemDelivered: 1 } },
  leasesExpired: { label: 'Expired visibility timeouts', on: { visibilityExpired: 1 } },
  deadLettered: { label: 'Moved to the dead-letter queue', on: { itemDeadLettered: 1 } },
  duplicates: { label: 'Duplicate results', on: { effectApplied: ({ times }) => times > 1 } },
  recognised: { label: 'Duplicates ignored', on: { duplicateRecognised: 1 } },
  lost: { label: 'Lost', from: (tracker) => tracker.lostCount },
  refused: { label: 'Refused by the queue', on: { itemRefused: 1 } },
  submissionsFailed: { label: 'Failed submissions', on: { submissionFailed: 1 } },
  calls: { label: 'Calls to the photo store', on: { callArrived: 1 } },
  callsRefused: { label: 'Refused calls', on: { callRefused: 1 } },
});

export type Counts = typeof counters.zero;

/** What the queue holds at an instant. */
type Gauge = {
  readonly ready: number;
  readonly delayed: number;
  readonly inFlight: number;
  readonly deadLetters: number;
};

/** How long a worker was busy, and how long it was part of the run (running or crashed): finished periods and the current one. */
export type WorkerTime = {
  readonly totalMicros: Micros;
  readonly sinceMicros: Micros | undefined;
  readonly presentMicros: Micros;
  readonly presentSinceMicros: Micros | undefined;
};

/** One sample of the charts, taken at the end of its bucket. */
export type Bucket = {
  readonly counts: Counts;
  readonly gauge: Gauge;
  readonly p50Micros: Micros | undefined;
  readonly p95Micros: Micros | undefined;
  readonly p99Micros: Micros | undefined;
  readonly busy: PersistentMap<Address, WorkerTime>;
};

/** The calls that reached the photo store in one second of the run, counted from 0. */
type CallsInSecond = { readonly second: number; readonly served: number; readonly refused: number };

export const RECENT_SECONDS = 5;

/** Everything that the metrics and charts of the work-queue world are calculated from. */
export type WorkQueueTotals = {
  readonly tracker: WorkTracker;
  readonly counts: Counts;
  readonly gauge: Gauge;
  readonly timeInSystem: Durations;
  readonly waiting: Durations;
  readonly busy: PersistentMap<Address, WorkerTime>;
  /** When each worker began the attempt that it is running. */
  readonly attemptStarts: PersistentMap<Address, Micros>;
  /** The time spent on interrupted attempts. */
  readonly wastedMicros: Micros;
  /** The jobs of bulk imports, and the longest wait of any other job that has started. */
  readonly quiet: { readonly bulk: PersistentMap<number, true>; readonly longestMicros: Micros };
  /** The latest seconds in which the photo store was called, oldest first. */
  readonly recentCalls: readonly CallsInSecond[];
  readonly buckets: ChunkedVector<Bucket>;
};

/** Width of a chart's bucket. */
export const BUCKET_MICROS: Micros = 500_000;

const ZERO_GAUGE: Gauge = { ready: 0, delayed: 0, inFlight: 0, deadLetters: 0 };

/** Entries that neither the tracker nor the counters ask for, but that change the gauge or the workers' time. */
const EXTRA_ENTRY_KINDS = [
  'itemCreated',
  'itemReleased',
  'itemVisible',
  'visibilityExpired',
  'workInterrupted',
  'stateEntered',
  'started',
  'restarted',
] as const;

/** The inputs on which a queue changes in memory. It reports the change only after its disk sync, too late for the gauge. */
const INPUT_KINDS = ['messageDelivered', 'timerFired', 'commanded', 'parameterHeard'] as const;
const inputKinds: ReadonlySet<string> = new Set(INPUT_KINDS);

type AnyEntry = TraceEntry<WorkQueue>;

export const workQueueTotals: Fold<WorkQueueTotals, WorkQueue> = {
  id: 'workQueueTotals',
  entryKinds: [...TRACKED_KINDS, ...counters.entryKinds, ...EXTRA_ENTRY_KINDS, ...INPUT_KINDS],
  start: {
    tracker: workTrackerFold.start,
    counts: counters.zero,
    gauge: ZERO_GAUGE,
    timeInSystem: emptyDurations(),
    waiting: emptyDurations(),
    busy: emptyMap(),
    attemptStarts: emptyMap(),
    wastedMicros: 0,
    quiet: { bulk: emptyMap(), longestMicros: 0 },
    recentCalls: [],
    buckets: emptyVector(),
  },
  step,
};

/** Copies field by field, because a spread is slower: see `MutableCopy`. */
function update(totals: WorkQueueTotals, change: Partial<WorkQueueTotals>): WorkQueueTotals {
  return {
    tracker: change.tracker ?? totals.tracker,
    counts: change.counts ?? totals.counts,
    gauge: change.gauge ?? totals.gauge,
    timeInSystem: change.timeInSystem ?? totals.timeInSystem,
    waiting: change.waiting ?? totals.waiting,
    busy: change.busy ?? totals.busy,
    attemptStarts: change.attemptStarts ?? totals.attemptStarts,
    wastedMicros: change.wastedMicros ?? totals.wastedMicros,
    quiet: change.quiet ?? totals.quiet,
    recentCalls: change.recentCalls ?? totals.recentCalls,
    buckets: change.buckets ?? totals.buckets,
  };
}

function step(totals: WorkQueueTotals, entry: AnyEntry, view: WorldView<WorkQueue>): WorkQueueTotals {
  const isAtQueue = entry.address === BROKER || entry.address === DEAD_LETTER_QUEUE;
  if (inputKinds.has(entry.kind)) {
    const { gauge } = isAtQueue ? updateGauge(totals, view) : totals;
    return gauge === totals.gauge ? totals : update(closeBuckets(totals, entry.atMicros), { gauge });
  }
  let next = updateTimes(closeBuckets(totals, entry.atMicros), entry);
  const tracker = isTracked(entry) ? workTrackerFold.step(next.tracker, entry, view) : next.tracker;
  let counts = counters.step(next.counts, entry);
  if (tracker !== next.tracker) counts = counters.sync(counts, tracker);
  if (tracker !== next.tracker || counts !== next.counts) next = update(next, { tracker, counts });
  if (entry.kind === 'callArrived')
    next = update(next, { recentCalls: addCall(next.recentCalls, entry.atMicros, entry.data.serves) });
  if (isAtQueue) next = updateGauge(next, view);
  return next;
}

function addCall(recent: readonly CallsInSecond[], atMicros: Micros, isServed: boolean): readonly CallsInSecond[] {
  const second = Math.floor(atMicros / MICROS_PER_SECOND);
  const { served = 0, refused = 0 } = recent.find((calls) => calls.second === second) ?? {};
  const earlier = recent.filter((calls) => calls.second < second && calls.second > second - RECENT_SECONDS);
  return [...earlier, { second, served: served + Number(isServed), refused: refused + Number(!isServed) }];
}

/** Closes every bucket that ended at or before this instant, with the values until now. */
function closeBuckets(totals: WorkQueueTotals, atMicros: Micros): WorkQueueTotals {
  let { buckets, timeInSystem } = totals;
  let bucket: Bucket | undefined;
  for (let end = (buckets.size + 1) * BUCKET_MICROS; end <= atMicros; end += BUCKET_MICROS) {
    const slid = slideWindow(timeInSystem, end);
    // Idle seconds share one bucket, because a long run consists mostly of them.
    if (bucket === undefined || slid !== timeInSystem) bucket = createBucket(totals, slid);
    timeInSystem = slid;
    buckets = buckets.append(bucket);
  }
  return buckets === totals.buckets ? totals : update(totals, { buckets, timeInSystem });
}

function createBucket(totals: WorkQueueTotals, timeInSystem: Durations): Bucket {
  const { sliding } = timeInSystem;
  return {
    counts: totals.counts,
    gauge: totals.gauge,
    p50Micros: sliding.quantile(0.5),
    p95Micros: sliding.quantile(0.95),
    p99Micros: sliding.quantile(0.99),
    busy: totals.busy,
  };
}

/** Updates the durations, and how long each worker was busy. */
function updateTimes(totals: WorkQueueTotals, entry: AnyEntry): WorkQueueTotals {
  const { kind, data, atMicros, address } = entry;
  switch (kind) {
    case 'workStarted': {
      const started = update(totals, { attemptStarts: totals.attemptStarts.set(address, atMicros) });
      const item = totals.tracker.open.get(data.itemId);
      if (item === undefined || item.firstStartMicros !== undefined) return started;
      const waiting = addDuration(slideWindow(totals.waiting, atMicros), atMicros, atMicros - item.submittedMicros);
      const { bulk, longestMicros } = totals.quiet;
      const waitMicros = bulk.has(data.itemId) ? 0 : atMicros - item.submittedMicros;
      return update(started, {
        waiting,
        quiet: waitMicros > longestMicros ? { bulk, longestMicros: waitMicros } : totals.quiet,
      });
    }
    case 'itemCreated':
      return data.isBulk
        ? update(totals, { quiet: { ...totals.quiet, bulk: totals.quiet.bulk.set(data.itemId, true) } })
        : totals;
    case 'workFailed':
    case 'workFinished':
      return update(totals, { attemptStarts: totals.attemptStarts.delete(address) });
    case 'workInterrupted':
      return interruptAttempt(totals, address, atMicros);
    case 'effectApplied': {
      const item = totals.tracker.open.get(data.itemId);
      if (data.times > 1 || item === undefined) return totals;
      const recent = slideWindow(totals.timeInSystem, atMicros);
      return update(totals, { timeInSystem: addDuration(recent, atMicros, atMicros - item.submittedMicros) });
    }
    case 'started':
    case 'restarted':
      return data.process === 'worker' ? setBusy(totals, address, atMicros, false) : totals;
    case 'stateEntered':
      return totals.busy.has(address) ? setBusy(totals, address, atMicros, data.state.startsWith('working')) : totals;
    case 'crashed':
      return totals.busy.has(address)
        ? setBusy(interruptAttempt(totals, address, atMicros), address, atMicros, false)
        : totals;
    case 'left':
      return totals.busy.has(address) ? setBusy(totals, address, atMicros, false, false) : totals;
    default:
      return totals;
  }
}

export const countUnfinished = ({ counts }: WorkTracker): number => counts.submitted + counts.started + counts.failed;

/** One cache for each set of bulk jobs, because the measure depends on that set. */
const quietWaitCaches = new WeakMap<object, WeakMap<object, number>>();

/** The longest wait of a job that is not part of a bulk import, including jobs that are still waiting. */
export function getQuietWait({ quiet, tracker }: WorkQueueTotals, nowMicros: Micros): Micros {
  const cache = quietWaitCaches.get(quiet.bulk) ?? new WeakMap();
  quietWaitCaches.set(quiet.bulk, cache);
  const oldestMicros = tracker.open.min(({ itemId, firstStartMicros, endedMicros, submittedMicros }) => {
    const isWaiting = (firstStartMicros ?? endedMicros) === undefined;
    return isWaiting && !quiet.bulk.has(itemId) ? submittedMicros : Number.POSITIVE_INFINITY;
  }, cache);
  return Math.max(quiet.longestMicros, nowMicros - oldestMicros);
}

function interruptAttempt(totals: WorkQueueTotals, address: Address, atMicros: Micros): WorkQueueTotals {
  const startMicros = totals.attemptStarts.get(address);
  if (startMicros === undefined) return totals;
  return update(totals, {
    counts: counters.add(totals.counts, 'interrupted'),
    wastedMicros: totals.wastedMicros + atMicros - startMicros,
    attemptStarts: totals.attemptStarts.delete(address),
  });
}

const NEW_WORKER: WorkerTime = {
  totalMicros: 0,
  sinceMicros: undefined,
  presentMicros: 0,
  presentSinceMicros: undefined,
};

function setBusy(
  totals: WorkQueueTotals,
  address: Address,
  atMicros: Micros,
  isBusy: boolean,
  isPresent = true,
): WorkQueueTotals {
  const known = totals.busy.get(address) ?? NEW_WORKER;
  const { sinceMicros, presentSinceMicros } = known;
  if (isBusy === (sinceMicros !== undefined) && isPresent === (presentSinceMicros !== undefined)) return totals;
  const after: WorkerTime = {
    totalMicros: known.totalMicros + (sinceMicros === undefined ? 0 : atMicros - sinceMicros),
    sinceMicros: isBusy ? atMicros : undefined,
    presentMicros: known.presentMicros + (presentSinceMicros === undefined ? 0 : atMicros - presentSinceMicros),
    presentSinceMicros: isPresent ? atMicros : undefined,
  };
  return update(totals, { busy: totals.busy.set(address, after) });
}

function updateGauge(totals: WorkQueueTotals, view: WorldView<WorkQueue>): WorkQueueTotals {
  const queue = getDataOrDisk(getProcess(view, BROKER));
  const deadLetters = countDeadLetters(getDataOrDisk(getProcess(view, DEAD_LETTER_QUEUE)), queue);
  // A wiped disk holds nothing.
  const ready = queue?.readyQueue.size ?? 0;
  const delayed = queue?.delayed ?? 0;
  const inFlight = queue?.inFlight ?? 0;
  const before = totals.gauge;
  const isSame =
    ready === before.ready &&
    delayed === before.delayed &&
    inFlight === before.inFlight &&
    deadLetters === before.deadLetters;
  return isSame ? totals : update(totals, { gauge: { ready, delayed, inFlight, deadLetters } });
}
