import type { Goal } from '#engine/curriculum/goal.ts';
import { CheckIcon, CrossIcon, VisuallyHidden } from '../../../ui/index.ts';
import type { JudgedFigure, TunedAttempt } from '../../lessons/tunedAttempt.ts';
import styles from './FailedAttempts.module.css';

type FailedAttemptsProps = { readonly goal: Goal; readonly attempts: readonly TunedAttempt[] };

/** A line for each attempt at a tuned goal: its values, and each figure with a tick or a cross. */
export function FailedAttempts({ goal: { attemptText }, attempts }: FailedAttemptsProps) {
  if (attemptText === undefined) return null;
  const formatFigure = ({ figure, value }: JudgedFigure) => {
    const text = attemptText.figures[figure];
    return value === undefined ? text?.absent : text?.format(value);
  };
  return (
    <table className={styles.attempts} aria-label="Latest attempts">
      <tbody>
        {attempts.map(({ values, figures }, index) => (
          <tr key={index}>
            <th scope="row">{attemptText.formatValues(...values)}</th>
            {figures.map((judged) => (
              <td key={judged.figure} className={judged.isMet ? styles.met : styles.missed}>
                {judged.isMet ? <CheckIcon size={14} /> : <CrossIcon size={14} />}
                <VisuallyHidden>{judged.isMet ? 'Met: ' : 'Missed: '}</VisuallyHidden>
                {formatFigure(judged)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
