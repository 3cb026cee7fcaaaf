import type { StageId } from '../curriculum/lesson.ts';
import { getLessonPath } from '../curriculum/lessonPath.ts';
import { getStages } from '../curriculum/stages.ts';
import type { WorkshopContent } from '../curriculum/workshop.ts';
import { lessons } from './lessons.ts';
import { byWorld } from './order.ts';

/*
 * Each lesson's initial scenarios, so that a lesson URL can open before the lesson's content has loaded. Evaluated at
 * build time (`scripts/prepared.ts`).
 */

/** The part of a lesson that is needed to resolve its URL. */
export type LessonDefaults = {
  readonly id: string;
  readonly world: string;
  readonly number: number;
  /** The default scenario of each lesson stage, used when the URL names none. */
  readonly opens: { readonly [stage in StageId]: string };
};

const contents = byWorld(
  import.meta.glob<WorkshopContent>('./*/lesson/workshop.ts', { import: 'workshop', eager: true }),
);

export const lessonDefaults: readonly LessonDefaults[] = lessons.map(({ id, world, number }) => ({
  id,
  world,
  number,
  opens: Object.fromEntries(
    getStages(getLessonPath(contents[world]!)).map((stage) => [stage.id, stage.opens]),
  ) as LessonDefaults['opens'],
}));
