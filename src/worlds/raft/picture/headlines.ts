import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import type { ReplicatedQueueMetricId } from '../model/metrics/index.ts';

/** Formats the headline above the stage from the current metric values. */
export function formatReplicatedQueueHeadline(
  id: string,
  metrics: ReadonlyMap<ReplicatedQueueMetricId, MetricValue>,
  isShort = false,
): string {
  const value = (name: ReplicatedQueueMetricId) => metrics.get(name)?.value ?? 0;
  const count = (name: ReplicatedQueueMetricId) => String(value(name));
  const duration = (name: ReplicatedQueueMetricId) => formatMs(value(name));
  // A server may still believe that it leads although it can't reach a majority.
  const leaderlessPrefix = value('leadersNow') === 0 ? 'no leader for' : 'no leader with a quorum for';
  const leadership =
    value('disputedTerm') > 0
      ? `two leaders in term ${count('disputedTerm')}`
      : value('leader') === 0
        ? `${leaderlessPrefix} ${duration('leaderlessNowMs')}`
        : `server ${count('leader')} leads term ${count('term')}`;
  if (isShort) return formatShortHeadline(id, metrics);
  switch (id) {
    case 'terms':
      return `${leadership} · ${formatTermCount(value('termsStarted'), value('highestTerm'))}`;
    case 'leaders':
      return `${formatLeaderCount(value('leadersNow'), value('disputedTerm'))} · ${count('commits')} committed`;
    case 'jobs':
      return `${formatCounted(value('jobsDone'), 'job')} done · ${formatCounted(value('jobsDoneTwice'), 'duplicate')}`;
    case 'queue':
      return `${count('jobsSubmitted')} submitted · ${count('jobsQueued')} in the queue`;
    case 'operations':
      return `${count('operationsOk')} answered · ${count('operationsOpen')} in flight · ${count('operationsUnknown')} unknown`;
    case 'reads':
      return metrics.get('lastRead')?.value === undefined
        ? `nothing read yet · ${count('operationsOpen')} in flight`
        : `last read: ${count('lastRead')} · last write confirmed: ${count('lastWrite')}`;
    case 'latency': {
      const last = metrics.get('operationLatencyLastMs')?.value;
      return last === undefined ? leadership : `${leadership} · the client waited ${formatMs(last)}`;
    }
    case 'available':
      return `unavailable: minority ${duration('smallSideUnavailableMs')} · majority ${duration('bigSideUnavailableMs')}`;
    case 'transfer': {
      const planned =
        metrics.get('transferGapMs')?.value === undefined ? '' : ` · the transfer took ${duration('transferGapMs')}`;
      const isCrashed = value('leaderlessLongestMs') > value('transferGapMs');
      return `${leadership}${planned}${isCrashed ? ` · the crash cost ${duration('leaderlessLongestMs')}` : ''}`;
    }
    default:
      return `${leadership} · ${count('commits')} committed`;
  }
}

/** The headline for phones: fewer numbers, and the short names used on the stage. */
function formatShortHeadline(id: string, metrics: ReadonlyMap<ReplicatedQueueMetricId, MetricValue>): string {
  const value = (name: ReplicatedQueueMetricId) => metrics.get(name)?.value ?? 0;
  const duration = (name: ReplicatedQueueMetricId) => formatMs(value(name));
  if (id === 'latency' && value('operationLatencyLastMs') > 0) return `waited ${duration('operationLatencyLastMs')}`;
  switch (id) {
    case 'terms':
      return formatTermCount(value('termsStarted'), value('highestTerm'));
    case 'leaders':
      return value('leadersNow') > 1 ? `${value('leadersNow')} leaders` : formatLeaderCount(value('leadersNow'), 0);
    case 'jobs':
      return value('jobsDoneTwice') > 0
        ? formatCounted(value('jobsDoneTwice'), 'duplicate')
        : `${value('jobsDone')} done`;
    case 'queue':
      return `${value('jobsQueued')} in the queue`;
    case 'operations':
      return `${value('operationsOk')} done · ${value('operationsOpen')} in flight`;
    case 'reads':
      return metrics.get('lastRead')?.value === undefined
        ? 'nothing read yet'
        : `read ${value('lastRead')}, written ${value('lastWrite')}`;
    case 'available':
      return `no answer: ${duration('smallSideUnavailableMs')}`;
    default:
      if (value('disputedTerm') !== 0) return `2 leaders in term ${value('disputedTerm')}`;
      if (value('leader') !== 0) return `S${value('leader')} leads term ${value('term')}`;
      return `${value('leadersNow') === 0 ? 'no leader for' : 'no quorum:'} ${duration('leaderlessNowMs')}`;
  }
}

/** A scenario may begin in a later term. A count of its own terms would then contradict the servers' term numbers. */
function formatTermCount(termsStarted: number, highestTerm: number): string {
  const hasSeenEveryTerm = termsStarted > 0 && termsStarted === highestTerm;
  return `${formatCounted(termsStarted, hasSeenEveryTerm ? 'term' : 'election')} so far`;
}

function formatLeaderCount(leaders: number, disputedTerm: number): string {
  if (leaders < 2) return leaders === 0 ? 'no leader' : 'one leader';
  return disputedTerm > 0 ? `two leaders in term ${disputedTerm}` : `${leaders} leaders, in different terms`;
}
