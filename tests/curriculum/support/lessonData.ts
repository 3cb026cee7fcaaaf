import type { Challenge } from '../../../src/curriculum/challenge.ts';
import type { Lesson, NamePair, RunSheet, RunSheetRow } from '../../../src/curriculum/lesson.ts';
import { lessons } from '../../../src/worlds/lessons.ts';
import { byWorld } from '../../../src/worlds/order.ts';

const sheets = byWorld(import.meta.glob<RunSheet>('../../../src/worlds/*/lesson/runSheet.ts', { eager: true }));
const names = byWorld(
  import.meta.glob<readonly NamePair[]>('../../../src/worlds/*/lesson/names.ts', { eager: true, import: 'names' }),
);
const challenges = byWorld(
  import.meta.glob<Challenge>('../../../src/worlds/*/lesson/challenge.ts', { eager: true, import: 'challenge' }),
);

/** A lesson with its supporting data. */
export type LessonData = Pick<RunSheet, 'questions' | 'runSheet'> & {
  readonly lesson: Lesson;
  /** Alternatives to the 90-minute run sheet. */
  readonly shortSheets: readonly (readonly RunSheetRow[])[];
  readonly names: readonly NamePair[];
  readonly challenge: Challenge;
};

/** The data of every workshop, loaded from the worlds' folders. */
export const lessonData: readonly LessonData[] = lessons.map((lesson) => {
  const { questions, runSheet, shortRunSheet } = sheets[lesson.world]!;
  return {
    lesson,
    questions,
    runSheet,
    shortSheets: shortRunSheet === undefined ? [] : [shortRunSheet],
    names: names[lesson.world] ?? [],
    challenge: challenges[lesson.world]!,
  };
});
