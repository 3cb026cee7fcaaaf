import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { invariant } from '#engine/simulation/kernel/invariant.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { defineCounters } from '#engine/simulation/metrics/counters.ts';
import type { Metric, MetricIdOf } from '#engine/simulation/metrics/metric.ts';
import { type Chart, createSeriesSelector } from '#engine/simulation/metrics/series.ts';
import { count, metricValue } from '#engine/simulation/metrics/values.ts';
import { DEPENDENCIES, type Dependency, QUEUE, type Route, USERS } from './protocol/messages.ts';
import { countWaitingJobs } from './protocol/queue.machine.ts';
import type { AnyEntry, View, WebApp } from './types.ts';

const isRoute = (wanted: Route) => (data: { readonly route: string }) => data.route === wanted;

const onUnserved = (route: Route) => ({
  requestRejected: isRoute(route),
  requestFailed: isRoute(route),
  requestAbandoned: isRoute(route),
});

const counters = defineCounters<WebApp>()({
  arrivals: { label: 'New requests', on: { itemCreated: 1 } },
  retries: { label: 'Retries', on: { requestRetried: 1 } },
  served: { label: 'Served requests', on: { requestAnswered: 1 } },
  rejected: { label: 'Rejected requests', on: { requestRejected: 1 } },
  failed: { label: 'Requests that ended with an error', on: { requestFailed: 1 } },
  abandoned: { label: 'Abandoned requests', on: { requestAbandoned: 1 } },
  views: { label: 'Page views', on: { itemCreated: isRoute('view') } },
  servedViews: { label: 'Served views', on: { requestAnswered: isRoute('view') } },
  failedViews: { label: 'Failed views', on: onUnserved('view') },
  failedUploads: { label: 'Failed uploads', on: onUnserved('upload') },
  failedPurchases: { label: 'Failed purchases', on: onUnserved('buy') },
  cacheReads: { label: 'Cache reads', on: { cacheRead: 1 } },
  cacheHits: { label: 'Cache hits', on: { cacheRead: ({ isHit }) => isHit } },
  queries: { label: 'Queries', on: { queryFinished: 1 } },
  wastedQueries: { label: 'Queries for users who had left', on: { queryFinished: ({ isWasted }) => isWasted } },
  jobsDone: { label: 'Finished jobs', on: { jobDone: 1 } },
});

type Counts = typeof counters.zero;

/** The figures at the end of half a second. */
type Bucket = { readonly counts: Counts; readonly shares: Shares; readonly backlog: number };

type Shares = { readonly [route in Route]: number };

/** What may have set trouble off: a fault of a part or a traffic spike that has ended, or an import. */
export type Trigger = Dependency | 'traffic' | 'import';

export type WebAppTotals = {
  /** The setting, as of the latest entry. */
  readonly traffic: number;
  /** The latest, until browsing has worked well after it. */
  readonly trigger: { readonly kind: Trigger; readonly atMicros: Micros } | undefined;
  readonly counts: Counts;
  /** By route, whether each of its latest attempts succeeded, the oldest first. */
  readonly recent: { readonly [route in Route]: readonly boolean[] };
  /** The jobs that aren't finished. */
  readonly backlog: number;
  readonly buckets: ChunkedVector<Bucket>;
};

const BUCKET_MICROS = 500_000;
/** Rates and the shares of hits and waste cover two seconds. */
const RATE_BUCKETS = 4;
/** A site that works this long after a trigger has survived it. */
const TRIGGER_MICROS = 20 * MICROS_PER_SECOND;
/** How many attempts a route's share covers. At the usual traffic, that's one to three seconds. */
const RECENT_ATTEMPTS: Shares = { view: 10, upload: 4, buy: 4 };

/** The share of a route's latest attempts that succeeded. The picture, the meters and the status line all show this. */
export function getRecentShare({ recent }: WebAppTotals, route: Route): number {
  const attempts = recent[route];
  return attempts.length === 0 ? 1 : attempts.filter(Boolean).length / attempts.length;
}

/** How much a counter rose in the last two whole seconds. */
export function getRecentRise({ buckets, counts }: WebAppTotals, id: keyof Counts, nowMicros: Micros): number {
  // The next entry closes a bucket, so nothing has happened since one that is missing.
  const readAt = (index: number) => (index < 0 ? 0 : (buckets.get(index)?.counts ?? counts)[id]);
  const last = Math.floor(nowMicros / BUCKET_MICROS) - 1;
  return readAt(last) - readAt(last - RATE_BUCKETS);
}

export const getRecentRate = (totals: WebAppTotals, id: keyof Counts, nowMicros: Micros): number =>
  (getRecentRise(totals, id, nowMicros) * MICROS_PER_SECOND) / (RATE_BUCKETS * BUCKET_MICROS);

const countInFlight = ({ arrivals, served, rejected, failed, abandoned }: Counts): number =>
  arrivals - served - rejected - failed - abandoned;

function closeBuckets(totals: WebAppTotals, atMicros: Micros): WebAppTotals {
  const due = Math.floor(atMicros / BUCKET_MICROS);
  if (totals.buckets.size >= due) return totals;
  const { counts, backlog } = totals;
  const [view, upload, buy] = [
    getRecentShare(totals, 'view'),
    getRecentShare(totals, 'upload'),
    getRecentShare(totals, 'buy'),
  ];
  const bucket = { counts, backlog, shares: { view, upload, buy } };
  let { buckets } = totals;
  while (buckets.size < due) buckets = buckets.append(bucket);
  return { ...totals, buckets };
}

function recordAttempt({ recent }: WebAppTotals, route: Route, isOk: boolean): WebAppTotals['recent'] {
  const attempts = recent[route];
  const isUnchanged = attempts.length === RECENT_ATTEMPTS[route] && !attempts.includes(!isOk);
  return isUnchanged ? recent : { ...recent, [route]: [...attempts, isOk].slice(-RECENT_ATTEMPTS[route]) };
}

function countJobs(view: View): number {
  const queue = getDataOrDisk(getProcess(view, QUEUE));
  return queue ? countWaitingJobs(queue) + queue.unacked.length : 0;
}

function findTrigger(entry: AnyEntry, trafficBefore: number): Trigger | undefined {
  const { kind, data, address } = entry;
  if (kind === 'jobsImported') return 'import';
  if (kind === 'parameterChanged')
    return data.name === 'arrivalRatePerSecond' && data.value < trafficBefore ? 'traffic' : undefined;
  const endsFault = kind === 'resumed' || kind === 'restarted' || (kind === 'slowed' && data.factor === 1);
  return endsFault ? DEPENDENCIES.find((part) => part === address) : undefined;
}

function updateTrigger({ trigger, recent, traffic }: WebAppTotals, entry: AnyEntry): WebAppTotals['trigger'] {
  const kind = findTrigger(entry, traffic);
  if (kind !== undefined) return { kind, atMicros: entry.atMicros };
  const isOld = trigger !== undefined && entry.atMicros - trigger.atMicros > TRIGGER_MICROS;
  return isOld && !recent.view.includes(false) ? undefined : trigger;
}

function step(before: WebAppTotals, entry: AnyEntry, view: View): WebAppTotals {
  const totals = closeBuckets(before, entry.atMicros);
  let { recent, backlog } = totals;
  let counts = counters.step(totals.counts, entry);
  switch (entry.kind) {
    case 'attemptFailed':
      recent = recordAttempt(totals, entry.data.route, false);
      break;
    case 'requestAnswered':
    case 'requestRejected':
    case 'requestFailed':
    case 'requestAbandoned':
      recent = recordAttempt(totals, entry.data.route, entry.kind === 'requestAnswered');
      invariant(
        countInFlight(counts) === (getProcess(view, USERS)!.data?.pending.size ?? 0),
        'every request is answered, rejected, failed, abandoned or in flight',
      );
      break;
    case 'crashed':
      // Users who are gone wait for nothing.
      if (entry.address === USERS) counts = counters.add(counts, 'abandoned', countInFlight(counts));
      break;
    case 'jobQueued':
    case 'jobsImported':
    case 'jobDone':
    case 'diskWiped':
      backlog = countJobs(view);
      break;
  }
  return {
    counts,
    recent,
    backlog,
    buckets: totals.buckets,
    trigger: updateTrigger(totals, entry),
    traffic: view.parameters.arrivalRatePerSecond,
  };
}

function getValues(totals: WebAppTotals, nowMicros: Micros) {
  const share = <Id extends string>(id: Id, label: string, route: Route) =>
    metricValue(id, label, 'share', getRecentShare(totals, route), 'sliding');
  const rate = <Id extends keyof Counts>(id: Id, label: string) =>
    metricValue(`${id}PerSecond` as const, label, 'perSecond', getRecentRate(totals, id, nowMicros), 'sliding');
  return [
    ...counters.getValues(totals.counts),
    count('inFlight', 'Requests in flight', countInFlight(totals.counts), 'now'),
    count('backlog', 'Unfinished jobs', totals.backlog, 'now'),
    share('viewShare', 'Views that work', 'view'),
    share('uploadShare', 'Uploads that work', 'upload'),
    share('buyShare', 'Purchases that work', 'buy'),
    rate('arrivals', 'New requests per second'),
    rate('retries', 'Retries per second'),
    rate('served', 'Served requests per second'),
  ];
}

export type WebAppMetricId = MetricIdOf<typeof getValues>;

const CHARTS: readonly Chart<Bucket>[] = [
  {
    title: 'How many requests come and succeed each second?',
    unit: 'perSecond',
    lines: [
      { id: 'arrivalsPerSecond', label: 'New requests', rateOf: ({ counts }) => counts.arrivals },
      { id: 'retriesPerSecond', label: 'Retries', tone: 'failed', rateOf: ({ counts }) => counts.retries },
      { id: 'servedPerSecond', label: 'Served', tone: 'working', rateOf: ({ counts }) => counts.served },
    ],
  },
  {
    title: 'Which share of the attempts works?',
    unit: 'share',
    lines: [
      { id: 'viewShare', label: 'Views', tone: 'working', at: ({ shares }) => shares.view },
      { id: 'uploadShare', label: 'Uploads', tone: 'active', at: ({ shares }) => shares.upload },
      { id: 'buyShare', label: 'Purchases', tone: 'duplicate', at: ({ shares }) => shares.buy },
    ],
  },
  {
    title: 'How many jobs are unfinished?',
    unit: 'count',
    lines: [{ id: 'backlog', label: 'Unfinished jobs', at: ({ backlog }) => backlog }],
  },
];

const charts = createSeriesSelector<Bucket>({ stepMicros: BUCKET_MICROS, rateBuckets: RATE_BUCKETS }, () => CHARTS);

export const webAppMetric: Metric<WebAppTotals, WebApp> = {
  id: 'webAppTotals',
  entryKinds: [
    ...counters.entryKinds,
    'attemptFailed',
    'jobQueued',
    'jobsImported',
    'crashed',
    'diskWiped',
    'resumed',
    'restarted',
    'slowed',
    'parameterChanged',
  ],
  start: {
    counts: counters.zero,
    recent: { view: [], upload: [], buy: [] },
    backlog: 0,
    buckets: emptyVector(),
    trigger: undefined,
    traffic: 0,
  },
  step,
  getValues,
  series: (totals, nowMicros = 0) => charts(closeBuckets(totals, nowMicros).buckets),
};
