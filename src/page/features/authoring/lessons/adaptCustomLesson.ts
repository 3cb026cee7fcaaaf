import type { Lesson } from '#engine/curriculum/lesson.ts';
import { type CustomLesson, linkToLesson, toReadersLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { toCustomLessonId } from '../../../state/lessonPosition.ts';
import type { SavedLesson } from '../../../state/savedLessons.ts';
import { type LazyModule, lazyModule } from '../../../ui/index.ts';
import { setLessonSteps } from '../../lessons/lessonSteps.ts';
import { type CustomContent, loadCustomContent } from './customSteps.ts';

const contentCache = new WeakMap<CustomLesson, LazyModule<CustomContent>>();

export function getCustomContent(lesson: CustomLesson): LazyModule<CustomContent> {
  const module = contentCache.get(lesson) ?? lazyModule(() => loadCustomContent(lesson), { preload: false });
  contentCache.set(lesson, module);
  return module;
}

const lessonCache = new WeakMap<CustomLesson, Lesson>();

/** Adapts a custom lesson to a `Lesson`, whose steps `getLessonSteps` loads like a workshop's. */
export function adaptCustomLesson({ key, lesson }: SavedLesson): Lesson {
  const cached = lessonCache.get(lesson);
  if (cached?.id === toCustomLessonId(key)) return cached;
  const adapted: Lesson = {
    id: toCustomLessonId(key),
    world: '',
    number: 0,
    title: lesson.title,
    about: '',
    own: {
      by: lesson.by,
      lang: lesson.lang,
      link: linkToLesson(toReadersLesson(lesson)),
      notesLink: linkToLesson(lesson),
    },
  };
  setLessonSteps(adapted, getCustomContent(lesson));
  lessonCache.set(lesson, adapted);
  return adapted;
}
