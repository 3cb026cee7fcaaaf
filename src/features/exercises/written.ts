import { readStored, useStored, writeStored } from '../../state/storage.ts';
import type { Exercise } from '../../worlds/exercise.ts';

/** The stored state of an exercise. */
type SavedRule = {
  /** The learner's code. If absent, the starter is shown. */
  readonly code?: string;
  /** A backup of code that was replaced or reset. */
  readonly before?: string;
  readonly hasPassed?: boolean;
};

export const keyOf = ({ id }: Exercise) => `lockstep.rule.${id}`;
const isSavedRule = (value: unknown): value is SavedRule =>
  typeof value === 'object' &&
  value !== null &&
  Object.entries(value).every(([name, field]) =>
    name === 'hasPassed' ? typeof field === 'boolean' : typeof field === 'string',
  );

const EMPTY: SavedRule = {};
export const readWritten = (exercise: Exercise): SavedRule => readStored(keyOf(exercise), isSavedRule) ?? EMPTY;
const write = (exercise: Exercise, saved: SavedRule): void => void writeStored(keyOf(exercise), saved);

/** The learner's saved code, synchronised across lesson stages and browser tabs. */
export const useWritten = (exercise: Exercise): SavedRule => useStored(() => readWritten(exercise));

/** Saves code that replaces `shown`. If another tab has saved something else meanwhile, that becomes the backup. */
export function writeCode(exercise: Exercise, code: string, shown: string | undefined): void {
  const current = readWritten(exercise);
  const isUnseen = current.code !== undefined && current.code !== shown;
  write(exercise, { ...current, ...(isUnseen && { before: current.code }), code });
}

/** Resets to the starter and backs up the current code. */
export function startAgain(exercise: Exercise): void {
  const { code, ...rest } = readWritten(exercise);
  if (code !== undefined) write(exercise, { ...rest, before: code });
}

/** Saves someone else's code and backs up the current code. */
export function takeOver(exercise: Exercise, code: string): void {
  const { code: before, ...rest } = readWritten(exercise);
  write(exercise, { ...rest, ...(before !== undefined && { before }), code });
}

/** Swaps the current code and the backup. */
export function bringBack(exercise: Exercise): void {
  const { code, before, ...rest } = readWritten(exercise);
  if (before !== undefined) write(exercise, { ...rest, code: before, ...(code !== undefined && { before: code }) });
}

export function notePassed(exercise: Exercise): void {
  const saved = readWritten(exercise);
  if (!saved.hasPassed) write(exercise, { ...saved, hasPassed: true });
}
