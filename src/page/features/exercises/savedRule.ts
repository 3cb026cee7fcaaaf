import { useState } from 'react';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { releaseCode } from '../../state/heldCode.ts';
import { reportWork, saveWork } from '../../state/savedWork.ts';
import { readStored, useStored } from '../../state/storage.ts';
import { getDraft } from '../../state/texts/draft.ts';
import { getRuleKey } from '../../state/texts/textKeys.ts';

/** The stored state of an exercise, besides its code. */
type SavedRule = {
  /** Some code of the learner's has passed. On a phone, it's about the saved choice. */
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

const isSavedRule = (value: unknown): value is SavedRule =>
  typeof value === 'object' &&
  value !== null &&
  Object.entries(value).every(([name, field]) =>
    name === 'hasPassed' ? typeof field === 'boolean' : typeof field === 'string',
  );

const EMPTY: SavedRule = {};
export const readSavedRule = (exercise: ExerciseId): SavedRule =>
  readStored(getRuleKey(exercise.id), isSavedRule) ?? EMPTY;
const write = (exercise: ExerciseId, saved: SavedRule): void => saveWork(getRuleKey(exercise.id), saved);

export const useSavedRule = (exercise: Exercise): SavedRule => useStored(() => readSavedRule(exercise));

export const getRuleDraft = ({ id }: ExerciseId) => getDraft(getRuleKey(id));

/** The learner's code, which follows other steps and other tabs. Undefined while they have the starter. */
export const useRuleCode = (exercise: Exercise): string | undefined => useStored(getRuleDraft(exercise).read);

/** For typing. */
export function editRule(exercise: Exercise, code: string): void {
  getRuleDraft(exercise).edit(code);
  reportWork();
}

/** The code before becomes a version. `undefined` brings the starter back. */
export function replaceRule(exercise: ExerciseId, code: string | undefined): void {
  if (code !== undefined) releaseCode(code);
  getRuleDraft(exercise).replace(code);
  reportWork();
}

/** `isRule` says that the version is the learner's saved rule, so that its result is the rule's. */
export function saveGradedVersion(exercise: Exercise, version: string, hasPassed: boolean, isRule: boolean): void {
  const saved = readSavedRule(exercise);
  const next = { ...saved, version, ...(hasPassed && { passedVersion: version }), ...(isRule && { hasPassed }) };
  if (JSON.stringify(next) !== JSON.stringify(saved)) write(exercise, next);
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
