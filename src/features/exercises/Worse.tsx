import { useState } from 'react';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { Button } from '../../ui/index.ts';
import { type Exercise, toWatch } from '../../worlds/exercise.ts';
import { useLessonRoom } from '../lessons/room.ts';
import { Checks } from './Checks.tsx';
import styles from './Four.module.css';
import { useTried } from './useTried.ts';

const NUMBER = /(\d+(?:\.\d+)?)/;

/** By exercise: on a phone the card goes away with its sheet. */
const remembered = new Map<string, readonly string[]>();

/** The solution with its numbers to press: what do they have to be? Without a number in it there is nothing to do. */
export function Worse({ exercise, code }: { readonly exercise: Exercise; readonly code: string }) {
  // Every second part is a number.
  const [parts, setParts] = useState<readonly string[]>(
    () =>
      remembered.get(exercise.id) ??
      code
        .replace(/^\s*\/\/.*\n/gm, '')
        .trim()
        .split(NUMBER),
  );
  const change = (next: readonly string[]) => {
    remembered.set(exercise.id, next);
    setParts(next);
  };
  return parts.length === 1 ? null : <Numbers exercise={exercise} parts={parts} onParts={change} />;
}

type NumbersProps = {
  readonly exercise: Exercise;
  readonly parts: readonly string[];
  readonly onParts: (parts: readonly string[]) => void;
};

function Numbers({ exercise, parts, onParts }: NumbersProps) {
  const { onOpen } = useLessonRoom();
  const [place, setPlace] = useState(1);
  const tried = useTried(exercise, parts.join(''), () => {});
  const number = parts[place]!;
  const change = (sign: 1 | -1) => onParts(parts.with(place, stepped(number, sign)));
  return (
    <div className={styles.worse}>
      <p className={styles.ask}>Now make it worse. Press a number and change it. What breaks first?</p>
      <pre className={styles.code}>
        {parts.map((part, at) =>
          at % 2 === 0 ? (
            part
          ) : (
            <button
              key={at}
              type="button"
              className={styles.number}
              aria-pressed={at === place}
              onClick={() => setPlace(at)}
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
      <Checks
        exercise={exercise}
        tried={tried}
        onOpen={({ scenario }, fault) => {
          allowCode(scenario.code!);
          onOpen(toWatch(scenario, fault));
        }}
      />
    </div>
  );
}

/** A step that makes a difference: 8000 by 1000, 8 by 1, 0.75 by 0.05. */
function stepped(number: string, sign: 1 | -1): string {
  const value = Number(number);
  if (number.includes('.')) return String(Math.max(0, Math.round((value + sign * 0.05) * 100) / 100));
  const size = 10 ** (String(sign < 0 ? value - 1 : value).length - 1);
  return String(Math.max(0, value + sign * (value < 10 ? 1 : size)));
}
