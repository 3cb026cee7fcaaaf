import { lessons } from './lessons.ts';

/* The open workshops, as the front door lists them without their words. The build runs this file (`scripts/prepared.ts`). */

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
