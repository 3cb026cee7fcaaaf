import { getLessonPath } from '../curriculum/lessonPath.ts';
import { getTextFields } from '../curriculum/step.ts';
import type { WorkshopContent } from '../curriculum/workshop.ts';

/*
 * The prompts of all lessons' text fields, by id. Presenter and participants keep the answers even when no lesson is
 * open. Evaluated at build time (`scripts/prepared.ts`).
 */

const contents = import.meta.glob<WorkshopContent>('./*/lesson/workshop.ts', { import: 'workshop', eager: true });

export const textFields: { readonly [id: string]: string } = Object.fromEntries(
  Object.values(contents)
    .flatMap((content) => [...getLessonPath(content).all.values()])
    .flatMap(({ step }) => Object.entries(getTextFields(step))),
);
