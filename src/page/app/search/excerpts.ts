import { failurePages, type Page } from '../failurePages.prepared.ts';
import { Phrases } from './phrases.ts';
import { isContentWord, tokenize } from './query.ts';

/* Finds the parts of a pasted line that somebody might have searched for alone. */

/** Ends a message, a field's value or a sentence. Dots and colons inside a name or a time don't. */
const CLAUSE_END = /[.:!?]\s|\s-+>?\s|[,;"=|()[\]{}\n]/;
/** Not a path, a logger's name or an id. */
const PLAIN_WORD = /^[\p{L}_’']+$/u;
/** The parts of a name in camel case count as words. */
const MIN_CLAUSE_WORDS = 3;
/** Bounds the work for a pasted log. Error texts are still found to its end. */
const MAX_CLAUSES = 30;
const NGRAM_WORDS = 4;
const MIN_NGRAM_CONTENT_WORDS = 2;

function countWords(clause: string): number {
  const words = clause.split(/\s+/).filter((word) => PLAIN_WORD.test(word));
  return new Phrases(words.join(' ')).partCount;
}

/** Empty if the text is one clause. */
export function splitClauses(text: string): readonly string[] {
  const clauses = [...new Set(text.split(CLAUSE_END).map((clause) => clause.trim()))];
  if (clauses.length === 1) return [];
  return clauses.filter((clause) => countWords(clause) >= MIN_CLAUSE_WORDS).slice(0, MAX_CLAUSES);
}

function toNgrams(text: string): readonly string[] {
  const words = tokenize(text);
  return words
    .map((_, start) => words.slice(start, start + NGRAM_WORDS))
    .filter((ngram) => ngram.length === NGRAM_WORDS && ngram.filter(isContentWord).length >= MIN_NGRAM_CONTENT_WORDS)
    .map((ngram) => ngram.join(' '));
}

const ERROR_NGRAMS = failurePages.map((page) => ({
  page,
  ngrams: page.errorTexts.flatMap(({ text }) => text.split('…')).flatMap(toNgrams),
}));

/** The pages with an error text of which the text quotes a few words in a row. */
export function findQuotedPages(text: string): readonly Page[] {
  const quoted = new Set(toNgrams(text));
  return ERROR_NGRAMS.filter(({ ngrams }) => ngrams.some((ngram) => quoted.has(ngram))).map(({ page }) => page);
}
