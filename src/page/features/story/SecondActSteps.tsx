import type { SecondAct } from '#runs/stories/story.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import { StepList } from './StepList.tsx';
import styles from './Story.module.css';

/** The run with the fix up to a moment, below its figure and that of the run without it. */
export function SecondActSteps({ act, atMicros }: { readonly act: SecondAct; readonly atMicros: number }) {
  const { figure, otherFigure } = act.steps.findLast((step) => step.atMicros <= atMicros)!;
  return (
    <>
      <p className={styles.tally} data-tally="">
        <b>{`${act.title}:`}</b>{' '}
        <span>
          <b className={styles.good}>{keepNumbersAttached(figure)}</b> with the fix,
        </span>{' '}
        <span>
          <b className={styles.bad}>{keepNumbersAttached(otherFigure)}</b> without
        </span>
      </p>
      <StepList steps={act.steps} question={undefined} atMicros={atMicros} />
    </>
  );
}
