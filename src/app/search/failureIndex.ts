import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';
import { failurePages, type Page } from '../failurePages.prepared.ts';
import type { Phrases } from './phrases.ts';
import { findProducts } from './products.ts';
import { getTypoOptions, isContentWord, tokenize } from './query.ts';

/* The full-text index of the failures' pages. MiniSearch ranks by BM25. */

const FIELD_BOOSTS = { names: 2, symptoms: 3, errorTexts: 1.5, cause: 1, confirm: 1 };
/** Applies to the worlds that model a product in the query. */
const WORLD_BOOST = 1.6;
/** A page with less than this share of the best score is cut off. */
const MIN_SCORE_SHARE = 0.4;
/** The share of the query's weight that the best page must cover. Below it, no page fits. */
const MIN_COVERAGE = 0.3;
/** Any exception shares words such as "error" and "failed" with some page. */
const MIN_STACK_TRACE_COVERAGE = 0.5;

const CAMEL_CASE_NAME = /\b\w*[a-z][A-Z]\w*/g;

/** The stems of a text's words, and of the parts of its names in camel case. */
function toTerms(text: string): string[] {
  const names = text.match(CAMEL_CASE_NAME) ?? [];
  const parts = names.flatMap((name) => tokenize(name.replace(/([a-z])([A-Z])/g, '$1 $2')));
  return [...tokenize(text), ...parts].filter(isContentWord).map(stemmer);
}

const index = new MiniSearch({
  fields: Object.keys(FIELD_BOOSTS),
  tokenize: toTerms,
  // A query arrives as terms, which must not be stemmed twice.
  searchOptions: { boost: FIELD_BOOSTS, tokenize: (terms) => terms.split(' ') },
});
index.addAll(
  failurePages.map(({ names, symptoms, errorTexts, cause, confirm }, id) => ({
    id,
    names: names.join(' '),
    symptoms: symptoms.join(' '),
    errorTexts: errorTexts.map(({ text }) => text).join(' '),
    cause,
    confirm: confirm.join(' '),
  })),
);

export type ScoredPage = {
  readonly page: Page;
  readonly score: number;
  /** It passes both cut-offs. */
  readonly fits: boolean;
};

/** The pages that have any of the query's words, the best first. */
export function scorePages(query: Phrases, isStackTrace: boolean): readonly ScoredPage[] {
  const { spellings, worlds } = findProducts(query);
  const pageCounts = new Map([...new Set(toTerms(query.text))].map((term) => [term, index.search(term).length]));
  const isKnown = (term: string) => pageCounts.get(term) !== 0;
  // An unknown number is an id or a time.
  const terms = [...pageCounts.keys()].filter((term) => isKnown(term) || !/^\d+$/.test(term));
  const results = index.search(terms.join(' '), {
    ...getTypoOptions(terms, isKnown),
    boostDocument: (id) => (failurePages[id]!.worlds.some((world) => worlds.includes(world)) ? WORLD_BOOST : 1),
  });
  const [best] = results;
  if (best === undefined) return [];

  // A rare word weighs more, a word that no page has weighs most, and a product's name nothing.
  const productTerms = spellings.flatMap(toTerms);
  const getWeight = (term: string) =>
    productTerms.includes(term) ? 0 : Math.log(1 + failurePages.length / Math.max(1, pageCounts.get(term)!));
  const sumWeights = (some: readonly string[]) => some.reduce((sum, term) => sum + getWeight(term), 0);
  const coveredWeight = sumWeights(best.queryTerms);
  const minCoverage = isStackTrace ? MIN_STACK_TRACE_COVERAGE : MIN_COVERAGE;
  const coversQuery = coveredWeight > 0 && coveredWeight >= minCoverage * sumWeights(terms);
  return results.map(({ id, score }) => ({
    page: failurePages[id]!,
    score,
    fits: coversQuery && score >= MIN_SCORE_SHARE * best.score,
  }));
}
