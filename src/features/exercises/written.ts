import { readStored, useStored, writeStored } from '../../state/storage.ts';
import type { Exercise } from '../../worlds/exercise.ts';

/** What this device keeps of an exercise. */
type Written = {
  /** The code as it was edited by hand; without it the starter stands there. */
  readonly code?: string;
  /** The edited code that was left for the starter. */
  readonly before?: string;
  readonly hasPassed?: boolean;
};

export const keyOf = ({ id }: Exercise) => `lockstep.rule.${id}`;
const isWritten = (value: unknown): value is Written =>
  typeof value === 'object' &&
  value !== null &&
  Object.entries(value).every(([name, one]) =>
    name === 'hasPassed' ? typeof one === 'boolean' : typeof one === 'string',
  );

const NOTHING: Written = {};
export const readWritten = (exercise: Exercise): Written => readStored(keyOf(exercise), isWritten) ?? NOTHING;
const write = (exercise: Exercise, written: Written): void => void writeStored(keyOf(exercise), written);

/** What this person wrote, in Implement and in Test alike, in whichever tab. */
export const useWritten = (exercise: Exercise): Written => useStored(() => readWritten(exercise));

/**
 * Keeps code that took the place of `shown`. Where another tab has written something that was never shown here, that can be
 * brought back.
 */
export function writeCode(exercise: Exercise, code: string, shown: string | undefined): void {
  const now = readWritten(exercise);
  const isUnseen = now.code !== undefined && now.code !== shown;
  write(exercise, { ...now, ...(isUnseen && { before: now.code }), code });
}

/** Back to the starter. What was written can be brought back. */
export function startAgain(exercise: Exercise): void {
  const { code, ...rest } = readWritten(exercise);
  if (code !== undefined) write(exercise, { ...rest, before: code });
}

/** Takes over somebody else's code. What was written before can be brought back. */
export function takeOver(exercise: Exercise, code: string): void {
  const { code: before, ...rest } = readWritten(exercise);
  write(exercise, { ...rest, ...(before !== undefined && { before }), code });
}

/** What stands there and what was left change places. */
export function bringBack(exercise: Exercise): void {
  const { code, before, ...rest } = readWritten(exercise);
  if (before !== undefined) write(exercise, { ...rest, code: before, ...(code !== undefined && { before: code }) });
}

export function notePassed(exercise: Exercise): void {
  const written = readWritten(exercise);
  if (!written.hasPassed) write(exercise, { ...written, hasPassed: true });
}
