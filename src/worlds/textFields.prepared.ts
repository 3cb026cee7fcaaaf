import type { Card, LessonContent } from '../curriculum/lesson.ts';

/*
 * What the text fields of all lessons ask, by their ids: the wall and a phone keep what was written, also where no lesson is open. The build
 * runs this file (`scripts/prepared.ts`).
 */

const words = import.meta.glob<LessonContent>('./*/lesson/words.ts', { import: 'words', eager: true });

const fieldsOf = (cards: readonly Card[]): readonly (readonly [id: string, ask: string])[] =>
  cards.flatMap(({ guess, more = [] }) => [
    ...(guess === undefined ? [] : [[guess.id, guess.ask] as const]),
    ...more.flatMap((one) => fieldsOf(one.cards)),
  ]);

export const textFields: { readonly [id: string]: string } = Object.fromEntries(
  Object.values(words).flatMap(({ stages }) =>
    Object.values(stages).flatMap(({ cards, deeper = [] }) => fieldsOf([...cards, { more: deeper }])),
  ),
);
