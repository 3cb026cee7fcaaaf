import { compareAddresses, formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { type Metric, type MetricIdOf, toLossBand } from '#engine/simulation/metrics/metric.ts';
import { type Chart, createSeriesSelector, optionalMicrosToMs } from '#engine/simulation/metrics/series.ts';
import { count, duration, metricValue } from '#engine/simulation/metrics/values.ts';
import { MAX_SHOWN_LOSSES } from '../protocol/workTracker.ts';
import type { Distribution } from '../types.ts';
import { getDistributionJobPlaces } from './jobPlaces.ts';
import {
  BUCKET_MICROS,
  type Bucket,
  closeBuckets,
  counters,
  type DistributionTotals,
  distributionTotals,
  getBusyMicros,
  longestWait,
  openJobs,
  totalWait,
  workerMicros,
} from './totals.ts';

export type DistributionMetricId = MetricIdOf<typeof getValues>;

/** The metrics and charts of the distribution world. */
export const distributionMetric: Metric<DistributionTotals, Distribution> = {
  ...distributionTotals,
  getValues,
  series: (totals, nowMicros = 0) => charts(closeBuckets(totals, nowMicros).buckets),
  jobPlaces: getDistributionJobPlaces,
  bands: ({ tracker }) => tracker.losses.slice(0, MAX_SHOWN_LOSSES).map((loss) => toLossBand(loss)),
};

function getValues(totals: DistributionTotals, nowMicros: Micros) {
  const { counts, waits } = totals;
  const workers = [...totals.workers].sort(([a], [b]) => compareAddresses(a, b));
  const fairness = jainFairnessIndex(workers.map(([, { given }]) => given));
  const queuedAtWorkers = totals.tracker.atWorkerCount;
  return [
    ...counters.getValues(counts),
    metricValue('callsPerSecond', 'Uploads per second, with retries', 'perSecond', callsPerSecond(totals), 'sliding'),
    count('started', 'Started attempts', waits.run.count),
    count('openJobs', 'Unfinished attempts', openJobs(totals), 'now'),
    count('queuedAtWorkers', 'Sent to a worker, not started', queuedAtWorkers, 'now'),
    count('heldBack', 'Not sent to a worker yet', totals.tracker.waiting.size - queuedAtWorkers, 'now'),
    duration(
      'oldestWaitMs',
      'Longest current wait for a worker',
      longestWait({ ...totals, longestMicros: 0 }, nowMicros),
      'now',
    ),
    count('lost', 'Lost', totals.tracker.lost.size),
    duration('longestWaitMs', 'Longest wait', longestWait(totals, nowMicros)),
    duration('totalWaitMs', 'Total waiting time', totalWait(totals, nowMicros)),
    duration('waitingTimeMeanMs', 'Waiting time, mean', waits.run.mean),
    duration('waitingTimeP50Ms', 'Waiting time, p50', waits.run.quantile(0.5)),
    duration('waitingTimeP95Ms', 'Waiting time, p95', waits.run.quantile(0.95)),
    count('workersUp', 'Workers in the pool', totals.pool.count, 'now'),
    count('workerSeconds', 'Worker seconds', Math.round(workerMicros(totals, nowMicros) / MICROS_PER_SECOND)),
    ...workers.flatMap(([address, activity]) => {
      const busyShare = nowMicros > 0 ? getBusyMicros(activity, nowMicros) / nowMicros : undefined;
      return [
        count(`given:${address}`, `Jobs given to ${formatAddress(address)}`, activity.given),
        metricValue(`busy:${address}`, `Busy: ${formatAddress(address)}`, 'share', busyShare),
      ];
    }),
    metricValue('fairness', 'Fairness of job counts (Jain’s index)', 'ratio', fairness),
  ];
}

/** Over the last full second. */
function callsPerSecond({ buckets }: DistributionTotals): number {
  const callsBy = (bucket: number) => buckets.get(bucket)?.counts.calls ?? 0;
  const last = buckets.size - 1;
  return ((callsBy(last) - callsBy(last - RATE_BUCKETS)) * MICROS_PER_SECOND) / (RATE_BUCKETS * BUCKET_MICROS);
}

/** (Σx)² ÷ (n · Σx²): 1 when all got the same number. Jain, Chiu and Hawe, 1984. */
function jainFairnessIndex(shares: readonly number[]): number | undefined {
  const sum = shares.reduce((a, b) => a + b, 0);
  return sum === 0 ? undefined : (sum * sum) / (shares.length * shares.reduce((a, b) => a + b * b, 0));
}

/** Rates are averaged over one second. */
const RATE_BUCKETS = 4;

const CHARTS: readonly Chart<Bucket>[] = [
  {
    title: 'How long does a job wait?',
    unit: 'ms',
    lines: [
      {
        id: 'longestWaitMs',
        label: 'Longest wait so far',
        at: ({ longestMicros }) => optionalMicrosToMs(longestMicros),
      },
    ],
  },
  {
    title: 'How many attempts are unfinished?',
    unit: 'count',
    lines: [{ id: 'openJobs', label: 'Unfinished', at: ({ open }) => open }],
  },
  {
    title: 'How many workers are there?',
    unit: 'count',
    lines: [{ id: 'workersUp', label: 'Workers', at: ({ workerCount }) => workerCount }],
  },
  {
    title: 'How many times did workers start over?',
    unit: 'count',
    lines: [
      { id: 'restarts', label: 'Restarts', tone: 'neutral', at: ({ counts }) => counts.restarts },
      { id: 'startsKilled', label: 'Starts cut short', tone: 'failed', at: ({ counts }) => counts.startsKilled },
    ],
  },
  {
    title: 'What happened to the jobs?',
    unit: 'count',
    lines: [
      { id: 'inTime', label: 'Done in time', tone: 'working', at: ({ counts }) => counts.inTime },
      { id: 'failures', label: 'Failed attempts', tone: 'neutral', at: ({ counts }) => counts.failures },
      { id: 'refused', label: 'Attempts rejected', tone: 'delayed', at: ({ counts }) => counts.refused },
      { id: 'lost', label: 'Lost', tone: 'failed', at: ({ lost }) => lost },
    ],
  },
  {
    title: 'How many jobs come and go each second?',
    unit: 'perSecond',
    lines: [
      { id: 'arrivalsPerSecond', label: 'Uploaded', rateOf: ({ counts }) => counts.arrivals },
      { id: 'callsPerSecond', label: 'All requests', tone: 'active', rateOf: ({ counts }) => counts.calls },
      {
        id: 'completionsPerSecond',
        label: 'Finished attempts',
        tone: 'working',
        rateOf: ({ counts }) => counts.completions,
      },
      { id: 'failuresPerSecond', label: 'Failed attempts', tone: 'failed', rateOf: ({ counts }) => counts.failures },
    ],
  },
];

const charts = createSeriesSelector<Bucket>({ stepMicros: BUCKET_MICROS, rateBuckets: RATE_BUCKETS }, () => CHARTS);
