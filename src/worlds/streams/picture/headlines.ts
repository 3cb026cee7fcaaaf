import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import type { StreamsMetricId } from '../model/metrics/index.ts';

/** Formats the headline above the stage from the current metrics. */
export function formatStreamsHeadline(
  id: string,
  metrics: ReadonlyMap<StreamsMetricId, MetricValue>,
  isShort = false,
): string {
  const value = (name: StreamsMetricId) => metrics.get(name)?.value ?? 0;
  const done = isShort ? `${value('completions')} done` : `${value('completions')} of ${value('arrivals')} done`;
  const lag = `lag ${value('lag')}`;
  const duplicates = formatCounted(value('duplicates'), 'duplicate');
  switch (id) {
    case 'duplicates':
      return isShort ? duplicates : `${done} · ${duplicates} · ${lag}`;
    case 'lost':
      return `${isShort ? '' : `${done} · `}${value('lost')} lost · ${lag}`;
    case 'longestWaitMs':
      return `${isShort ? '' : `${done} · `}longest wait ${formatMs(value('longestWaitMs'))}`;
    case 'rebalances':
      return `${formatCounted(value('rebalances'), 'rebalance')}${isShort ? '' : ` · ${lag}`}`;
    case 'revocations': {
      const stopped = `${formatCounted(value('revocations'), 'partition')} stopped`;
      return isShort ? stopped : `${stopped} · ${formatCounted(value('rebalances'), 'rebalance')}`;
    }
    default:
      return `${done} · ${lag}${isShort || value('rebalancing') === 0 ? '' : ' · rebalancing'}`;
  }
}
