import { useEffect, useState } from 'react';
import { Button, lazyComponent } from '../../ui/index.ts';
import type { Exercise, Hint } from '../../worlds/exercise.ts';
import styles from './Build.module.css';
import type { EditorProps } from './Editor.tsx';
import { inCode } from './inCode.tsx';

const Editor = lazyComponent<EditorProps>('the editor', () => import('./Editor.tsx'));

/** After so long the solution is offered without all hints. */
const LONG_MS = 5 * 60_000;

/** One hint after another; then the solution, below what one wrote and never in its place. */
export function Hints({
  exercise: { hints, solution },
  given,
}: {
  readonly exercise: Exercise;
  readonly given: readonly Hint[];
}) {
  const [isLong, setLong] = useState(false);
  const [isSolved, setSolved] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLong(true), LONG_MS);
    return () => clearTimeout(timer);
  }, []);
  if (given.length === 0 && !isLong) return null;
  return (
    <div className={styles.hints}>
      <ol aria-live="polite">
        {given.map(({ says }) => (
          <li key={says}>{inCode(says)}</li>
        ))}
      </ol>
      {(given.length === hints.length || isLong) && (
        <Button size="small" pressed={isSolved} onClick={() => setSolved(!isSolved)}>
          Show a solution
        </Button>
      )}
      {isSolved && <Editor label="A solution" value={solution.code.trimEnd()} language="typescript" />}
    </div>
  );
}
