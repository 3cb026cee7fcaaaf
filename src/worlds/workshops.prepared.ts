import { lessons } from './lessons.ts';

/*
 * Workshop summaries for the front page, without the lesson content. Evaluated at build time (`scripts/prepared.ts`).
 */

export type Workshop = {
  readonly lesson: string;
  readonly number: number;
  readonly title: string;
  readonly about: string;
};

export const workshops: readonly Workshop[] = lessons.map(({ id, number, title, about }) => ({
  lesson: id,
  number,
  title: title.split(':')[0]!,
  about,
}));
