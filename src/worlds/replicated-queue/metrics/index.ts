import { compareAddresses, parseAddress } from '../../../simulation/kernel/addresses.ts';
import { MICROS_PER_SECOND, microsToMs } from '../../../simulation/kernel/time.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Metric, MetricUnit, MetricValue } from '../../../simulation/metrics/metric.ts';
import { type Durations, slideWindow, WINDOW_MICROS } from '../../../simulation/metrics/slidingWindow.ts';
import type { ReplicatedQueue } from '../types.ts';
import { getReplicatedQueueJobPlaces } from './jobPlaces.ts';
import {
  BUCKET_MICROS,
  type Bucket,
  type ReplicatedQueueLedger,
  replicatedQueueLedger,
  type Totals,
} from './ledger.ts';
import type { RaftMessageCounts } from './messages.ts';
import { getUnavailability } from './requests.ts';
import { getReplicatedQueueSeries } from './series.ts';
import type { PartitionSide } from './sides.ts';

/** Buckets in the sliding window. */
const WINDOW_BUCKETS = WINDOW_MICROS / BUCKET_MICROS;

const LABELS: readonly (readonly [keyof Totals, string])[] = [
  ['commits', 'Committed'],
  ['termsStarted', 'Terms started'],
  ['termsLed', 'Terms with a leader'],
  ['elections', 'Elections started'],
  ['preVotes', 'Pre-votes started'],
  ['leaderChanges', 'Changes of leader'],
  ['stepDowns', 'Leaders that stepped down'],
  ['discardedEntries', 'Entries deleted'],
  ['snapshotsTaken', 'Snapshots taken'],
  ['snapshotsInstalled', 'Snapshots received'],
  ['memberChanges', 'Membership changes'],
];

const MESSAGE_LABELS: readonly (readonly [keyof RaftMessageCounts, string])[] = [
  ['elections', 'Messages for elections'],
  ['log', 'Messages for the log'],
  ['snapshots', 'Messages for snapshots'],
  ['requests', 'Messages to and from clients'],
];

type AddMetric = (
  id: string,
  label: string,
  unit: MetricUnit,
  value: number | undefined,
  window?: MetricValue['window'],
) => void;

/** All metrics and charts of the replicated queue. */
export const replicatedQueueMetric: Metric<ReplicatedQueueLedger, ReplicatedQueue> = {
  ...replicatedQueueLedger,
  getValues: getMetricValues,
  series: (ledger) => getReplicatedQueueSeries(ledger.buckets),
  jobPlaces: getReplicatedQueueJobPlaces,
};

function getMetricValues(ledger: ReplicatedQueueLedger, nowMicros: Micros): readonly MetricValue[] {
  const list: MetricValue[] = [];
  const add: AddMetric = (id, label, unit, value, window = 'run') => list.push({ id, label, unit, value, window });
  addCounts(add, ledger, nowMicros);
  addLeadership(add, ledger, nowMicros);
  addRequests(add, ledger, nowMicros);
  addJobs(add, ledger);
  return list;
}

function addCounts(add: AddMetric, { stats, messages, buckets }: ReplicatedQueueLedger, nowMicros: Micros): void {
  const bucketsBeforeWindow = Math.floor(nowMicros / BUCKET_MICROS) - WINDOW_BUCKETS;
  // A bucket is only closed by a later entry. If it is missing, the totals haven't changed since.
  const earlier: Pick<Bucket, 'totals' | 'messages'> | undefined =
    bucketsBeforeWindow <= 0 ? undefined : (buckets.get(bucketsBeforeWindow - 1) ?? { totals: stats.totals, messages });
  const windowSeconds = (nowMicros - Math.max(0, bucketsBeforeWindow) * BUCKET_MICROS) / MICROS_PER_SECOND;
  const rate = (now: number, before: number) => (windowSeconds > 0 ? (now - before) / windowSeconds : undefined);
  for (const [name, label] of LABELS) {
    add(name, label, 'count', stats.totals[name]);
    const perSecond = rate(stats.totals[name], earlier?.totals[name] ?? 0);
    add(`${name}PerSecond`, `${label} per second`, 'perSecond', perSecond, 'sliding');
  }
  const { termsStarted, termsLed } = stats.totals;
  add('termsWithoutLeader', 'Terms without a leader', 'count', Math.max(0, termsStarted - termsLed));
  for (const [name, label] of MESSAGE_LABELS) {
    const id = `${name}Messages`;
    add(id, label, 'count', messages[name]);
    const perSecond = rate(messages[name], earlier?.messages[name] ?? 0);
    add(`${id}PerSecond`, `${label} per second`, 'perSecond', perSecond, 'sliding');
  }
}

function addLeadership(add: AddMetric, { stats }: ReplicatedQueueLedger, nowMicros: Micros): void {
  const { leaderStatus, elections } = stats;
  const { leaderless, transferGapMicros } = elections;
  const { sinceMicros } = leaderless;
  const now = sinceMicros === undefined ? 0 : nowMicros - sinceMicros;
  const leader = leaderStatus.leader === undefined ? 0 : (parseAddress(leaderStatus.leader).number ?? 0);
  add('leader', 'Number of the leader (0: none)', 'count', leader, 'now');
  add('term', 'Term of the leader (0: none)', 'count', leaderStatus.term, 'now');
  add('highestTerm', 'Highest term', 'count', elections.highestTerm, 'now');
  add('leadersNow', 'Servers that believe they lead', 'count', leaderStatus.leaders, 'now');
  add('disputedTerm', 'Term with two leaders (0: none)', 'count', leaderStatus.disputedTerm, 'now');
  add('logsDiffering', 'Logs that differ from the leader’s', 'count', leaderStatus.logsDiffering, 'now');
  add('leaderlessNowMs', 'Time without a leader, now', 'ms', microsToMs(now), 'now');
  add('leaderlessMs', 'Time without a leader, in total', 'ms', microsToMs(leaderless.totalMicros + now));
  add('leaderlessLastMs', 'Time without a leader, most recent', 'ms', toMs(leaderless.lastMicros));
  add('leaderlessLongestMs', 'Time without a leader, longest', 'ms', microsToMs(leaderless.longestMicros));
  add('sinceCommitMs', 'Time since the last commit', 'ms', microsToMs(nowMicros - stats.lastCommitMicros), 'now');
  const sinceElectionMs = microsToMs(nowMicros - stats.lastElectionMicros);
  add('sinceElectionMs', 'Time since the last election started', 'ms', sinceElectionMs, 'now');
  add('transferGapMs', 'Duration of the handover', 'ms', toMs(transferGapMicros));
}

function addRequests(add: AddMetric, { stats }: ReplicatedQueueLedger, nowMicros: Micros): void {
  const { requests, sides, timeoutMicros } = stats;
  add('operationsOk', 'Requests answered', 'count', requests.ok);
  add('operationsFailed', 'Requests refused', 'count', requests.failed);
  add('operationsUnknown', 'Requests with unknown outcome', 'count', requests.unknown);
  add('operationsRetried', 'Requests repeated', 'count', requests.retried);
  add('operationsOpen', 'Requests still open', 'count', requests.open.size, 'now');
  add('lastRead', 'Last value read', 'count', requests.lastRead, 'now');
  add('lastWrite', 'Last value confirmed', 'count', requests.lastWrite, 'now');
  addDurations(add, 'commitLatency', 'Time to commit', stats.commitLatency, nowMicros);
  add('commitLatencyLastMs', 'Time to commit, most recent', 'ms', toMs(stats.commitLatencyLastMicros), 'now');
  addDurations(add, 'operationLatency', 'Time to answer', requests.latency, nowMicros);
  add('operationLatencyLastMs', 'Time to answer, most recent', 'ms', toMs(requests.lastMicros), 'now');
  const longest: { [side in PartitionSide]: number } = { big: 0, small: 0 };
  for (const [client, waiting] of [...requests.waiting.entries()].sort(([a], [b]) => compareAddresses(a, b))) {
    const { totalMicros, longestMicros } = getUnavailability(waiting, nowMicros, timeoutMicros);
    add(`unavailableMs:${client}`, `Time without an answer: ${client}`, 'ms', microsToMs(totalMicros));
    add(`unavailableLongestMs:${client}`, `Longest time without an answer: ${client}`, 'ms', microsToMs(longestMicros));
    const known = sides.get(client);
    if (known === undefined) continue;
    longest[known.side] = Math.max(longest[known.side], totalMicros - known.beforeMicros);
  }
  add('bigSideUnavailableMs', 'Time without an answer since the partition, larger side', 'ms', microsToMs(longest.big));
  add(
    'smallSideUnavailableMs',
    'Time without an answer since the partition, smaller side',
    'ms',
    microsToMs(longest.small),
  );
}

function addJobs(add: AddMetric, { stats }: ReplicatedQueueLedger): void {
  const { jobs, requests } = stats;
  add('jobsSubmitted', 'Jobs submitted', 'count', requests.jobsSubmitted);
  add('jobsQueued', 'Jobs added to the queue', 'count', jobs.queued);
  add('effects', 'Jobs done, with duplicates', 'count', jobs.effects);
  add('jobsDone', 'Jobs done, without duplicates', 'count', jobs.effects - jobs.doneTwice);
  add('jobsDoneTwice', 'Jobs done again', 'count', jobs.doneTwice);
  add('deadLetters', 'Dead letters', 'count', jobs.deadLetters, 'now');
  add('acknowledgedLost', 'Confirmed jobs lost', 'count', jobs.lost.size);
}

function addDurations(add: AddMetric, id: string, label: string, durations: Durations, nowMicros: Micros): void {
  const current = slideWindow(durations, nowMicros);
  for (const window of ['run', 'sliding'] as const) {
    const histogram = current[window];
    const suffix = window === 'run' ? '' : 'Sliding';
    add(`${id}MeanMs${suffix}`, `${label}, mean`, 'ms', toMs(histogram.mean), window);
    add(`${id}P50Ms${suffix}`, `${label}, median`, 'ms', toMs(histogram.quantile(0.5)), window);
    add(`${id}P95Ms${suffix}`, `${label}, 95th percentile`, 'ms', toMs(histogram.quantile(0.95)), window);
  }
}

function toMs(micros: Micros | undefined): number | undefined {
  return micros === undefined ? undefined : microsToMs(micros);
}
