import { type CSSProperties, type ReactNode, useId } from 'react';
import type { Bar, Comparison } from '../../stories/story.ts';
import { maxOf } from '../../utils/math.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import styles from './Bars.module.css';

type Props = {
  readonly comparison: Comparison;
  /** The actual run has none of the harm. */
  readonly isUnharmed: boolean;
  /** What follows a fix's bar. `labelId` names the fix. */
  renderActions(bar: Bar, labelId: string): ReactNode;
};

/** One figure in several replays of the same period. */
export function Bars({ comparison: { bars, note }, isUnharmed, renderActions }: Props) {
  const id = useId();
  const max = maxOf([1, ...bars.map(({ amount }) => amount)]);
  return (
    <>
      <ul className={styles.bars} data-unharmed={isUnharmed || undefined}>
        {bars.map((bar, index) => (
          <li key={index} data-bar={bar.kind}>
            <span id={`${id}-${index}`}>{keepNumbersAttached(bar.label)}</span>{' '}
            <div className={styles.bar} style={{ '--share': bar.amount / max } as CSSProperties}>
              <b>{keepNumbersAttached(bar.figure)}</b>
            </div>{' '}
            {bar.note && <p>{keepNumbersAttached(bar.note)}</p>}
            {bar.trial && <div className={styles.actions}>{renderActions(bar, `${id}-${index}`)}</div>}
          </li>
        ))}
      </ul>
      {note && <p className={styles.note}>{note}</p>}
    </>
  );
}
