import { formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import type { DistributionMetricId } from '../model/metrics/index.ts';

/** Formats the headline above the stage from the current metrics. */
export function formatDistributionHeadline(
  id: string,
  metrics: ReadonlyMap<DistributionMetricId, MetricValue>,
  isShort = false,
): string {
  const value = (name: DistributionMetricId) => metrics.get(name)?.value ?? 0;
  const duration = (name: DistributionMetricId) => formatMs(value(name));
  switch (id) {
    case 'inTime':
      return `${value('inTime')} of ${value('arrivals')} in time`;
    case 'calls':
      return `${formatCount(value('callsPerSecond'))} req/s${isShort ? ',' : ' ·'} ${value('inTime')} in time`;
    case 'lost':
      return `${value('lost')} lost${isShort ? '' : ` · ${value('stored')} done`}`;
    case 'lostAndWait':
      return `${value('lost')} lost${isShort ? ', ' : ' · longest '}wait ${duration('longestWaitMs')}`;
    case 'failed':
      return `${value('failures')} failed${isShort ? '' : ` · ${value('stored')} done`}`;
    case 'refused':
      return `${value('refused')} rejected${isShort ? '' : ` · longest wait ${duration('longestWaitMs')}`}`;
    case 'restarts':
      return `${formatCounted(value('restarts'), 'restart')}${isShort ? '' : ` · ${value('failures')} failed`}`;
    case 'failedStarts':
      return `${formatCounted(value('startsKilled'), 'failed start')}${isShort ? '' : ` · wait ${duration('longestWaitMs')}`}`;
    case 'totalWait':
      return `${isShort ? 'waited' : 'Your customers waited'} ${Math.round(value('totalWaitMs') / 1_000)} s${isShort ? '' : ' in all'}`;
    default:
      return `${isShort ? '' : 'longest '}wait ${duration('longestWaitMs')}`;
  }
}
