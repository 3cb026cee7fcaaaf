import { maxOf } from '#common/utils/math.ts';
import { compareAddresses, formatAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Metric, MetricIdOf } from '#engine/simulation/metrics/metric.ts';
import { findWindowStart } from '#engine/simulation/metrics/slidingWindow.ts';
import { count, duration, durationStats } from '#engine/simulation/metrics/values.ts';
import type { ReplicatedQueue } from '../types.ts';
import type { getCatchUpValues } from './catchUps.ts';
import { getReplicatedQueueJobPlaces } from './jobPlaces.ts';
import { messageCounters } from './messages.ts';
import type { getWaitValues } from './operations.ts';
import { getUnavailability } from './requests.ts';
import { getReplicatedQueueSeries } from './series.ts';
import type { PartitionSide } from './sides.ts';
import {
  BUCKET_MICROS,
  type ClusterStats,
  counters,
  type ReplicatedQueueTotals,
  replicatedQueueTotals,
} from './totals.ts';

export type ReplicatedQueueMetricId =
  MetricIdOf<typeof getValues> | MetricIdOf<typeof getWaitValues> | MetricIdOf<typeof getCatchUpValues>;

/** All metrics and charts of the replicated queue. */
export const replicatedQueueMetric: Metric<ReplicatedQueueTotals, ReplicatedQueue> = {
  ...replicatedQueueTotals,
  getValues,
  series: (totals) => getReplicatedQueueSeries(totals.buckets),
  jobPlaces: getReplicatedQueueJobPlaces,
  hasJobs: (view) => getProcesses(view, 'worker').length > 0,
};

const STATISTICS = {
  mean: 'mean',
  percentiles: [
    [50, 'median'],
    [95, '95th percentile'],
  ],
} as const;

function getValues({ stats, messages, buckets }: ReplicatedQueueTotals, nowMicros: Micros) {
  const { counts } = stats;
  const { before, startMicros } = findWindowStart(buckets, BUCKET_MICROS, nowMicros, { counts, messages });
  return [
    ...counters.getValuesWithRates(counts, before?.counts, nowMicros - startMicros),
    count('termsWithoutLeader', 'Terms without a leader', Math.max(0, counts.termsStarted - counts.termsLed)),
    ...messageCounters.getValuesWithRates(messages, before?.messages, nowMicros - startMicros),
    ...getLeadershipValues(stats, nowMicros),
    ...getRequestValues(stats, nowMicros),
    ...getUnavailabilityValues(stats, nowMicros),
    ...getJobValues(stats),
  ];
}

function getLeadershipValues(stats: ClusterStats, nowMicros: Micros) {
  const { leaderStatus, elections } = stats;
  const { leaderless, transferGapMicros } = elections;
  const { sinceMicros } = leaderless;
  const now = sinceMicros === undefined ? 0 : nowMicros - sinceMicros;
  const leader = leaderStatus.leader === undefined ? 0 : (parseAddress(leaderStatus.leader).number ?? 0);
  return [
    count('leader', 'Number of the leader (0: none)', leader, 'now'),
    count('term', 'Term of the leader (0: none)', leaderStatus.term, 'now'),
    count('highestTerm', 'Highest term', elections.highestTerm, 'now'),
    count('leadersNow', 'Servers that believe they lead', leaderStatus.leaders, 'now'),
    count('serversUp', 'Servers that are up', leaderStatus.serversUp, 'now'),
    count('disputedTerm', 'Term with two leaders (0: none)', leaderStatus.disputedTerm, 'now'),
    count('logsDiffering', 'Logs that differ from the leader’s', leaderStatus.logsDiffering, 'now'),
    duration('leaderlessNowMs', 'Time without a leader, now', now, 'now'),
    duration('leaderlessMs', 'Time without a leader, in total', leaderless.totalMicros + now),
    duration('leaderlessLastMs', 'Time without a leader, most recent', leaderless.lastMicros),
    duration('leaderlessLongestMs', 'Time without a leader, longest', leaderless.longestMicros),
    duration('sinceCommitMs', 'Time since the last commit', nowMicros - stats.lastCommitMicros, 'now'),
    duration('sinceElectionMs', 'Time since the last election started', nowMicros - stats.lastElectionMicros, 'now'),
    duration('transferGapMs', 'Duration of the leadership transfer', transferGapMicros),
  ];
}

function getRequestValues(stats: ClusterStats, nowMicros: Micros) {
  const { requests } = stats;
  const waitsMicros = [...requests.open.values()].map(({ invokedMicros, isOrphaned }) =>
    isOrphaned ? 0 : nowMicros - invokedMicros,
  );
  return [
    count('operationsOk', 'Requests answered', requests.ok),
    count('operationsFailed', 'Requests refused', requests.failed),
    count('operationsUnknown', 'Requests with unknown outcome', requests.unknown),
    count('operationsRetried', 'Requests retried', requests.retried),
    count('operationsOpen', 'Requests in flight', requests.open.size, 'now'),
    duration('oldestOpenRequestMs', 'Age of the oldest request in flight', maxOf(waitsMicros), 'now'),
    count('staleReads', 'Stale reads', stats.registers.staleReads),
    duration('readLatencyLastMs', 'Read latency, most recent', requests.lastReadMicros, 'now'),
    ...[...requests.answered].map(([client, answers]) =>
      count(`answered:${client}`, `Answers to ${formatAddress(client)}`, answers),
    ),
    count('lastRead', 'Last value read', requests.lastRead, 'now'),
    count('lastWrite', 'Last value confirmed', requests.lastWrite, 'now'),
    ...durationStats('commitLatency', 'Commit latency', stats.commitLatency, STATISTICS, nowMicros),
    duration('commitLatencyLastMs', 'Commit latency, most recent', stats.commitLatencyLastMicros, 'now'),
    ...durationStats('operationLatency', 'Request latency', requests.latency, STATISTICS, nowMicros),
    duration('operationLatencyLastMs', 'Request latency, most recent', requests.lastMicros, 'now'),
  ];
}

function getUnavailabilityValues({ requests, sides, timeoutMicros }: ClusterStats, nowMicros: Micros) {
  const clients = [...requests.waiting.entries()]
    .sort(([a], [b]) => compareAddresses(a, b))
    .map(([client, waiting]) => ({ client, ...getUnavailability(waiting, nowMicros, timeoutMicros) }));
  const longest: { [side in PartitionSide]: number } = { big: 0, small: 0 };
  for (const { client, totalMicros } of clients) {
    const known = sides.get(client);
    if (known !== undefined) longest[known.side] = Math.max(longest[known.side], totalMicros - known.beforeMicros);
  }
  return [
    ...clients.flatMap(({ client, totalMicros, longestMicros }) => [
      duration(`unavailableMs:${client}`, `Time without an answer: ${client}`, totalMicros),
      duration(`unavailableLongestMs:${client}`, `Longest time without an answer: ${client}`, longestMicros),
    ]),
    duration('bigSideUnavailableMs', 'Time without an answer since the network partition, majority side', longest.big),
    duration(
      'smallSideUnavailableMs',
      'Time without an answer since the network partition, minority side',
      longest.small,
    ),
  ];
}

function getJobValues({ jobs, requests }: ClusterStats) {
  return [
    count('jobsSubmitted', 'Jobs submitted', requests.jobsSubmitted),
    count('jobsQueued', 'Jobs added to the queue', jobs.queued),
    count('effects', 'Jobs done, with duplicates', jobs.effects),
    count('jobsDone', 'Jobs done, without duplicates', jobs.effects - jobs.doneTwice),
    count('jobsDoneTwice', 'Duplicates', jobs.doneTwice),
    count('jobsOpen', 'Jobs waiting or in progress', jobs.queued - jobs.effects - jobs.deadLetters, 'now'),
    count('deadLetters', 'Dead letters', jobs.deadLetters, 'now'),
    count('acknowledgedLost', 'Acknowledged jobs lost', jobs.lost.size),
  ];
}
