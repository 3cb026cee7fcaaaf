import type { Page } from '../failurePages.prepared.ts';
import { scorePages } from './failureIndex.ts';
import { compareMatches, findMatches, isCertain, type Quote } from './failureMatches.ts';
import type { Phrases } from './phrases.ts';

const MAX_PAGES = 5;

export type FailureHit = { readonly page: Page; readonly quote: Quote | undefined };

export type FailureAnswer = {
  readonly hits: readonly FailureHit[];
  /** The query is the first page's name, or has an error text that only its failure gives. */
  readonly isExact: boolean;
};

/** Error texts, names and vendors' keys rank first, and then full text. */
export function searchFailures(query: Phrases, isStackTrace = false): FailureAnswer {
  const scored = scorePages(query, isStackTrace);
  const scores = new Map(scored.map(({ page, score }) => [page, score]));
  const getScore = (page: Page) => scores.get(page) ?? 0;
  const matches = findMatches(query).toSorted((a, b) => compareMatches(a, b) || getScore(b.page) - getScore(a.page));
  const pages = new Set([...matches, ...scored.filter(({ fits }) => fits)].map(({ page }) => page));
  const certain = matches.filter((match) => isCertain(match, matches));
  const findQuote = (page: Page) => [...certain, ...matches].find((match) => match.page === page && match.quote)?.quote;
  return {
    hits: [...pages].slice(0, MAX_PAGES).map((page) => ({ page, quote: findQuote(page) })),
    isExact: certain.length > 0,
  };
}
