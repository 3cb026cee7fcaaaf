/* Splits a query into words. */

const STOP_WORDS: ReadonlySet<string> = new Set(
  `a about an and any are as at be because been being but by can could d did do does for from get gets getting got had has
  have how i if in into is it its just ll m me my of on or our pattern re s seems should since so some t than that the their
  them then there these they this to us use using ve very was we were what when where which while who why will with would you your`.split(
    /\s+/,
  ),
);

/** A longer word is a hash or an encoded payload. Stemming and correcting it would take quadratic time. */
const MAX_WORD_LENGTH = 60;
/** A query with more distinct words was pasted, not typed. */
const MAX_TYPED_WORDS = 30;
/** Shorter unknown words are neither completed nor corrected. */
const MIN_PREFIX_LENGTH = 3;
const MIN_FUZZY_LENGTH = 6;

export const tokenize = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];

export const isContentWord = (word: string): boolean => !STOP_WORDS.has(word) && word.length <= MAX_WORD_LENGTH;

/** The words that carry meaning, each once. */
export const getContentWords = (text: string): readonly string[] => [...new Set(tokenize(text).filter(isContentWord))];

export const isPasted = (words: readonly string[]): boolean => words.length > MAX_TYPED_WORDS;

/** Drops a final plural. A stemmer would go too far: a project is no projection. */
export const toSingular = (letters: string): string =>
  letters.replace(/ies$/, 'y').replace(/(?<=...)e?s$|(?<=...)e$/, '');

/** Drops case, separators and a final plural. */
export const normalize = (phrase: string): string => toSingular(tokenize(phrase).join(''));

const normalizedPhrases = new Map<string, string>();

/** For our own names, keys and error texts, which every search reads. The cache is unbounded, so pass no query. */
export function normalizeCached(phrase: string): string {
  if (!normalizedPhrases.has(phrase)) normalizedPhrases.set(phrase, normalize(phrase));
  return normalizedPhrases.get(phrase)!;
}

/**
 * MiniSearch's options that complete or correct the terms which an index lacks. A known term is taken as typed, so
 * that "poll" doesn't find Polly, and so is a pasted text, which has no typos.
 */
export function getTypoOptions(terms: readonly string[], isKnown: (term: string) => boolean) {
  const unknown = isPasted(terms) ? [] : terms.filter((term) => !isKnown(term));
  return {
    prefix: (term: string) => term.length >= MIN_PREFIX_LENGTH && unknown.includes(term),
    fuzzy: (term: string) => term.length >= MIN_FUZZY_LENGTH && unknown.includes(term) && 1,
  };
}
