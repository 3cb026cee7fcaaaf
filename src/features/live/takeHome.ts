import { saveFile } from '../../state/saveFile.ts';
import type { LiveHost } from '../../state/wholeAddress.ts';
import { exercises } from '../../worlds/exercises.ts';
import { textFields } from '../../worlds/textFields.prepared.ts';
import { readWritten } from '../exercises/written.ts';
import { readGuess } from '../lessons/parts/Guess.tsx';
import type { Chronicle } from './chronicle.ts';
import { fileName, sentencesOf, writeKeepsake } from './keepsake.ts';

/** Downloads a summary of the runs, bets, answers and rules of this participant. */
export function takeHome(sessionLog: Chronicle, live: LiveHost): void {
  const date = new Date();
  const sentences = Object.keys(textFields).map((field) => [field, [readGuess(field) ?? []].flat()] as const);
  const text = writeKeepsake(
    {
      title: 'Your Lockstep workshop',
      date,
      runs: sessionLog.runs(),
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
