import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import type { WorkQueueMetricId } from '../model/metrics/index.ts';

/** Formats the headline above the stage from the current metrics. */
export function formatWorkQueueHeadline(
  id: string,
  metrics: ReadonlyMap<WorkQueueMetricId, MetricValue>,
  isShort = false,
): string {
  const value = (name: WorkQueueMetricId) => metrics.get(name)?.value ?? 0;
  const count = (name: WorkQueueMetricId) => String(value(name));
  const deadLetterText = formatCounted(value('deadLetters'), 'dead letter');
  const submitted = value('arrivals');
  const done = isShort ? `${count('completions')} done` : `${count('completions')} of ${submitted} done`;
  switch (id) {
    case 'waiting':
      return `${count('ready')} waiting · ${count('completions')} done`;
    case 'calls':
      return `${done} · ${count('lost')} lost${isShort ? '' : ` · ${oneDecimal(value('callsPerSecond'))} calls/s`}`;
    case 'callsRefused':
      return isShort
        ? `${count('callsRefused')} refused`
        : `${formatCounted(value('callsRefused'), 'call')} refused · ${count('lost')} lost`;
    case 'duplicates':
      return `${isShort ? '' : `${count('completions')} done · `}${formatCounted(value('duplicates'), 'duplicate')}`;
    case 'effects': {
      const effects = value('completions') + value('duplicates');
      const times = effects + value('recognised');
      return `${formatCounted(times, 'result')} · ${effects} ${isShort ? 'used' : 'took effect'}`;
    }
    case 'deliveries':
      return isShort
        ? formatCounted(value('deliveries'), 'delivery', 'deliveries')
        : `${formatCounted(value('deliveries'), 'delivery', 'deliveries')} of ${formatCounted(submitted, 'job')} · ${deadLetterText}`;
    case 'quietWaitMs':
      return `${isShort ? 'others wait' : `${done} · other tenants waited up to`} ${formatMs(value('quietWaitMs'))}`;
    case 'letters':
      return `${isShort ? '' : `${done} · `}${deadLetterText}`;
    default: {
      const word = metrics.get('lost')?.label.toLowerCase() ?? 'lost';
      // A phone has no room for “failed or discarded”.
      return `${done} · ${count('lost')} ${isShort && word.includes(' ') ? 'not done' : word}`;
    }
  }
}

function oneDecimal(value: number): string {
  return (Math.round(value * 10) / 10).toFixed(1);
}
