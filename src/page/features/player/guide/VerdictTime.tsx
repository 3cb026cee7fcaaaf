import { formatDuration } from '#common/format/duration.ts';
import { quotesMetric } from '#engine/curriculum/placeholders.ts';
import type { RunVerdict } from '#engine/curriculum/verdict.ts';
import type { VerdictMoment } from '../../session/playToVerdict.ts';
import { useSession } from '../../session/useSession.ts';
import styles from './text.module.css';

type VerdictTimeProps = { readonly verdict: RunVerdict; readonly moment: VerdictMoment };

/** A verdict keeps its numbers while the headline follows the playhead. So it names its moment once the two are apart. */
export function VerdictTime({ verdict: { result, say }, moment }: VerdictTimeProps) {
  const isElsewhere = useSession(({ viewMicros }) => viewMicros !== moment.atMicros);
  if (!isElsewhere || ![result, say].some(quotesMetric)) return null;
  return <p className={styles.muted}>{`These numbers are from ${formatDuration(moment.atMicros)} into the run.`}</p>;
}
