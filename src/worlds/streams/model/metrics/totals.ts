import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { Fold, Micros } from '#engine/simulation/kernel/types.ts';
import { defineCounters } from '#engine/simulation/metrics/counters.ts';
import { listPartitions, RETRY_TOPIC } from '../protocol/records.ts';
import { getGroup, getLag } from '../queries.ts';
import { getOldestOpen, type RecordTracker, recordTracker, TRACKED_KINDS } from '../recordTracker.ts';
import type { Kind, Streams, View } from '../types.ts';

export const BUCKET_MICROS: Micros = 250_000;

export const counters = defineCounters<Streams>()({
  arrivals: { label: 'Uploaded', on: { recordAppended: 1 } },
  completions: { label: 'Done', on: { effectApplied: ({ times }) => times === 1 } },
  duplicates: { label: 'Duplicate results', on: { effectApplied: ({ times }) => times > 1 } },
  duplicatesIgnored: { label: 'Duplicates ignored', on: { duplicateRecognised: 1 } },
  failures: { label: 'Failed attempts', on: { workFailed: 1 } },
  retries: { label: 'Sent to the retry topic', on: { recordForwarded: ({ to }) => to === 'retryTopic' } },
  deadLetters: { label: 'Dead letters', on: { recordForwarded: ({ to }) => to === 'deadLetters' } },
  expired: { label: 'Deleted by the retention', on: { recordsExpired: ({ itemIds }) => itemIds.length } },
  leasesStolen: { label: 'Stolen leases', on: { leaseTaken: ({ from }) => from !== undefined } },
  /** Excludes the first rebalance, which only forms the group. */
  rebalances: { label: 'Rebalances', on: { rebalanceStarted: ({ generation }) => generation > 1 } },
  /** How many times a consumer that stays in the group gave up a partition for a rebalance. */
  revocations: {
    label: 'Partitions stopped',
    on: {
      partitionsRevoked: ({ reason, partitions }) =>
        (reason === 'rebalance' || reason === 'moved') && partitions.length,
    },
  },
  missedPolls: { label: 'Max poll intervals exceeded', on: { pollIntervalExceeded: 1 } },
  refusedCommits: { label: 'Refused commits', on: { commitRefused: 1, checkpointRefused: 1 } },
});

type Counts = typeof counters.zero;

/** The values at the end of a chart step. */
export type Bucket = {
  readonly counts: Counts;
  readonly lags: readonly number[];
  readonly retryLag: number;
  readonly lost: number;
};

export type StreamsTotals = {
  readonly tracker: RecordTracker;
  readonly counts: Counts;
  /** By partition. */
  readonly lags: readonly number[];
  readonly retryLag: number;
  readonly isRebalancing: boolean;
  /** The longest wait of a record that no longer waits. */
  readonly longestWaitMicros: Micros;
  readonly buckets: ChunkedVector<Bucket>;
};

const LAG_KINDS: readonly Kind[] = [
  'started',
  'recordAppended',
  'recordForwarded',
  'offsetsCommitted',
  'offsetsReset',
  'diskWiped',
];

const ENTRY_KINDS: readonly Kind[] = [
  ...TRACKED_KINDS,
  'started',
  ...counters.entryKinds,
  'rebalanceCompleted',
  'memberRemoved',
];

export const streamsTotals: Fold<StreamsTotals, Streams> = {
  id: 'streamsTotals',
  entryKinds: ENTRY_KINDS,
  start: {
    tracker: recordTracker.start,
    counts: counters.zero,
    lags: [],
    retryLag: 0,
    isRebalancing: false,
    longestWaitMicros: 0,
    buckets: emptyVector(),
  },
  step(totals, entry, view) {
    const changesLag = LAG_KINDS.includes(entry.kind);
    return {
      tracker: recordTracker.step(totals.tracker, entry, view),
      counts: counters.step(totals.counts, entry),
      lags: changesLag ? getLags(view) : totals.lags,
      retryLag: changesLag ? getLag(view, RETRY_TOPIC) : totals.retryLag,
      isRebalancing: getGroup(view).isRebalancing,
      longestWaitMicros: getLongestWait(totals, entry.atMicros),
      buckets: closeBuckets(totals, entry.atMicros),
    };
  },
};

const getLags = (view: View): number[] =>
  listPartitions(view.parameters.partitions).map((partition) => getLag(view, partition));

/** The longest wait so far, including records that are still waiting. */
export function getLongestWait({ tracker, longestWaitMicros }: StreamsTotals, nowMicros: Micros): Micros {
  return Math.max(longestWaitMicros, nowMicros - (getOldestOpen(tracker)?.appendedMicros ?? nowMicros));
}

/** Closes the buckets that ended before an instant. */
function closeBuckets(
  { buckets, counts, lags, retryLag, tracker }: StreamsTotals,
  atMicros: Micros,
): ChunkedVector<Bucket> {
  let closed = buckets;
  while (closed.size < Math.floor(atMicros / BUCKET_MICROS))
    closed = closed.append({ counts, lags, retryLag, lost: tracker.lost.size });
  return closed;
}
