import type { WhySubject } from '#engine/narration/why.ts';
import type { PlaygroundAlarm, PlaygroundBase, PlaygroundMoment } from '../../common/picture/playground.ts';
import { aboutJob, aboutOldestJob, aboutProcess, outageAlarm } from '../../common/picture/playgroundAlarms.ts';
import { harmRules } from '../explanations/harms.ts';
import type { DistributionMetricId } from '../model/metrics/index.ts';
import { BUCKET_MICROS, counters, type DistributionTotals, distributionTotals } from '../model/metrics/totals.ts';
import { hasNodes } from '../model/parameters.ts';
import { CLIENTS } from '../model/protocol/addresses.ts';
import { toJobId } from '../model/protocol/job.ts';
import type { AnyEntry, Distribution } from '../model/types.ts';
import { overload } from './setups/overload.ts';
import { unevenWorkers } from './setups/unevenWorkers.ts';

type Moment = PlaygroundMoment<Distribution>;

const getTracker = (moment: Moment) => moment.fold<DistributionTotals>(distributionTotals.id).tracker;

/** A backlog can build up before any one job has waited long, so the question goes to the worker that holds up the oldest. */
function aboutBacklog(moment: Moment): WhySubject {
  const { waiting, working } = getTracker(moment);
  const [oldest] = [...waiting].sort(([, a], [, b]) => a.sinceMicros - b.sinceMicros);
  if (oldest === undefined) return aboutOldestJob([...working.keys()].map(toJobId))!;
  const [copyId, { at: worker }] = oldest;
  const isBusy = worker !== undefined && [...working.values()].includes(worker) && !hasNodes(moment.view.parameters);
  return isBusy ? aboutProcess(worker) : aboutJob(toJobId(copyId));
}

/** The latest case of the most common sort. A lost job's client times out for another reason than the others. */
function aboutTypical(recent: readonly AnyEntry[], kinds: readonly string[], moment: Moment): WhySubject | undefined {
  const { lost } = getTracker(moment);
  const sorts = new Map<string, { count: number; id: number }>();
  for (const { kind, id, data } of recent.filter(({ kind }) => kinds.includes(kind))) {
    const sort = kind === 'clientGaveUp' && lost.has(data.itemId) ? 'lost' : kind;
    sorts.set(sort, { count: (sorts.get(sort)?.count ?? 0) + 1, id });
  }
  const [typical] = [...sorts.values()].sort((a, b) => b.count - a.count || b.id - a.id);
  return typical && { kind: 'entry', id: typical.id };
}

/** Four seconds, as in the answers of *Why?* about retries. */
const STORM_BUCKETS = 16;
/** The retries of a job or two are no storm, however low the load is. */
const MIN_STORM_RETRIES = 5;

const retryStormAlarm: PlaygroundAlarm<Distribution, DistributionMetricId> = {
  tone: 'failed',
  applies(moment) {
    const { counts, buckets } = moment.fold<DistributionTotals>(distributionTotals.id);
    const index = Math.floor(moment.view.nowMicros / BUCKET_MICROS) - STORM_BUCKETS - 1;
    // A bucket is closed by the next event, so nothing has happened since one that is missing.
    const before = index < 0 ? counters.zero : (buckets.get(index)?.counts ?? counts);
    const retries = counts.retries - before.retries;
    return retries >= MIN_STORM_RETRIES && retries > counts.arrivals - before.arrivals;
  },
  describe: () => 'Retries outnumber new jobs.',
  findSubject(recent, moment) {
    const cause = aboutTypical(recent, ['clientGaveUp', 'jobRefused', 'workFailed'], moment);
    if (cause !== undefined) return cause;
    return getTracker(moment).waiting.size > 0 ? aboutBacklog(moment) : aboutProcess(CLIENTS);
  },
};

const base: PlaygroundBase<Distribution, DistributionMetricId> = {
  alarms: [
    retryStormAlarm,
    outageAlarm('dispatcher', 'load balancer', { isSingle: true }),
    outageAlarm('worker', 'worker'),
  ],
  caseFinders: {
    lost: (_, moment) => aboutJob(getTracker(moment).losses.last!.itemId),
    gaveUp: (recent, moment) => aboutTypical(recent, ['clientGaveUp'], moment),
    failures: (recent, moment) => aboutTypical(recent, ['workFailed', 'connectionFailed'], moment),
  },
  harmRules,
  optionalParts: { policy: { kinds: ['dispatcher'], parameters: ['dispatchPolicy'] } },
  externalKinds: ['clients', 'results'],
};

export const playgrounds = [unevenWorkers, overload].map((setup) => ({ ...base, ...setup }));
