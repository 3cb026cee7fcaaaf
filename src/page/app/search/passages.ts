import { failurePages, type Page } from '../failurePages.prepared.ts';
import { toBigrams, toStems, toSynonymTerms } from './terms.ts';

/*
 * Compares each passage of a query with each sentence of the pages. Unlike a share of the whole query, the best
 * passage's score can't fall when words are added before or after it.
 */

/** In stems: about one typed sentence. */
const PASSAGE_LENGTH = 14;
/** Bounds the work for a pasted log, whose rest still counts for BM25. */
const MAX_PASSAGES = 1_000;
/** A bigram's two stems have already counted. */
const BIGRAM_BOOST = 0.5;
/** A cause or a check also mentions what the page is not about. */
const BODY_BOOST = 0.8;

type Sentence = { readonly page: Page; readonly text: string; readonly boost: number };

function getSentences(page: Page): Sentence[] {
  const signs = [...page.names, ...page.symptoms, ...page.errorTexts.map(({ text }) => text)];
  const body = [page.cause, ...page.confirm].flatMap((text) => text.split('. '));
  return [
    ...signs.map((text) => ({ page, text, boost: 1 })),
    ...body.map((text) => ({ page, text, boost: BODY_BOOST })),
  ];
}

/** Each term with its boost. */
const toTerms = (stems: readonly string[]): ReadonlyMap<string, number> =>
  new Map([
    ...[...stems, ...toSynonymTerms(stems)].map((term) => [term, 1] as const),
    ...toBigrams(stems).map((term) => [term, BIGRAM_BOOST] as const),
  ]);

const postings = new Map<string, { sentences: Sentence[]; pageCount: number }>();
for (const sentence of failurePages.flatMap(getSentences))
  for (const term of toTerms(toStems(sentence.text)).keys()) {
    const posting = postings.get(term) ?? { sentences: [], pageCount: 0 };
    if (posting.sentences.at(-1)?.page !== sentence.page) posting.pageCount += 1;
    posting.sentences.push(sentence);
    postings.set(term, posting);
  }

export const isKnownTerm = (term: string): boolean => postings.has(term);

/** The inverse document frequency: a rare term weighs more, and one that no page has weighs most. */
export const getIdf = (term: string): number =>
  Math.log(1 + failurePages.length / (postings.get(term)?.pageCount ?? 1));

/** For each page, the largest weight of the terms that one of its sentences shares with one passage. */
export function scorePassages(stems: readonly string[]): ReadonlyMap<Page, number> {
  const best = new Map<Page, number>();
  for (let start = 0; start < Math.min(stems.length, MAX_PASSAGES); start++) {
    const weights = new Map<Sentence, number>();
    for (const [term, boost] of toTerms(stems.slice(start, start + PASSAGE_LENGTH))) {
      const weight = boost * getIdf(term);
      for (const sentence of postings.get(term)?.sentences ?? [])
        weights.set(sentence, (weights.get(sentence) ?? 0) + weight);
    }
    for (const [{ page, boost }, weight] of weights) best.set(page, Math.max(boost * weight, best.get(page) ?? 0));
  }
  return best;
}
