import type { Lesson } from '../curriculum/lesson.ts';
import { byWorld } from './order.ts';

/** The released lessons, in order. */
export const lessons: readonly Lesson[] = Object.values(
  byWorld(import.meta.glob<Lesson>('./*/lesson/index.ts', { eager: true, import: 'lesson' })),
);

export function findLessonForWorld(world: string): Lesson | undefined {
  return lessons.find((lesson) => lesson.world === world);
}
