import type { CheckFailure } from '#engine/narration/entries.ts';
import type { GradedTestCase } from '#runs/grader/gradeVersion.ts';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { Button, StatusIcon, VisuallyHidden } from '../../ui/index.ts';
import styles from './CodeExercise.module.css';
import { type GradingState, getCheckStatus } from './useGrading.ts';

/** The exercise's checks and their results. Clicking one opens its test case on the stage. */
export function CheckList({
  exercise,
  grading,
  onOpen,
}: {
  readonly exercise: Exercise;
  readonly grading: GradingState;
  readonly onOpen: (testCase: GradedTestCase, fault?: CheckFailure) => void;
}) {
  const rows = exercise.checks.map(({ id, title }) => ({ id, title, ...getCheckStatus(grading, exercise, id) }));
  const passedCount = rows.filter(({ state }) => state === 'kept').length;
  return (
    <div className={styles.checks}>
      <ul className={styles.list}>
        {rows.map(({ id, title, run, fault, state }) => (
          <li key={id} className={styles.row}>
            <StatusIcon state={state} />
            <div className={styles.checkBody}>
              <button
                type="button"
                className={styles.check}
                title="Show this situation on the stage"
                disabled={run === undefined}
                onClick={() => run && onOpen(run)}
              >
                {title}
              </button>
              {fault && <p className={styles.reason}>{fault.because}</p>}
            </div>
            {fault && run && (
              <Button size="small" onClick={() => onOpen(run, fault)}>
                See it happen
              </Button>
            )}
          </li>
        ))}
      </ul>
      <p role="status" className={styles.count}>
        {passedCount === rows.length ? (
          `${rows.length === 2 ? 'Both' : `All ${rows.length}`} pass.`
        ) : (
          <VisuallyHidden>{`${passedCount} of ${rows.length} pass.`}</VisuallyHidden>
        )}
      </p>
    </div>
  );
}
