import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';
import { isKnownTerm } from './passages.ts';
import { isContentWord, tokenize } from './query.ts';
import { type Subject, subjects } from './subjects.prepared.ts';
import { toBigrams, toStems } from './terms.ts';
import { tourSubjects } from './tours.prepared.ts';

/* Finds the tour that answers a beginner's question, by the words of its sentences. */

/** "How do I" and "how to" ask for a remedy instead. */
const ASKS_HOW = /^(?:how (?!to |\w+ (?:i|we) )|what |explain |(?:when|where|who) (?:is|are|do|does|should) )/;
/** Any other "why" asks for the cause of a symptom. */
const ASKS_FOR_PURPOSE =
  /^(?:why|do|does|should)\b.*\b(?:needs?|needed|uses?|used|useful|want|matters?|important|necessary|exists?|random|required?)\b|^why does \w+ have /;
/** Words of someone whose own system is failing. */
const REPORTS_TROUBLE =
  /\b(?:my|our|not|never|t|keeps|still|suddenly|fix|debug|solve|troubleshoot|causes?|caused|wrong|errors?|stuck|so|too)\b/;

/** They only make it a question. */
const QUESTION_STEMS = toStems(
  'work handle need happen mean explain point purpose useful want matter important necessary exist require actually exactly really',
);

const FIELD_BOOSTS = { system: 6, names: 3, text: 1 };
/** The share of a question's words that its tour must have. */
const MIN_COVERAGE = 0.6;
const MIN_CORRECTED_LENGTH = 4;

const documents = tourSubjects.map(({ world, qualifiers, names, text }, id) => {
  const concepts = subjects.filter((subject) => subject.type === 'concept' && subject.world === world);
  return { id, system: qualifiers, names: [...names, ...concepts.map(({ link }) => link.title)].join(' '), text };
});

const toTerms = (text: string): string[] => [...toStems(text), ...toBigrams(toStems(text))];

const index = new MiniSearch({ fields: Object.keys(FIELD_BOOSTS), tokenize: toTerms });
index.addAll(documents);

/** The words of the tours' names and terms, unstemmed, because a typo changes a word's stem. */
const spellings = new MiniSearch({ idField: 'word', fields: ['word'] });
spellings.addAll(
  [...new Set(documents.flatMap(({ names }) => tokenize(`${names} work need`)))].map((word) => ({ word })),
);

export function isBeginnersQuestion(query: string): boolean {
  const text = tokenize(query).join(' ');
  return (ASKS_HOW.test(text) || ASKS_FOR_PURPOSE.test(text)) && !REPORTS_TROUBLE.test(text);
}

/** Undoes one wrong, missing or extra letter, or two that are swapped. */
function correctWord(word: string): string {
  const isKnown = !isContentWord(word) || isKnownTerm(stemmer(word)) || index.search(word).length > 0;
  if (isKnown || word.length < MIN_CORRECTED_LENGTH) return word;
  const swaps = [...word.slice(1)].map((letter, at) => word.slice(0, at) + letter + word[at] + word.slice(at + 2));
  return swaps.find((swap) => spellings.has(swap)) ?? spellings.search(word, { fuzzy: 1 })[0]?.id ?? word;
}

export const correctTypos = (question: string): string => tokenize(question).map(correctWord).join(' ');

/** The tour that has most of the question's words, of which one must be among its terms. A product names its own tour. */
export function findAnsweringTour(question: string): Subject | undefined {
  const stems = [...new Set(toStems(question))].filter((stem) => !QUESTION_STEMS.includes(stem));
  const [product] = tokenize(question).flatMap((word) =>
    tourSubjects.filter(({ products }) => products.includes(word)),
  );
  const best = index
    .search([...stems, ...toBigrams(stems)].join(' '), { boost: FIELD_BOOSTS, tokenize: (terms) => terms.split(' ') })
    .find(({ id, queryTerms, match }) => {
      const coverage = stems.filter((stem) => queryTerms.includes(stem)).length / stems.length;
      const hasTerm = Object.values(match).some((fields) => fields.includes('names'));
      return hasTerm && coverage >= MIN_COVERAGE && (product === undefined || product === tourSubjects[id]);
    });
  return best && tourSubjects[best.id];
}
