import type { Page } from '../failurePages.prepared.ts';
import { findQuotedPages, splitClauses } from './excerpts.ts';
import { scorePages } from './failureIndex.ts';
import { compareMatches, findMatches, isCertain, type Quote } from './failureMatches.ts';
import { Phrases } from './phrases.ts';

const MAX_PAGES = 5;
const MAX_NEAREST = 3;
/** The share of a text's weight that its best page must cover. */
const MIN_COVERAGE = {
  query: 0.33,
  // Any exception shares words such as "error" and "failed" with some page.
  stackTrace: 0.5,
  // A line has many clauses, and each may match by chance.
  clause: 0.6,
};

export type FailureHit = { readonly page: Page; readonly quote: Quote | undefined };

export type FailureAnswer = {
  readonly hits: readonly FailureHit[];
  /** If no page fits, those that share most with the query. */
  readonly nearest: readonly Page[];
  /** The query is the first page's name, or has an error text that only its failure gives. */
  readonly isExact: boolean;
};

/** Error texts, names and vendors' keys rank first, and then full text. */
function rankPages(query: Phrases, minCoverage: number) {
  const scored = scorePages(query, minCoverage);
  const scores = new Map(scored.map(({ page, score }) => [page, score]));
  const getScore = (page: Page) => scores.get(page) ?? 0;
  const matches = findMatches(query).toSorted((a, b) => compareMatches(a, b) || getScore(b.page) - getScore(a.page));
  const fitting = toPages([...matches, ...scored.filter(({ fits }) => fits)]);
  return { matches, fitting, all: toPages([...matches, ...scored]) };
}

const toPages = (results: readonly { readonly page: Page }[]) => [...new Set(results.map(({ page }) => page))];

/** Each clause is also searched alone, so that the rest of a pasted line can't remove its message's page. */
export function searchFailures(query: Phrases, isStackTrace = false): FailureAnswer {
  const minCoverage = isStackTrace ? MIN_COVERAGE.stackTrace : MIN_COVERAGE.query;
  const { matches, fitting, all } = rankPages(query, minCoverage);
  const clauses = splitClauses(query.text).map((clause) => new Phrases(clause));
  const searchClauses = (coverage: number) => clauses.flatMap((clause) => rankPages(clause, coverage).fitting[0] ?? []);
  const inRankOrder = (pages: readonly Page[]) => all.filter((page) => pages.includes(page));
  const strong = inRankOrder([...searchClauses(MIN_COVERAGE.clause), ...findQuotedPages(query.text)]);
  const weak = inRankOrder(searchClauses(minCoverage));

  const pick = (count: number, byPriority: readonly Page[]) => inRankOrder([...new Set(byPriority)].slice(0, count));
  if (fitting.length === 0 && strong.length === 0)
    return { hits: [], nearest: pick(MAX_NEAREST, [...all.slice(0, 1), ...weak, ...all]), isExact: false };
  const pages = pick(MAX_PAGES, [
    ...toPages(matches),
    ...all.slice(0, 1),
    ...strong,
    ...fitting.slice(0, 2),
    ...weak,
    ...fitting,
  ]);
  const certain = matches.filter((match) => isCertain(match, matches));
  const findQuote = (page: Page) => [...certain, ...matches].find((match) => match.page === page && match.quote)?.quote;
  return { hits: pages.map((page) => ({ page, quote: findQuote(page) })), nearest: [], isExact: certain.length > 0 };
}
