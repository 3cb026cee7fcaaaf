import { failurePages, type Page } from '../failurePages.prepared.ts';
import { findErrorText } from './errorTexts.ts';
import { Phrases, type Span } from './phrases.ts';
import { getContentWords, normalize, normalizeCached } from './query.ts';

/* Matches a query with the pages' error texts, names and vendors' keys, without a stemmer. */

/** A query is recognised as a fragment of an error text from this many words, or parts of a name, on. */
const MIN_FRAGMENT_PARTS = 3;
const COMPOUND_KEY = /[a-z][A-Z]|[a-z][._-]\w/;

/** How a match ranks. Even a distinctive text may have other causes. */
const STRENGTH = { fragment: 0, generic: 1, similar: 2, distinctive: 3 } as const;

/** An error text or key, as the page has it. */
export type Quote = { readonly text: string; readonly isAmbiguous: boolean };

export type Match = {
  readonly page: Page;
  readonly strength: number;
  /** In letters. The longer a match is, the more it says. */
  readonly length: number;
  /** Where the query has it. A key has no spans, so it never contradicts another match. */
  readonly spans: readonly Span[];
  readonly quote?: Quote;
};

const ERROR_TEXTS = failurePages.flatMap((page) =>
  page.errorTexts.map(({ text, certainBecause, isGeneric }) => ({
    page,
    isGeneric,
    quote: { text, isAmbiguous: certainBecause === undefined },
    phrases: new Phrases(text),
  })),
);

export const compareMatches = (a: Match, b: Match): number => b.strength - a.strength || b.length - a.length;

export function findMatches(query: Phrases): readonly Match[] {
  const normalized = normalize(query.text);
  const matches = [
    ...matchErrorTexts(query),
    ...failurePages.flatMap((page) => [...matchNames(page, query, normalized), ...matchKeys(page, query, normalized)]),
    ...matchFragments(query, normalized),
  ];
  return matches.map((match) => (isPartOfLongerMatch(match, matches) ? weaken(match) : match));
}

/** Whether a match identifies its page: it is distinctive, has one cause, and no other page's match casts doubt on it. */
export function isCertain(match: Match, matches: readonly Match[]): boolean {
  if (match.strength !== STRENGTH.distinctive || match.quote?.isAmbiguous) return false;
  // Another text in the place of an ellipsis means that the parts around it come from different log lines.
  const isOwnPart = (other: Match) => isInside(other, match) && getLetters(match).includes(getLetters(other));
  const isRival = (other: Match) => other.strength > STRENGTH.generic || (overlaps(other, match) && !isOwnPart(other));
  return !matches.some((other) => other.page !== match.page && isRival(other));
}

const getLetters = ({ quote, page }: Match): string => normalize(quote?.text ?? page.title);

const getWholeSpan = ({ text }: Phrases): Span => ({ start: 0, end: text.length });

function matchErrorTexts(query: Phrases): readonly Match[] {
  return ERROR_TEXTS.flatMap(({ page, quote, isGeneric }) => {
    const spans = findErrorText(quote.text, query);
    if (spans.length === 0) return [];
    const bySpelling = spans.some(({ isVerbatim }) => isVerbatim) ? STRENGTH.distinctive : STRENGTH.similar;
    const strength = isGeneric ? STRENGTH.generic : bySpelling;
    return { page, quote, spans, strength, length: normalize(quote.text).length };
  });
}

/** A fragment is never distinctive: many texts besides ours contain "request timed out". */
function matchFragments(query: Phrases, normalized: string): readonly Match[] {
  if (query.partCount < MIN_FRAGMENT_PARTS || getContentWords(query.text).length === 0) return [];
  return ERROR_TEXTS.filter(({ phrases }) => phrases.hasFragment(query)).map(({ page, quote }) => ({
    page,
    quote,
    spans: [getWholeSpan(query)],
    strength: STRENGTH.fragment,
    length: normalized.length,
  }));
}

function matchNames(page: Page, query: Phrases, normalized: string): readonly Match[] {
  const name = page.names.find((other) => normalizeCached(other) === normalized);
  if (name === undefined) return [];
  const strength = page.aliases.includes(name) ? STRENGTH.similar : STRENGTH.distinctive;
  return [{ page, spans: [getWholeSpan(query)], strength, length: normalized.length }];
}

/** A key names a setting, not a cause. Lambda's key `Timeout` is an ordinary word in a sentence. */
function matchKeys(page: Page, query: Phrases, normalized: string): readonly Match[] {
  const isNamed = (key: string) => (COMPOUND_KEY.test(key) ? query.find(key) : normalizeCached(key) === normalized);
  return page.keys.filter(isNamed).map((text) => ({
    page,
    quote: { text, isAmbiguous: false },
    spans: [],
    strength: STRENGTH.generic,
    length: normalize(text).length,
  }));
}

/** "Probe failed: …" says little about its own page if the query has another page's "Liveness probe failed: …". */
const isPartOfLongerMatch = (match: Match, matches: readonly Match[]): boolean =>
  matches.some((other) => other.page !== match.page && isInside(match, other));

const weaken = (match: Match): Match => ({ ...match, strength: Math.min(match.strength, STRENGTH.generic) });

const isInside = (inner: Match, outer: Match): boolean =>
  inner.spans.length > 0 &&
  inner.length < outer.length &&
  inner.spans.every(({ start, end }) => outer.spans.some((span) => span.start <= start && end <= span.end));

const overlaps = (a: Match, b: Match): boolean =>
  a.spans.some(({ start, end }) => b.spans.some((span) => span.start < end && start < span.end));
