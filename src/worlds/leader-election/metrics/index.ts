import { parseAddress } from '../../../simulation/kernel/addresses.ts';
import { MICROS_PER_SECOND, microsToMs } from '../../../simulation/kernel/time.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Metric, MetricUnit, MetricValue } from '../../../simulation/metrics/metric.ts';
import { type Durations, slideWindow, WINDOW_MICROS } from '../../../simulation/metrics/slidingWindow.ts';
import type { LeaderElection } from '../types.ts';
import { getLeaderElectionJobPlaces } from './jobPlaces.ts';
import { getCurrentPeriodMicros, type PeriodStats } from './leadership.ts';
import { BUCKET_MICROS, getTotals, type LeaderElectionLedger, leaderElectionLedger, type Totals } from './ledger.ts';
import { getLeaderElectionSeries } from './series.ts';
import { markLateJobs } from './work.ts';

/** Buckets in the sliding window. */
const WINDOW_BUCKETS = WINDOW_MICROS / BUCKET_MICROS;

const LABELS: { readonly [name in keyof Totals]: string } = {
  completions: 'Jobs done',
  jobsSubmitted: 'Jobs submitted',
  jobsLate: 'Jobs assigned late',
  jobsAssignedTwice: 'Jobs assigned twice',
  jobsDoneTwice: 'Jobs done twice',
  jobsLost: 'Jobs lost',
  writesAccepted: 'Writes accepted',
  writesRefused: 'Writes refused',
  staleWritesAttempted: 'Late writes received',
  staleWritesAccepted: 'Late writes accepted',
  staleWritesRefused: 'Late writes refused',
  failovers: 'Changes of leader',
  falseSuspicions: 'False alarms',
  watchesFired: 'Coordinators notified by a watch',
  electionMessages: 'Messages for elections',
  upkeepMessages: 'Messages to keep the lead',
  workMessages: 'Messages about jobs',
};

type AddMetric = (
  id: string,
  label: string,
  unit: MetricUnit,
  value: number | undefined,
  window?: MetricValue['window'],
) => void;

/** All metric values and charts of the leader-election world. */
export const leaderElectionMetric: Metric<LeaderElectionLedger, LeaderElection> = {
  ...leaderElectionLedger,
  getValues: getMetricValues,
  series: (ledger) => getLeaderElectionSeries(ledger.buckets),
  jobPlaces: getLeaderElectionJobPlaces,
};

function getMetricValues(before: LeaderElectionLedger, nowMicros: Micros): readonly MetricValue[] {
  const ledger: LeaderElectionLedger = {
    ...before,
    stats: { ...before.stats, work: markLateJobs(before.stats.work, nowMicros) },
  };
  const list: MetricValue[] = [];
  const add: AddMetric = (id, label, unit, value, window = 'run') => list.push({ id, label, unit, value, window });
  addCounts(add, ledger, nowMicros);
  addLeadership(add, ledger, nowMicros);
  const { detection, work, writes } = ledger.stats;
  add('timeToDetectMs', 'Time to notice a crashed leader', 'ms', toMs(detection.timeToDetect.run.mean));
  add('timeToDetectLastMs', 'Time to notice a crashed leader, the last one', 'ms', toMs(detection.lastMicros));
  addDurations(add, 'timeToDetect', 'Time to notice a crashed leader', detection.timeToDetect, nowMicros);
  addDurations(add, 'timeToAssign', 'Time until a job is assigned', work.timeToAssign, nowMicros);
  add('jobsWaiting', 'Jobs on the job list', 'count', work.waiting, 'now');
  add('highestToken', 'Highest token that storage accepted (0: none)', 'count', writes.fence.token, 'now');
  return list;
}

function addCounts(add: AddMetric, { stats, messages, buckets }: LeaderElectionLedger, nowMicros: Micros): void {
  const totals = getTotals(stats, messages);
  const bucketsBeforeWindow = Math.floor(nowMicros / BUCKET_MICROS) - WINDOW_BUCKETS;
  // A bucket is only closed by a later entry. If it is missing, the totals haven't changed since.
  const earlier = bucketsBeforeWindow <= 0 ? undefined : (buckets.get(bucketsBeforeWindow - 1)?.totals ?? totals);
  const windowSeconds = (nowMicros - Math.max(0, bucketsBeforeWindow) * BUCKET_MICROS) / MICROS_PER_SECOND;
  let name: keyof Totals;
  for (name in LABELS) {
    add(name, LABELS[name], 'count', totals[name]);
    const perSecond = windowSeconds > 0 ? (totals[name] - (earlier?.[name] ?? 0)) / windowSeconds : undefined;
    add(`${name}PerSecond`, `${LABELS[name]}, a second`, 'perSecond', perSecond, 'sliding');
  }
}

function addLeadership(add: AddMetric, { stats }: LeaderElectionLedger, nowMicros: Micros): void {
  const { acting, leaderless, split } = stats.leadership;
  const leader = acting.reduce<(typeof acting)[number] | undefined>(
    (highest, candidate) => (highest === undefined || candidate.token > highest.token ? candidate : highest),
    undefined,
  );
  const number = leader === undefined ? 0 : (parseAddress(leader.who).number ?? 0);
  add('leader', 'Number of the leader (0: none)', 'count', number, 'now');
  add('token', 'Token of the leader (0: none)', 'count', leader?.token ?? 0, 'now');
  add('leadersNow', 'Coordinators that act as leaders', 'count', acting.length, 'now');
  addPeriods(add, 'leaderless', 'Without a leader', leaderless, nowMicros);
  addPeriods(add, 'splitBrain', 'With two or more leaders', split, nowMicros);
  add(
    'splitBrains',
    'How many times there were two or more leaders',
    'count',
    split.count + (getCurrentPeriodMicros(split, nowMicros) > 0 ? 1 : 0),
  );
}

function addPeriods(add: AddMetric, id: string, label: string, periods: PeriodStats, nowMicros: Micros): void {
  const now = getCurrentPeriodMicros(periods, nowMicros);
  add(`${id}Ms`, `${label}, in total`, 'ms', microsToMs(periods.totalMicros + now));
  add(`${id}NowMs`, `${label} for`, 'ms', microsToMs(now), 'now');
  add(`${id}LastMs`, `${label}, the last time`, 'ms', toMs(periods.lastMicros));
  add(`${id}LongestMs`, `${label}, the longest time`, 'ms', microsToMs(periods.longestMicros));
}

function addDurations(add: AddMetric, id: string, label: string, durations: Durations, nowMicros: Micros): void {
  const current = slideWindow(durations, nowMicros);
  for (const window of ['run', 'sliding'] as const) {
    const histogram = current[window];
    const suffix = window === 'run' ? '' : 'Sliding';
    add(`${id}MeanMs${suffix}`, `${label}, mean`, 'ms', toMs(histogram.mean), window);
    add(`${id}P50Ms${suffix}`, `${label}, half are below`, 'ms', toMs(histogram.quantile(0.5)), window);
    add(`${id}P95Ms${suffix}`, `${label}, 95 of 100 are below`, 'ms', toMs(histogram.quantile(0.95)), window);
  }
}

function toMs(micros: Micros | undefined): number | undefined {
  return micros === undefined ? undefined : microsToMs(micros);
}
