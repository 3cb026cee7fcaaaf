import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import type { LeaderElectionMetricId } from '../model/metrics/index.ts';

/** Formats the headline above the stage from the current metric values. */
export function formatLeaderElectionHeadline(
  id: string,
  metrics: ReadonlyMap<LeaderElectionMetricId, MetricValue>,
  isShort = false,
): string {
  const value = (name: LeaderElectionMetricId) => metrics.get(name)?.value ?? 0;
  const count = (name: LeaderElectionMetricId) => String(value(name));
  const duration = (name: LeaderElectionMetricId) => formatMs(value(name));
  /** An optional suffix, omitted in the short form for phones. */
  const suffix = (text: string) => (isShort ? '' : ` · ${text}`);
  const late = `${formatCounted(value('jobsLate'), 'job')} late`;
  const twice = `${formatCounted(value('jobsAssignedTwice'), 'job')} assigned twice`;
  const failovers = formatCounted(value('failovers'), 'failover');
  switch (id) {
    case 'splitBrain':
      if (value('splitBrainMs') === 0 && value('leadersNow') < 2) return `never two leaders${suffix(twice)}`;
      // A few milliseconds would read as if it had not happened.
      if (value('splitBrainMs') < 50)
        return `two ${value('leadersNow') > 1 ? 'leaders' : 'led briefly'}${suffix(twice)}`;
      return `two ${value('leadersNow') > 1 ? 'leaders' : 'led'}${isShort ? ':' : ' for'} ${duration('splitBrainMs')}${suffix(twice)}`;
    case 'stale': {
      // The stale counts miss a replaced leader that writes before its successor.
      const hasWrittenFirst =
        value('lateWritesAccepted') > value('staleWritesAccepted') ||
        value('lateWritesRefused') > value('staleWritesRefused');
      const kind = hasWrittenFirst ? 'late' : 'stale';
      const accepted = value(`${kind}WritesAccepted`);
      const refused = value(`${kind}WritesRefused`);
      if (!isShort) return `${kind} writes: ${accepted} accepted · ${refused} refused`;
      return refused === 0 ? formatCounted(accepted, `${kind} write`) : `${accepted} ${kind}, ${refused} refused`;
    }
    case 'watches':
      return `${count('watchesFired')} notified${suffix(failovers)}`;
    case 'suspicions':
      return `${formatCounted(value('falseSuspicions'), 'false alarm')}${suffix(failovers)}`;
    case 'jobs':
      return `${count('completions')} done${suffix(late)} · ${count('jobsLost')} lost`;
    default: {
      if (value('leader') === 0) return `no leader for ${duration('leaderlessNowMs')}${suffix(late)}`;
      // Storage has already accepted a newer leader's token.
      if (value('token') < value('highestToken'))
        return isShort
          ? `C${count('leader')} thinks it leads`
          : `coordinator ${count('leader')} thinks it leads · ${late}`;
      if (isShort) return `C${count('leader')} leads`;
      // A failover may have no gap: the new leader can start before the old one stops.
      const hadGap = value('failovers') > 0 && metrics.get('leaderlessLastMs')?.value !== undefined;
      const gap = hadGap ? ` · the last gap was ${duration('leaderlessLastMs')}` : '';
      return `coordinator ${count('leader')} leads${gap} · ${late}`;
    }
  }
}
