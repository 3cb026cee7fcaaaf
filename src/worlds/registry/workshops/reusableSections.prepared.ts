import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { listSections, type Section } from '#engine/curriculum/stepSections.ts';
import { getForWorld } from '../ids.ts';
import { lessons } from '../lessons.ts';
import { workshopContents } from './contents.ts';

/**
 * The sections of each workshop that authors can reuse in their own lessons. Evaluated at build time, so that listing
 * them doesn't load all lesson content.
 */
export const reusableSections: readonly {
  readonly lesson: string;
  readonly number: number;
  readonly sections: readonly Omit<Section, 'steps'>[];
  /** The titles of the main path's steps that are in no section. */
  readonly omittedTitles: readonly string[];
}[] = lessons.map(({ id, number, world }) => {
  const content = getForWorld(workshopContents, world);
  const sections = listSections(content);
  const omitted = getLessonPath(content).main.filter(({ step }) => !sections.some(({ steps }) => steps.includes(step)));
  return {
    lesson: id,
    number,
    sections: sections.map(({ steps: _, ...section }) => section),
    omittedTitles: omitted.map(({ step }) => step.title),
  };
});
