import type { Key, ReactNode } from 'react';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Sentence } from '#engine/simulation/scenarios/types.ts';
import type { EventLogRow } from '#runs/playback/types.ts';
import { cx, formatTime } from '../../../ui/index.ts';
import { usePauseAndSeek } from '../../session/parts/usePauseAndSeek.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import styles from './EventList.module.css';

/** A timestamped sentence. `before` is rendered in front of it; `isDisabled` marks a disabled action. */
export type EventListItem = Sentence & {
  readonly key: Key;
  readonly atMicros: Micros;
  readonly before?: ReactNode;
  readonly isDisabled?: boolean;
};

export function toEventListItem({ entry, sentence }: EventLogRow): EventListItem {
  return { ...sentence, key: entry.id, atMicros: entry.atMicros };
}

/**
 * A list of timestamped sentences. Clicking one seeks to its time and selects its job. Those after the playhead are
 * dimmed.
 */
export function EventList({ moments }: { readonly moments: readonly EventListItem[] }) {
  const session = useSessionStore();
  const pauseAndSeek = usePauseAndSeek();
  const viewMicros = useSession((state) => state.frame.atMicros);
  return (
    <ol className={styles.moments}>
      {moments.map(({ key, atMicros, text, level, itemId, before, isDisabled }) => (
        <li key={key} className={cx(styles.moment, atMicros > viewMicros && styles.future, isDisabled && styles.off)}>
          {before}
          <button
            type="button"
            className={styles.seekButton}
            data-level={level}
            onClick={() => {
              pauseAndSeek(atMicros);
              if (itemId !== undefined) session.getState().select({ kind: 'item', id: itemId });
            }}
          >
            <span className={styles.time}>{formatTime(atMicros)}</span>
            <span>{text}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}
