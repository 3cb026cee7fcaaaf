import type { Key, ReactNode } from 'react';
import type { Told } from '../../../playback/types.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Sentence } from '../../../simulation/scenarios/types.ts';
import { cx, formatTime } from '../../../ui/index.ts';
import { useSession, useTheSession } from '../useSession.ts';
import styles from './Moments.module.css';
import { useJump } from './useJump.ts';

/** A sentence about an instant. `before` stands beside it; `isOff`: it did not happen. */
export type ToldMoment = Sentence & {
  readonly key: Key;
  readonly atMicros: Micros;
  readonly before?: ReactNode;
  readonly isOff?: boolean;
};

export function momentOf({ entry, sentence }: Told): ToldMoment {
  return { ...sentence, key: entry.id, atMicros: entry.atMicros };
}

/** Sentences, each of which leads to its moment and selects the job that it is about. What is still to come is dimmed. */
export function Moments({ moments }: { readonly moments: readonly ToldMoment[] }) {
  const session = useTheSession();
  const jump = useJump();
  const viewMicros = useSession((state) => state.frame.atMicros);
  return (
    <ol className={styles.moments}>
      {moments.map(({ key, atMicros, text, level, itemId, before, isOff }) => (
        <li key={key} className={cx(styles.moment, atMicros > viewMicros && styles.future, isOff && styles.off)}>
          {before}
          <button
            type="button"
            className={styles.way}
            data-level={level}
            onClick={() => {
              jump(atMicros);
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
