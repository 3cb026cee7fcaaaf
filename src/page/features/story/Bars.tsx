import { type CSSProperties, type ReactNode, useId } from 'react';
import { maxOf } from '#common/utils/math.ts';
import { type FixTrial, isUnharmed, type Story } from '#runs/stories/story.ts';
import { cx } from '../../ui/index.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import styles from './Bars.module.css';

type Props = {
  readonly story: Story;
  /** Each bar stands beside its label. */
  readonly isCompact?: boolean;
  /** A fix's button, and any paragraphs below its bar. `labelId` names the fix. */
  renderActions(trial: FixTrial, labelId: string): ReactNode;
};

/** One figure in several replays of the same period. */
export function Bars({ story, isCompact, renderActions }: Props) {
  const { bars, note } = story.comparison;
  const id = useId();
  const max = maxOf([1, ...bars.map(({ amount }) => amount)]);
  return (
    <>
      <ul className={cx(styles.bars, isCompact && styles.compact)} data-unharmed={isUnharmed(story) || undefined}>
        {bars.map((bar, index) => (
          <li key={index} data-bar={bar.kind} data-partial={bar.isPartial || undefined}>
            <span id={`${id}-${index}`}>{keepNumbersAttached(bar.label)}</span>{' '}
            <div className={styles.bar} style={{ '--share': bar.amount / max } as CSSProperties}>
              <b>{keepNumbersAttached(bar.figure)}</b>
            </div>{' '}
            {bar.note && <p>{keepNumbersAttached(bar.note)}</p>}
            {bar.trial && renderActions(bar.trial, `${id}-${index}`)}
          </li>
        ))}
      </ul>
      {note && <p className={styles.note}>{note}</p>}
    </>
  );
}
