import { sumBy } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { type StageId, stageIds } from './lesson.ts';
import type { LessonPath, PlacedStep } from './lessonPath.ts';

export type LessonStage = {
  readonly id: StageId;
  readonly title: string;
  /** Its part of the main path. Never empty. */
  readonly steps: readonly PlacedStep[];
  /** The planned duration in a workshop. */
  readonly minutes: number;
};

/** The stages that have steps: all six of a workshop, and one of a custom lesson. */
export const getStages = ({ main }: LessonPath): readonly LessonStage[] =>
  stageIds.flatMap((id) => {
    const steps = main.filter(({ stage }) => stage === id);
    if (steps.length === 0) return [];
    const minutes = sumBy(steps, ({ step }) => step.minutes);
    return { id, title: capitalize(id), steps, minutes };
  });
