import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Metric, MetricIdOf } from '#engine/simulation/metrics/metric.ts';
import { findWindowStart } from '#engine/simulation/metrics/slidingWindow.ts';
import { count, duration, durationStats, rareCount } from '#engine/simulation/metrics/values.ts';
import type { LeaderElection } from '../types.ts';
import { getLeaderElectionJobPlaces } from './jobPlaces.ts';
import { getCurrentPeriodMicros, type LeadershipStats, type PeriodStats } from './leadership.ts';
import { messageCounters } from './messages.ts';
import { getLeaderElectionSeries } from './series.ts';
import { BUCKET_MICROS, counters, type LeaderElectionTotals, leaderElectionTotals } from './totals.ts';
import { markLateJobs } from './work.ts';

export type LeaderElectionMetricId = MetricIdOf<typeof getValues>;

/** All metric values and charts of the leader-election world. */
export const leaderElectionMetric: Metric<LeaderElectionTotals, LeaderElection> = {
  ...leaderElectionTotals,
  getValues,
  series: (totals) => getLeaderElectionSeries(totals.buckets),
  jobPlaces: getLeaderElectionJobPlaces,
};

const STATISTICS = {
  mean: 'mean',
  percentiles: [
    [50, 'median'],
    [95, 'p95'],
  ],
} as const;

function getValues({ stats, messages, buckets }: LeaderElectionTotals, nowMicros: Micros) {
  const { detection, writes } = stats;
  const work = markLateJobs(stats.work, nowMicros);
  const counts = counters.sync(stats.counts, { detection, writes, work });
  const { before, startMicros } = findWindowStart(buckets, BUCKET_MICROS, nowMicros, { counts, messages });
  return [
    ...counters.getValuesWithRates(counts, before?.counts, nowMicros - startMicros, ', per second'),
    rareCount('lateWritesAccepted', 'Writes accepted after a newer lease was granted', writes.lateAccepted),
    rareCount('lateWritesRefused', 'Writes refused after a newer lease was granted', writes.lateRefused),
    ...messageCounters.getValuesWithRates(messages, before?.messages, nowMicros - startMicros, ', per second'),
    ...getLeadershipValues(stats.leadership, nowMicros),
    duration('timeToDetectMs', 'Time to detect a crashed leader', detection.timeToDetect.run.mean),
    duration('timeToDetectLastMs', 'Time to detect a crashed leader, the last one', detection.lastMicros),
    ...durationStats('timeToDetect', 'Time to detect a crashed leader', detection.timeToDetect, STATISTICS, nowMicros),
    ...durationStats('timeToAssign', 'Time until a job is assigned', work.timeToAssign, STATISTICS, nowMicros),
    count('jobsWaiting', 'Jobs on the job board', work.waiting, 'now'),
    count('openJobs', 'Jobs not done yet', work.tracker.submitted - work.tracker.done - work.tracker.lost, 'now'),
    count('highestToken', 'Highest fencing token that storage accepted (0: none)', writes.fence.token, 'now'),
  ];
}

function getLeadershipValues({ acting, leaderless, split }: LeadershipStats, nowMicros: Micros) {
  const leader = acting.reduce<(typeof acting)[number] | undefined>(
    (highest, candidate) => (highest === undefined || candidate.token > highest.token ? candidate : highest),
    undefined,
  );
  const number = leader === undefined ? 0 : (parseAddress(leader.who).number ?? 0);
  return [
    count('leader', 'Number of the leader (0: none)', number, 'now'),
    count('token', 'Fencing token of the leader (0: none)', leader?.token ?? 0, 'now'),
    count('leadersNow', 'Coordinators that act as leaders', acting.length, 'now'),
    ...getPeriodValues('leaderless', 'Without a leader', leaderless, nowMicros),
    ...getPeriodValues('splitBrain', 'Split brain', split, nowMicros),
    count('splitBrains', 'Split brains', split.count + (getCurrentPeriodMicros(split, nowMicros) > 0 ? 1 : 0)),
  ];
}

function getPeriodValues<Id extends string>(id: Id, label: string, periods: PeriodStats, nowMicros: Micros) {
  const now = getCurrentPeriodMicros(periods, nowMicros);
  return [
    duration(`${id}Ms`, `${label}, in total`, periods.totalMicros + now),
    duration(`${id}NowMs`, `${label} for`, now, 'now'),
    duration(`${id}LastMs`, `${label}, the last time`, periods.lastMicros),
    duration(`${id}LongestMs`, `${label}, the longest time`, periods.longestMicros),
  ];
}
