import { useState } from 'react';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { Button } from '../../ui/index.ts';
import styles from './MultipleChoice.module.css';
import { RuleChecks } from './RuleChecks.tsx';

const NUMBER_PATTERN = /(\d+(?:\.\d+)?)/;

/** Edited code by exercise. Module-level, so that it is still there when the learner returns to the step. */
const editCache = new Map<string, readonly string[]>();

/**
 * Lets the learner change the numbers in the solution to see which check fails first. Renders nothing if it has no
 * numbers.
 */
export function TweakSolution({ exercise, code }: { readonly exercise: Exercise; readonly code: string }) {
  // Odd indexes hold the numbers.
  const [parts, setParts] = useState<readonly string[]>(
    () =>
      editCache.get(exercise.id) ??
      code
        .replace(/^\s*\/\/.*\n/gm, '')
        .trim()
        .split(NUMBER_PATTERN),
  );
  const change = (next: readonly string[]) => {
    editCache.set(exercise.id, next);
    setParts(next);
  };
  return parts.length === 1 ? null : <NumberEditor exercise={exercise} parts={parts} onPartsChange={change} />;
}

type NumberEditorProps = {
  readonly exercise: Exercise;
  readonly parts: readonly string[];
  readonly onPartsChange: (parts: readonly string[]) => void;
};

function NumberEditor({ exercise, parts, onPartsChange }: NumberEditorProps) {
  const [selectedIndex, setSelectedIndex] = useState(1);
  const number = parts[selectedIndex]!;
  const change = (sign: 1 | -1) => onPartsChange(parts.with(selectedIndex, stepNumber(number, sign)));
  return (
    <div className={styles.tweak}>
      <p className={styles.prompt}>Now make the rule worse. Press a number and change it. What breaks first?</p>
      <pre className={styles.code} translate="no">
        {parts.map((part, index) =>
          index % 2 === 0 ? (
            part
          ) : (
            <button
              key={index}
              type="button"
              className={styles.number}
              aria-pressed={index === selectedIndex}
              onClick={() => setSelectedIndex(index)}
            >
              {part}
            </button>
          ),
        )}
      </pre>
      <p className={styles.steps}>
        <Button aria-label="Less" onClick={() => change(-1)}>
          −
        </Button>
        <output>{number}</output>
        <Button aria-label="More" onClick={() => change(1)}>
          +
        </Button>
      </p>
      <RuleChecks exercise={exercise} code={parts.join('')} />
    </div>
  );
}

/** Steps a number in proportion to its size: 8000 by 1000, 8 by 1, 0.75 by 0.05. */
function stepNumber(number: string, sign: 1 | -1): string {
  const value = Number(number);
  if (number.includes('.')) return String(Math.max(0, Math.round((value + sign * 0.05) * 100) / 100));
  const size = 10 ** (String(sign < 0 ? value - 1 : value).length - 1);
  return String(Math.max(0, value + sign * (value < 10 ? 1 : size)));
}
