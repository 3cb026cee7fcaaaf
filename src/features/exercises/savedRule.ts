import { useState } from 'react';
import { saveWork } from '../../state/savedWork.ts';
import { readStored, useStored } from '../../state/storage.ts';
import type { Exercise } from '../../worlds/shared/exercises/exercise.ts';

/** The stored state of an exercise. */
type SavedRule = {
  /** The learner's code. If absent, the starter is shown. */
  readonly code?: string;
  /** A backup of code that was replaced or reset. */
  readonly before?: string;
  readonly hasPassed?: boolean;
  /** The id of the multiple-choice version that was graded last. */
  readonly version?: string;
  /** The id of the multiple-choice version that has passed. */
  readonly passedVersion?: string;
  /** What the learner says of their rule in C#, which runs on their own computer. */
  readonly csharp?: 'passed' | 'open';
  /** The way in which the learner solves the exercise, such as the sliders. */
  readonly tab?: string;
};

type ExerciseId = Pick<Exercise, 'id'>;

export const getRuleStorageKey = ({ id }: ExerciseId) => `lockstep.rule.${id}`;
const isSavedRule = (value: unknown): value is SavedRule =>
  typeof value === 'object' &&
  value !== null &&
  Object.entries(value).every(([name, field]) =>
    name === 'hasPassed' ? typeof field === 'boolean' : typeof field === 'string',
  );

const EMPTY: SavedRule = {};
export const readSavedRule = (exercise: ExerciseId): SavedRule =>
  readStored(getRuleStorageKey(exercise), isSavedRule) ?? EMPTY;
const write = (exercise: ExerciseId, saved: SavedRule): void => saveWork(getRuleStorageKey(exercise), saved);

/** The learner's saved code, synchronised across lesson stages and browser tabs. */
export const useSavedRule = (exercise: Exercise): SavedRule => useStored(() => readSavedRule(exercise));

/** Saves code that replaces `shown`. If another tab has saved something else meanwhile, that becomes the backup. */
export function saveRuleCode(exercise: Exercise, code: string, shown: string | undefined): void {
  const current = readSavedRule(exercise);
  const isUnseen = current.code !== undefined && current.code !== shown;
  write(exercise, { ...current, ...(isUnseen && { before: current.code }), code });
}

/** Resets to the starter and backs up the current code. */
export function resetRuleCode(exercise: ExerciseId): void {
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

export function saveGradedVersion(exercise: Exercise, version: string, hasPassed: boolean): void {
  write(exercise, { ...readSavedRule(exercise), version, ...(hasPassed && { passedVersion: version }) });
}

/** The exercise's open tab, which a reload keeps. It defaults to the first. */
export function useSavedTab<Tab extends string>(
  exercise: Exercise,
  tabs: readonly Tab[],
): readonly [Tab, (tab: Tab) => void] {
  const [chosen, setChosen] = useState(() => readSavedRule(exercise).tab);
  const choose = (tab: Tab) => {
    setChosen(tab);
    write(exercise, { ...readSavedRule(exercise), tab });
  };
  return [tabs.find((tab) => tab === chosen) ?? tabs[0]!, choose];
}

export function saveCSharpResult(exercise: Exercise, isPassed: boolean): void {
  write(exercise, { ...readSavedRule(exercise), csharp: isPassed ? 'passed' : 'open' });
}

export function markExercisePassed(exercise: Exercise): void {
  const saved = readSavedRule(exercise);
  if (!saved.hasPassed) write(exercise, { ...saved, hasPassed: true });
}
