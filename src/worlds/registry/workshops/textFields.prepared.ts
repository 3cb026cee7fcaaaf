import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getTextFields } from '#engine/curriculum/step.ts';
import { workshopContents } from './contents.ts';

/*
 * The prompts of all lessons' text fields, by id. Presenter and participants keep the answers even when no lesson is
 * open. Evaluated at build time (`scripts/site/prepared.ts`).
 */

export const textFields: { readonly [id: string]: string } = Object.fromEntries(
  Object.values(workshopContents)
    .flatMap((content) => [...getLessonPath(content).all.values()])
    .flatMap(({ step }) => Object.entries(getTextFields(step))),
);
