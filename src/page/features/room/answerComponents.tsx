import type { CSSProperties } from 'react';
import { sum } from '#common/utils/math.ts';
import { CheckIcon, cx, VisuallyHidden } from '../../ui/index.ts';
import type { RoomAnswersProps, RoomResultProps } from '../lessons/roomStore.ts';
import { useFitsPanel } from '../session/layout/useFitsPanel.ts';
import { useAuthoredText } from '../session/useAuthoredText.ts';
import styles from './Room.module.css';

/** A phone may send any index, so only the question's own answers count. */
const getTotal = ({ answers, counts }: RoomAnswersProps): number => sum(counts.slice(0, answers.length));

const getBarStyle = (count: number, total: number) =>
  ({ '--share': `${total === 0 ? 0 : (100 * count) / total}%` }) as CSSProperties;

/** A bet's answers, each on a bar that shows its share of the room. Without `counts`, the bars are empty. */
export function AnswerBars({ answers, counts }: Pick<RoomAnswersProps, 'answers'> & Partial<RoomAnswersProps>) {
  const answerText = useAuthoredText('answers');
  const total = counts ? getTotal({ answers, counts }) : 0;
  return (
    <ol className={styles.answers}>
      {answers.map(({ text }, index) => (
        <li key={text} className={styles.answer} {...answerText} style={getBarStyle(counts?.[index] ?? 0, total)}>
          <span className={styles.number}>{index + 1}</span>
          {text}
          {counts && <strong className={styles.count}>{counts[index] ?? 0}</strong>}
        </li>
      ))}
    </ol>
  );
}

/** One row of a verdict: “14 of 20 were right”, and a small bar for each answer. */
export function RoomResult({ answers, counts, wrongOption }: RoomResultProps) {
  const { fits, ref } = useFitsPanel();
  const total = getTotal({ answers, counts });
  const subject = wrongOption ?? answers.findIndex(({ right }) => right);
  if (total === 0 || subject < 0) return null;
  const count = counts[subject] ?? 0;
  const isRight = wrongOption === undefined;
  const verb = isRight ? `${count === 1 ? 'was' : 'were'} right` : 'voted for it';
  return (
    <section ref={ref} className={cx(styles.result, !fits && styles.tight)} aria-label="The room’s answers">
      <strong>{`${count} of ${total} ${verb}`}</strong>
      <ol>
        {answers.map(({ text }, index) => (
          <li
            key={text}
            className={cx(styles.answer, index === subject && (isRight ? styles.right : styles.tried))}
            style={getBarStyle(counts[index] ?? 0, total)}
            title={text}
          >
            <span className={styles.mark} aria-hidden="true">
              {isRight && index === subject ? <CheckIcon size={14} /> : index + 1}
            </span>
            <VisuallyHidden>{`${text} `}</VisuallyHidden>
            <strong>{counts[index] ?? 0}</strong>
          </li>
        ))}
      </ol>
    </section>
  );
}
