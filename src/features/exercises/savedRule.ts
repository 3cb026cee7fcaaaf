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

export const getRuleStorageKey = ({ id }: Exercise) => `lockstep.rule.${id}`;
const isSavedRule = (value: unknown): value is SavedRule =>
  typeof value === 'object' &&
  value !== null &&
  Object.entries(value).every(([name, field]) =>
    name === 'hasPassed' ? typeof field === 'boolean' : typeof field === 'string',
  );

const EMPTY: SavedRule = {};
export const readSavedRule = (exercise: Exercise): SavedRule =>
  readStored(getRuleStorageKey(exercise), isSavedRule) ?? EMPTY;
const write = (exercise: Exercise, saved: SavedRule): void => void writeStored(getRuleStorageKey(exercise), saved);

/** The learner's saved code, synchronised across lesson stages and browser tabs. */
export const useSavedRule = (exercise: Exercise): SavedRule => useStored(() => readSavedRule(exercise));

/** Saves code that replaces `shown`. If another tab has saved something else meanwhile, that becomes the backup. */
export function saveRuleCode(exercise: Exercise, code: string, shown: string | undefined): void {
  const current = readSavedRule(exercise);
  const isUnseen = current.code !== undefined && current.code !== shown;
  write(exercise, { ...current, ...(isUnseen && { before: current.code }), code });
}

/** Resets to the starter and backs up the current code. */
export function resetRuleCode(exercise: Exercise): void {
  const { code, ...rest } = readSavedRule(exercise);
  if (code !== undefined) write(exercise, { ...rest, before: code });
}

/** Saves someone else's code and backs up the current code. */
export function importRuleCode(exercise: Exercise, code: string): void {
  const { code: before, ...rest } = readSavedRule(exercise);
  write(exercise, { ...rest, ...(before !== undefined && { before }), code });
}

/** Swaps the current code and the backup. */
export function restoreRuleBackup(exercise: Exercise): void {
  const { code, before, ...rest } = readSavedRule(exercise);
  if (before !== undefined) write(exercise, { ...rest, code: before, ...(code !== undefined && { before: code }) });
}

export function markExercisePassed(exercise: Exercise): void {
  const saved = readSavedRule(exercise);
  if (!saved.hasPassed) write(exercise, { ...saved, hasPassed: true });
}
