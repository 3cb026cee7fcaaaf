import MiniSearch from 'minisearch';
import { sumBy } from '#common/utils/math.ts';
import { failurePages, type Page } from '../failurePages.prepared.ts';
import { getIdf, isKnownTerm, scorePassages } from './passages.ts';
import type { Phrases } from './phrases.ts';
import { findProducts } from './products.ts';
import { getTypoOptions } from './query.ts';
import { toStems, toSynonymTerms } from './terms.ts';

/* The full-text index of the failures' pages. MiniSearch ranks by BM25, and each page's best passage reranks. */

const FIELD_BOOSTS = { names: 2, symptoms: 3, errorTexts: 1.5, cause: 1, confirm: 1 };
/** Applies to the worlds that model a product in the query. */
const WORLD_BOOST = 1.6;
/** A passage only tips the ranking, because a query may combine several of a page's symptoms. */
const PASSAGE_EXPONENT = 0.25;
/** A page with less than this share of the best score is cut off. */
const MIN_SCORE_SHARE = 0.3;
/** A passage fits a page from about three uncommon words on, whatever else the query says. */
const MIN_PASSAGE_SCORE = 10;

function toTerms(text: string): string[] {
  const stems = toStems(text);
  return [...stems, ...toSynonymTerms(stems)];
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
  readonly fits: boolean;
};

/**
 * The pages that have any of the query's words, the best first. None fits unless the best has a passage that fits, or
 * covers `minCoverage` of the query's weight.
 */
export function scorePages(query: Phrases, minCoverage: number): readonly ScoredPage[] {
  const { spellings, worlds } = findProducts(query);
  const stems = toStems(query.text);
  // An unknown word with a digit is an id or a time.
  const words = [...new Set(stems)].filter((stem) => isKnownTerm(stem) || !/\d/.test(stem));
  const passageScores = scorePassages(stems);
  const ranked = index
    .search([...words, ...new Set(toSynonymTerms(stems))].join(' '), {
      ...getTypoOptions(words, isKnownTerm),
      boostDocument: (id) => (failurePages[id]!.worlds.some((world) => worlds.includes(world)) ? WORLD_BOOST : 1),
    })
    .map(({ id, score, queryTerms }) => {
      const page = failurePages[id]!;
      const passageScore = passageScores.get(page) ?? 1;
      return { page, queryTerms, passageScore, score: score * passageScore ** PASSAGE_EXPONENT };
    })
    .toSorted((a, b) => b.score - a.score);
  const [best] = ranked;
  if (best === undefined) return [];

  // A product's name alone fits no page.
  const productStems = spellings.flatMap(toStems);
  const ownWords = words.filter((word) => !productStems.includes(word));
  const coveredWeight = sumBy(
    ownWords.filter((word) => best.queryTerms.includes(word)),
    getIdf,
  );
  const coversQuery = coveredWeight >= minCoverage * sumBy(ownWords, getIdf);
  const hasPassage = ({ passageScore }: typeof best) => passageScore >= MIN_PASSAGE_SCORE;
  const anyFits = coveredWeight > 0 && (coversQuery || hasPassage(best));
  return ranked.map((result) => ({
    page: result.page,
    score: result.score,
    fits: anyFits && (hasPassage(result) || result.score >= MIN_SCORE_SHARE * best.score),
  }));
}
