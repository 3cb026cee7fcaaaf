import type { StageId } from '#engine/curriculum/lesson.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getStepIds } from '#engine/curriculum/step.ts';
import { STAGE_PRESETS } from '#engine/simulation/scenarios/migrations/stagePresets.ts';
import { getForWorld } from '../ids.ts';
import { lessons } from '../lessons.ts';
import { workshopContents } from './contents.ts';

/*
 * Each lesson's initial scenarios, so that a lesson URL can open before the lesson's content has loaded. Evaluated at
 * build time (`scripts/site/prepared.ts`).
 */

/** The part of a lesson that is needed to resolve its URL. */
export type LessonDefaults = {
  readonly id: string;
  readonly world: string;
  readonly number: number;
  /** The default scenario of each lesson stage, used when the URL names none. */
  readonly opens: { readonly [stage in StageId]: string };
  /** The id of each stage's first step. */
  readonly firstSteps: { readonly [stage in StageId]?: string };
  /** Each step's id and preset, also for the steps that it replaces. */
  readonly stepPresets: readonly (readonly [step: string, preset: string])[];
};

function getFirstSteps(world: string): LessonDefaults['firstSteps'] {
  const firstSteps: { [stage in StageId]?: string } = {};
  for (const { stage, step } of getLessonPath(getForWorld(workshopContents, world)).main) firstSteps[stage] ??= step.id;
  return firstSteps;
}

export const lessonDefaults: readonly LessonDefaults[] = lessons.map(({ id, world, number }) => ({
  id,
  world,
  number,
  opens: STAGE_PRESETS[id]!,
  firstSteps: getFirstSteps(world),
  stepPresets: [...getLessonPath(getForWorld(workshopContents, world)).all.values()].flatMap(({ step }) =>
    getStepIds(step).map((stepId) => [stepId, step.preset] as const),
  ),
}));
