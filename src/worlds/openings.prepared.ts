import type { StageId } from '../curriculum/lesson.ts';
import { lessons } from './lessons.ts';

/*
 * What each open lesson begins with, so that its address opens before its words come. The build runs this file
 * (`scripts/prepared.ts`).
 */

/** An open lesson, as far as its address needs it. */
export type Opening = {
  readonly id: string;
  /** For each stage, the scenario that stands on the stage when the address names none. */
  readonly opens: { readonly [stage in StageId]: string };
};

export const openings: readonly Opening[] = lessons.map(({ id, stages }) => ({
  id,
  opens: Object.fromEntries(stages.map((stage) => [stage.id, stage.opens])) as Opening['opens'],
}));
