import { useEffect, useState } from 'react';
import type { Exercise, Hint } from '#worlds/common/exercises/exercise.ts';
import { Button } from '../../ui/index.ts';
import { renderInlineCode } from '../../ui/inlineCode.tsx';
import styles from './CodeExercise.module.css';
import { Editor } from './lazyEditor.ts';

/** After this long, the solution is offered even if hints remain. */
const SOLUTION_DELAY_MS = 5 * 60_000;

/** The hints revealed so far, then the solution, which never overwrites the learner's code. */
export function Hints({
  exercise: { hints, solution },
  revealedHints,
}: {
  readonly exercise: Exercise;
  /** The hints revealed so far. */
  readonly revealedHints: readonly Hint[];
}) {
  const [hasDelayPassed, setDelayPassed] = useState(false);
  const [isSolutionShown, setSolutionShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setDelayPassed(true), SOLUTION_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  if (revealedHints.length === 0 && !hasDelayPassed) return null;
  return (
    <div className={styles.hints}>
      <ol aria-live="polite">
        {revealedHints.map(({ text: says }) => (
          <li key={says}>{renderInlineCode(says)}</li>
        ))}
      </ol>
      {(revealedHints.length === hints.length || hasDelayPassed) && (
        <Button size="small" pressed={isSolutionShown} onClick={() => setSolutionShown(!isSolutionShown)}>
          Show a solution
        </Button>
      )}
      {isSolutionShown && <Editor label="A solution" value={solution.code.trimEnd()} language="typescript" />}
    </div>
  );
}
