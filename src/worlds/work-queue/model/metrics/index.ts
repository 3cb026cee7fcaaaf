import { sumBy } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { compareAddresses, formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { type Metric, type MetricIdOf, toLossBand } from '#engine/simulation/metrics/metric.ts';
import { type Chart, createSeriesSelector, optionalMicrosToMs } from '#engine/simulation/metrics/series.ts';
import { findWindowStart } from '#engine/simulation/metrics/slidingWindow.ts';
import { count, duration, durationStats, metricValue, WINDOWS } from '#engine/simulation/metrics/values.ts';
import { MAX_SHOWN_LOSSES } from '../protocol/workTracker.ts';
import type { WorkQueue } from '../types.ts';
import { getWorkQueueJobPlaces } from './jobPlaces.ts';
import {
  BUCKET_MICROS,
  type Bucket,
  type Counts,
  counters,
  countUnfinished,
  getQuietWait,
  type WorkerTime,
  type WorkQueueTotals,
  workQueueTotals,
} from './totals.ts';

export type WorkQueueMetricId = MetricIdOf<typeof getValues>;

/** The metrics and charts of the work-queue world. */
export const workQueueMetric: Metric<WorkQueueTotals, WorkQueue> = {
  ...workQueueTotals,
  getValues,
  series: ({ buckets }) => getCharts(buckets),
  jobPlaces: getWorkQueueJobPlaces,
  bands: ({ tracker }) =>
    tracker.losses
      .slice(0, MAX_SHOWN_LOSSES)
      .map((loss) =>
        toLossBand(loss, 'job', loss.loggedAs && (loss.loggedAs === 'failed' ? 'has failed' : 'was discarded')),
      ),
};

const STATISTICS = {
  mean: 'average',
  percentiles: [
    [50, 'median'],
    [95, '95th percentile'],
    [99, '99th percentile'],
  ],
} as const;

function getValues(totals: WorkQueueTotals, nowMicros: Micros) {
  const { counts, gauge, tracker, busy, buckets } = totals;
  const { before, startMicros } = findWindowStart(buckets, BUCKET_MICROS, nowMicros, { counts, busy });
  const recentAttempts = getAttemptsPerJob(counts, before?.counts);
  return [
    ...counters
      .getValuesWithRates(counts, before?.counts, nowMicros - startMicros)
      .map((value) => (value.id === 'lost' ? { ...value, label: capitalize(tracker.lossWord) } : value)),
    metricValue('retryAmplification', 'Attempts per job', 'ratio', getAttemptsPerJob(counts)),
    metricValue('retryAmplificationSliding', 'Recent attempts per job', 'ratio', recentAttempts, 'sliding'),
    duration('wastedWorkMs', 'Work lost to interruptions', totals.wastedMicros),
    count('ready', 'Waiting in the queue', gauge.ready, 'now'),
    count('delayed', 'Delayed', gauge.delayed, 'now'),
    count('inFlight', 'In flight', gauge.inFlight, 'now'),
    count('inQueue', 'In the queue', gauge.ready + gauge.delayed + gauge.inFlight, 'now'),
    count('deadLetters', 'Dead letters', gauge.deadLetters, 'now'),
    metricValue('ageOfOldestMs', 'Age of the oldest job', 'ms', ageOfOldestMs(totals, nowMicros), 'now'),
    count('open', 'Not finished yet', countUnfinished(tracker), 'now'),
    ...durationStats('timeInSystem', 'Time from submission to result', totals.timeInSystem, STATISTICS, nowMicros),
    duration('quietWaitMs', 'Longest wait of the other tenants', getQuietWait(totals, nowMicros)),
    ...durationStats('waitingTime', 'Waiting time', totals.waiting, STATISTICS, nowMicros),
    ...WINDOWS.flatMap(({ window, suffix }) => {
      const workers = [...busy.entries()]
        .sort(([a], [b]) => compareAddresses(a, b))
        .map(([address, time]) => {
          const until = getWorkerTime(time, nowMicros);
          const from = window === 'run' ? ZERO_WORKER_TIME : getWorkerTime(before?.busy.get(address), startMicros);
          return { address, busy: until.busy - from.busy, present: until.present - from.present };
        });
      return [
        ...workers.map((worker) => {
          const label = `Busy: ${formatAddress(worker.address)}`;
          return metricValue(`utilisation${suffix}:${worker.address}`, label, 'share', getBusyShare([worker]), window);
        }),
        metricValue(`utilisation${suffix}`, 'Workers busy', 'share', getBusyShare(workers), window),
        ...(window === 'run' ? [] : [count('idleWorkers', 'Idle workers', countIdle(workers), window)]),
      ];
    }),
  ];
}

/** On average, to the nearest whole worker. */
const countIdle = (workers: readonly { readonly busy: Micros; readonly present: Micros }[]): number =>
  Math.round(sumBy(workers, (worker) => 1 - (getBusyShare([worker]) ?? 1)));

function getAttemptsPerJob(counts: Counts, before = counters.zero): number | undefined {
  const attempts = counts.attempts - before.attempts;
  const jobs = attempts - (counts.retries - before.retries);
  return jobs > 0 ? attempts / jobs : undefined;
}

type BusyTime = { readonly busy: Micros; readonly present: Micros };

function getBusyShare(workers: readonly BusyTime[]): number | undefined {
  const presentMicros = workers.reduce((sum, { present }) => sum + present, 0);
  return presentMicros > 0 ? workers.reduce((sum, { busy }) => sum + busy, 0) / presentMicros : undefined;
}

const ZERO_WORKER_TIME = { busy: 0, present: 0 };

/** How long a worker was busy and present until an instant. */
function getWorkerTime(busy: WorkerTime | undefined, atMicros: Micros): BusyTime {
  if (busy === undefined) return ZERO_WORKER_TIME;
  const open = (sinceMicros: Micros | undefined) => (sinceMicros === undefined ? 0 : atMicros - sinceMicros);
  return {
    busy: busy.totalMicros + open(busy.sinceMicros),
    present: busy.presentMicros + open(busy.presentSinceMicros),
  };
}

const oldestJobCache = new WeakMap<object, number>();

function ageOfOldestMs({ tracker }: WorkQueueTotals, nowMicros: Micros): number | undefined {
  const oldestMicros = tracker.open.min(
    ({ endedMicros, submittedMicros }) => (endedMicros === undefined ? submittedMicros : Number.POSITIVE_INFINITY),
    oldestJobCache,
  );
  return Number.isFinite(oldestMicros) ? microsToMs(nowMicros - oldestMicros) : undefined;
}

const P50_LABEL = 'p50';
const P95_LABEL = 'p95';
const P99_LABEL = 'p99';

const QUEUE_CHARTS: readonly Chart<Bucket>[] = [
  {
    title: 'How many jobs are in the queue?',
    unit: 'count',
    lines: [
      { id: 'ready', label: 'Waiting', at: ({ gauge }) => gauge.ready },
      { id: 'delayed', label: 'Delayed', tone: 'delayed', at: ({ gauge }) => gauge.delayed },
      { id: 'inFlight', label: 'In flight', tone: 'working', at: ({ gauge }) => gauge.inFlight },
    ],
  },
  {
    title: 'How many jobs are submitted and done each second?',
    unit: 'perSecond',
    lines: [
      { id: 'arrivalsPerSecond', label: 'Submitted', rateOf: ({ counts }) => counts.arrivals },
      { id: 'completionsPerSecond', label: 'Done', tone: 'working', rateOf: ({ counts }) => counts.completions },
    ],
  },
  {
    title: 'How many attempts fail each second?',
    unit: 'perSecond',
    lines: [
      { id: 'failuresPerSecond', label: 'Failed attempts', tone: 'neutral', rateOf: ({ counts }) => counts.failures },
      { id: 'retriesPerSecond', label: 'Retried', tone: 'delayed', rateOf: ({ counts }) => counts.retries },
      { id: 'lostPerSecond', label: 'Lost', tone: 'failed', rateOf: ({ counts }) => counts.lost },
    ],
  },
  {
    title: 'How long does a job take?',
    unit: 'ms',
    lines: [
      {
        id: 'timeInSystemP50Ms',
        label: P50_LABEL,
        tone: 'waiting',
        at: ({ p50Micros }) => optionalMicrosToMs(p50Micros),
      },
      {
        id: 'timeInSystemP95Ms',
        label: P95_LABEL,
        tone: 'neutral',
        at: ({ p95Micros }) => optionalMicrosToMs(p95Micros),
      },
      {
        id: 'timeInSystemP99Ms',
        label: P99_LABEL,
        tone: 'neutral',
        at: ({ p99Micros }) => optionalMicrosToMs(p99Micros),
      },
    ],
  },
];

const STORE_CHART: Chart<Bucket> = {
  title: 'How many calls does the photo store get each second?',
  unit: 'perSecond',
  lines: [
    { id: 'callsPerSecond', label: 'Calls', rateOf: ({ counts }) => counts.calls },
    { id: 'callsRefusedPerSecond', label: 'Refused', tone: 'failed', rateOf: ({ counts }) => counts.callsRefused },
  ],
};

const getCharts = createSeriesSelector<Bucket>({ stepMicros: BUCKET_MICROS, rateBuckets: 2 }, (buckets) =>
  // Only some scenarios have a photo store.
  (buckets.at(-1)?.counts.calls ?? 0) > 0 ? [...QUEUE_CHARTS, STORE_CHART] : QUEUE_CHARTS,
);
