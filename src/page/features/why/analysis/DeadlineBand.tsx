import type { CSSProperties } from 'react';
import type { Deadline } from '#engine/narration/fix.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { formatDuration } from '../../../ui/index.ts';
import { useSession } from '../../session/useSession.ts';
import styles from './DeadlineBand.module.css';

/** The period in which a fix works, in words and on the run's timeline. It fades out where the fix helps only partly. */
export function DeadlineBand({ deadline }: { readonly deadline: Deadline }) {
  const endMicros = useSession((state) => state.untilMicros);
  const span = (from: Micros, until: Micros) =>
    ({ '--from': Math.min(1, from / endMicros), '--until': Math.min(1, until / endMicros) }) as CSSProperties;
  return (
    <>
      <p className={styles.text}>{deadline.text}</p>
      <div className={styles.timeline}>
        <span aria-hidden="true">0</span>
        <div className={styles.track}>
          <span className={styles.band} style={span(deadline.fromMicros, deadline.untilMicros)} />
          {deadline.late.map(({ atMicros, share, text }, index, late) => (
            <span
              key={atMicros}
              role="img"
              aria-label={text}
              title={text}
              className={styles.late}
              style={{ ...span(late[index - 1]?.atMicros ?? deadline.untilMicros, atMicros), opacity: 0.6 * share }}
            />
          ))}
        </div>
        <span aria-hidden="true">{formatDuration(endMicros)}</span>
      </div>
    </>
  );
}
