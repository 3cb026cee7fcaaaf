import type { LessonContent } from '../curriculum/lesson.ts';
import { getLessonSections } from '../curriculum/sections.ts';
import { lessons } from './lessons.ts';
import { library } from './released.ts';

const words = import.meta.glob<LessonContent>('./*/lesson/words.ts', { import: 'words', eager: true });

/** What people can take from each workshop into a lesson of their own. The build runs this file, so that nobody loads all words for a list. */
export const pieces: readonly {
  readonly lesson: string;
  readonly number: number;
  /** Those on the way through the workshop come first. */
  readonly pieces: readonly { readonly id: string; readonly title: string; readonly isDeeper: boolean }[];
}[] = lessons.map((lesson) => {
  const own = words[`./${lesson.world}/lesson/words.ts`]!;
  const core = new Set(Object.values(own.stages).flatMap(({ cards }) => cards));
  return {
    lesson: lesson.id,
    number: lesson.number,
    pieces: getLessonSections(lesson, own).map(({ id, title, cards }) => ({
      id,
      title: title ?? library.find(({ preset }) => preset === id)!.title,
      isDeeper: !core.has(cards[0]!),
    })),
  };
});
