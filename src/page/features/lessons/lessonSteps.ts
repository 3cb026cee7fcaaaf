import type { Lesson } from '#engine/curriculum/lesson.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { loadCatalogue } from '../../state/catalogues.ts';
import { type LazyModule, lazyModule } from '../../ui/index.ts';

const stepModules = new WeakMap<Lesson, LazyModule<WorkshopContent>>(
  lessons.map((lesson) => [
    lesson,
    lazyModule(
      async () => (await Promise.all([getLoaders(lesson.world).workshop(), loadCatalogue(lesson.world)]))[0].workshop,
    ),
  ]),
);

/** The steps of a workshop or of a custom lesson. They quote scenarios, so their worlds load with them. */
export const getLessonSteps = (lesson: Lesson): LazyModule<WorkshopContent> => stepModules.get(lesson)!;

/** Registers a custom lesson's steps. */
export function setLessonSteps(lesson: Lesson, steps: LazyModule<WorkshopContent>): void {
  stepModules.set(lesson, steps);
}
