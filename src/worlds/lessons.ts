import type { Lesson } from '../curriculum/lesson.ts';
import { byWorld } from './order.ts';

/** The lessons that are open, in their order. */
export const lessons: readonly Lesson[] = Object.values(
  byWorld(import.meta.glob<Lesson>('./*/lesson/index.ts', { eager: true, import: 'lesson' })),
);

/** The lesson about a world; undefined where none is open yet. */
export function lessonAbout(world: string): Lesson | undefined {
  return lessons.find((lesson) => lesson.world === world);
}
