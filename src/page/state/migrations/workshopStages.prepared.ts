import type { Lesson, StageId } from '#engine/curriculum/lesson.ts';
import { getLessonPath, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { getStages } from '#engine/curriculum/stages.ts';
import { getTextFields, type Step } from '#engine/curriculum/step.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { workshopContents } from '#worlds/registry/workshops/contents.ts';

/* Evaluated at build time (`scripts/site/prepared.ts`). */

/** These steps have moved, or become optional. Stored work shows that the learner reached the stage that had them. */
const RELEASED_STAGES: { readonly [storageKey: string]: StageId } = {
  'lockstep.guess.three-counts': 'observe',
  'lockstep.guess.after-a-timeout': 'discuss',
  'lockstep.rule.after-failure': 'implement',
  'lockstep.rule.choose-worker': 'implement',
  'lockstep.rule.may-still-act': 'implement',
  'lockstep.chosen.01-work-queues': 'implement',
  'lockstep.chosen.02-sharing-work': 'implement',
  'lockstep.chosen.03-leader-election': 'implement',
};

function getStorageKeys(step: Step, lesson: string): readonly string[] {
  // *Build* edits the same code, and every release with programs saves the learner's place.
  if (step.kind === 'program') return [];
  if (step.kind !== 'code') return Object.keys(getTextFields(step)).map((field) => `lockstep.guess.${field}`);
  return [`lockstep.rule.${step.exercise}`, ...(step.sliders === undefined ? [] : [`lockstep.chosen.${lesson}`])];
}

/** Work in any other optional step shows nothing, because earlier releases had those steps elsewhere. */
const findReachedStage = (storageKey: string, { stage, detour }: PlacedStep): StageId | undefined =>
  RELEASED_STAGES[storageKey] ?? (detour === undefined ? stage : undefined);

function listKeysByStage({ id, world }: Lesson): readonly (readonly string[])[] {
  const path = getLessonPath(getForWorld(workshopContents, world));
  return getStages(path).map((stage) =>
    [...path.all.values()].flatMap((placed) =>
      getStorageKeys(placed.step, id).filter((key) => findReachedStage(key, placed) === stage.id),
    ),
  );
}

/** By lesson and stage index: the keys of the saved answers and rules that show that the learner has reached the stage. */
export const stageStorageKeys: { readonly [lesson: string]: readonly (readonly string[])[] } = Object.fromEntries(
  lessons.map((lesson) => [lesson.id, listKeysByStage(lesson)]),
);
