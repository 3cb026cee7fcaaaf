import { openBeat } from '#engine/tours/path.ts';
import { type Phrase, parseSentence } from '#engine/tours/sentence.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { tourLoaders } from '#worlds/registry/tourLoaders.ts';
import { TOURS, type TourListing } from '#worlds/registry/tours.ts';
import { to } from '../../state/route.ts';
import { PRODUCTS } from './products.ts';
import { getContentWords } from './query.ts';
import type { Subject } from './subjects.prepared.ts';

/* The tours, by what they explain. Evaluated at build time, so that the search loads none of them. */

type TourSubject = Subject & {
  /** The sentences' words, each once. */
  readonly text: string;
  /** The proper names that belong to it alone, in lower case. */
  readonly products: readonly string[];
};

/** The words that a tour's sentences introduce, in bold or in a colour of the picture. */
const listTerms = (phrases: readonly Phrase[]): readonly string[] =>
  phrases
    .filter(({ isTerm, ink, words }) => isTerm || (ink !== undefined && !/\d/.test(words)))
    .map(({ words }) => words);

async function toSubject({ world, name, title, minutes }: TourListing): Promise<TourSubject> {
  const { tour } = await tourLoaders[world]();
  const phrases = openBeat(tour, tour.beats.at(-1)!.id).flatMap(({ text }) => parseSentence(text, tour));
  const products = PRODUCTS.filter(({ worlds, missing }) => worlds[0] === world && missing === undefined);
  const system = PLAYGROUNDS[world].name;
  return {
    type: 'tour',
    link: {
      href: to.tour(name),
      title,
      kind: 'Tour',
      about: `Understand it in ${minutes} minutes, one idea at a time.`,
    },
    world,
    names: [...new Set([system, name, 'tour', ...listTerms(phrases), ...products.flatMap(({ names }) => names)])],
    qualifiers: system,
    products: [...title.split(' ').slice(1), ...products.flatMap(({ names }) => names)]
      .filter((word) => /^[A-Z]\w+$/.test(word))
      .map((word) => word.toLowerCase()),
    text: getContentWords(phrases.map(({ words }) => words).join(' ')).join(' '),
  };
}

export const tourSubjects: readonly TourSubject[] = await Promise.all(TOURS.map(toSubject));
