import { saveFile } from '../../state/saveFile.ts';
import type { LiveHost } from '../../state/wholeAddress.ts';
import { exercises } from '../../worlds/exercises.ts';
import { textFields } from '../../worlds/textFields.prepared.ts';
import { readWritten } from '../exercises/written.ts';
import { readGuess } from '../lessons/parts/Guess.tsx';
import type { Chronicle } from './chronicle.ts';
import { fileName, sentencesOf, writeKeepsake } from './keepsake.ts';

/** Saves what this person saw, bet and wrote on this device. */
export function takeHome(chronicle: Chronicle, live: LiveHost): void {
  const date = new Date();
  const sentences = Object.keys(textFields).map((field) => [field, [readGuess(field) ?? []].flat()] as const);
  const text = writeKeepsake(
    {
      title: 'Your Lockstep workshop',
      date,
      runs: chronicle.runs(),
      betWords: () => 'You bet on it.',
      sentences: sentencesOf(Object.fromEntries(sentences)),
      rules: exercises.flatMap((exercise) => {
        const { code, hasPassed } = readWritten(exercise);
        const words = hasPassed ? 'It kept every promise.' : '';
        return code === undefined ? [] : [{ question: exercise.question, words, code }];
      }),
    },
    live,
  );
  saveFile(fileName(date), text, 'text/html');
}
