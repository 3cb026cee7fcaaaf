import { findStep, type LessonPath, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { getReplacedRuns, isPlayed } from '#engine/curriculum/step.ts';
import type { OpenLesson } from '../../../state/lessonQuery.ts';

/**
 * The step that a workshop's link opens. A link without a step opens the one that plays its scenario, preferably in its
 * stage, or else the stage's first.
 */
export function findLinkedStep(path: LessonPath, link: OpenLesson): PlacedStep {
  const { main, all } = path;
  const named = findStep(path, link.step);
  if (named !== undefined) return named;
  const playing = [...all.values()].filter(({ step }) =>
    [step, ...getReplacedRuns(step)].some((run) => isPlayed(run) && run.preset === link.preset),
  );
  const isInStage = ({ stage }: PlacedStep) => stage === link.stage;
  return playing.find(isInStage) ?? playing[0] ?? main.find(isInStage) ?? main[0]!;
}
