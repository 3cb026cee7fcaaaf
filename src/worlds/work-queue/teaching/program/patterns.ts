import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { listExits } from '../../../common/programs/exits.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Pattern } from '../../../common/programs/program.ts';
import type { Entry, Kind, WorkQueue } from '../../model/types.ts';
import { findRetry, listPolls } from './checks.ts';

/* Names what a passing run did. Every number is measured in that run. */

type Run = RecordedRun<WorkQueue>;
type Failure = Entry<'workFailed'>;

const formatEntries = (run: Run, kind: Kind, singular: string, plural?: string): string =>
  formatCounted(listEntries(run, kind).length, singular, plural);

const formatDeliveries = (run: Run): string =>
  `The queue made ${formatEntries(run, 'itemDelivered', 'delivery', 'deliveries')} for ${formatEntries(run, 'itemEnqueued', 'job')}`;

const hasRedelivery = (run: Run): boolean =>
  listEntries(run, 'itemDelivered').length > listEntries(run, 'itemEnqueued').length;

export const getDeliveryPattern = (run: Run): Pattern => ({
  name: hasRedelivery(run) ? 'At-least-once delivery' : undefined,
  sentence: `${formatDeliveries(run)}, and no job was lost.`,
  link: getPageAddress('work-queue/ack-before-work'),
});

export function getPoisonPattern(run: Run): Pattern {
  const deadLetters = listEntries(run, 'letterArrived').map(({ data }) => data.itemId);
  const attempts = listEntries(run, 'workStarted').filter(({ data }) => deadLetters.includes(data.itemId));
  const poison = formatCounted(deadLetters.length, 'poison message');
  return {
    name: deadLetters.length > 0 ? 'Dead-letter queue' : undefined,
    sentence: `Your workers gave up on ${poison} after a total of ${formatCounted(attempts.length, 'attempt')}.`,
    link: getPageAddress('work-queue/poison-message'),
  };
}

/** Latency alone can make a wait this long, or two waits differ by this much. */
const LATENCY_MS = 700;
/** Backoff makes the third and later waits at least this many times as long as the first. */
const MIN_BACKOFF_GROWTH = 1.8;

/** The successive waits of each job. If the jobs return at once, it is the workers that wait. */
function listWaitsMs(run: Run): readonly (readonly number[])[] {
  const failures = listEntries(run, 'workFailed');
  const measure = (getKey: (failure: Failure) => number | string, findEnd: typeof findRetry) =>
    [...new Set(failures.map(getKey))].map((key) =>
      failures
        .filter((failure) => getKey(failure) === key)
        .flatMap((failure) => {
          const end = findEnd(run, failure);
          return end === undefined ? [] : microsToMs(end.atMicros - failure.atMicros);
        }),
    );
  const ofJobs = measure(({ data }) => data.itemId, findRetry);
  return ofJobs.flat().some((ms) => ms > LATENCY_MS) ? ofJobs : measure(({ address }) => address, findNextPoll);
}

const findNextPoll = (run: Run, failure: Failure) => listPolls(run, failure.address).find(({ id }) => id > failure.id);

const findMedian = (values: readonly number[]): number | undefined =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];

const formatWait = (ms: number): string => formatMs(Math.round(ms / 100) * 100);

export function getRetryPattern(run: Run): Pattern {
  const link = getPageAddress('work-queue/retry-storm');
  const crashes = listExits(run.entries).flatMap(({ uncaught }) => uncaught ?? []);
  if (crashes.length > listEntries(run, 'workFailed').length / 2) {
    const sentence = `Your workers crashed ${formatCounted(crashes.length, 'time')} on an uncaught error, so the jobs waited until the queue delivered them again.`;
    return { sentence, link };
  }
  const series = listWaitsMs(run);
  const firstMs = findMedian(series.flatMap((waits) => waits.slice(0, 1)));
  if (firstMs === undefined) return { sentence: 'No job needed a retry in this run.', link };
  const laterMs = findMedian(series.flatMap((waits) => waits.slice(waits.length > 2 ? 2 : 1))) ?? firstMs;
  const minMs = Math.min(...series.flat());
  const maxMs = Math.max(...series.flat());
  if (maxMs - minMs <= LATENCY_MS) {
    const sentence = `Each retry waited about ${formatWait(firstMs)}, so the load stays the same however long an outage lasts.`;
    return { name: 'Retry with a constant delay', sentence, link };
  }
  if (laterMs >= MIN_BACKOFF_GROWTH * firstMs) {
    const sentence = `The delay before a retry grew from ${formatWait(firstMs)} to ${formatWait(maxMs)}.`;
    return { name: 'Retry with backoff', sentence, link };
  }
  const sentence = `Retries waited between ${formatWait(minMs)} and ${formatWait(maxMs)}.`;
  return { name: 'Retry with a delay', sentence, link };
}

export const getIdempotencyPattern = (run: Run): Pattern => ({
  name: listEntries(run, 'duplicateRecognised').length > 0 ? 'Idempotency key' : undefined,
  sentence: `${formatDeliveries(run)}, and the album ignored ${formatEntries(run, 'duplicateRecognised', 'repeated save')}.`,
  link: getPageAddress('work-queue/redelivery'),
});

export const getRecoveryPattern = (run: Run): Pattern => ({
  name: hasRedelivery(run) ? 'Effectively-once processing' : undefined,
  sentence: `${formatDeliveries(run)}. You ended up with ${formatEntries(run, 'effectApplied', 'result')}, ${formatEntries(run, 'letterArrived', 'dead letter')} and no duplicates.`,
  link: getPageAddress('work-queue/redelivery'),
});
