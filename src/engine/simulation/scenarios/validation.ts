import { capitalize, formatList } from '#common/utils/text.ts';
import type { Checked, Problem } from './types.ts';

export const PROGRAM_RUN_MESSAGE =
  'this is a program’s run, which only the page “Build” can play: open its #/build link in a browser';

type Refused = { readonly ok: false; readonly problem: Problem };

/** A failed validation: the path of the bad value, and one sentence saying what was found and what was expected. */
export function refuse(where: string, sentence: string, unknown?: Problem['unknown']): Refused {
  return { ok: false, problem: { where, sentence, ...(unknown && { unknown }) } };
}

/** Reports a nested value's problem at the outer path, after a prefix that says where the value is. */
export const refuseWithin = (where: string, prefix: string, { sentence, unknown }: Problem): Refused =>
  refuse(where, prefix + sentence, unknown);

export function accept<T>(value: T): Checked<T> {
  return { ok: true, value };
}

/** Capitalises an error message and ends it with a full stop. */
export function asSentence(text: string): string {
  const capitalised = capitalize(text);
  return /[.!?]$/.test(capitalised) ? capitalised : `${capitalised}.`;
}

const MAX_SHOWN_LENGTH = 40;

/** Formats a value for an error message: short, on one line, without control characters. */
export function describeValue(value: unknown): string {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(shorten(value));
    case 'number':
      return String(value);
    case 'boolean':
      return String(value);
    case 'undefined':
      return 'missing';
    case 'object':
      if (value === null) return 'null';
      return Array.isArray(value) ? `a list of ${value.length}` : 'an object';
    default:
      return `a ${typeof value}`;
  }
}

function shorten(text: string): string {
  const oneLine = text.slice(0, MAX_SHOWN_LENGTH + 1).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '?');
  return text.length > MAX_SHOWN_LENGTH ? `${oneLine.slice(0, MAX_SHOWN_LENGTH)}…` : oneLine;
}

/** `a`, `a or b`, `a, b or c`; a long list ends with how many more there are. */
export function formatAlternatives(words: readonly string[], maxShown = 12): string {
  const shown = words.slice(0, maxShown);
  if (words.length > maxShown) return `${shown.join(', ')} or one of ${words.length - maxShown} more`;
  return formatList(shown, 'or');
}

/** `. Did you mean crash?`, or an empty string if no candidate is close. */
export function didYouMean(word: unknown, candidates: readonly string[]): string {
  return formatSuggestion(findClosestMatch(word, candidates));
}

export const formatSuggestion = (suggestion: string | undefined): string =>
  suggestion === undefined ? '' : `. Did you mean ${suggestion}?`;

const MAX_SUGGESTION_INPUT_LENGTH = 60;

/** The candidate with the smallest edit distance, if that is small relative to the word's length. */
export function findClosestMatch(word: unknown, candidates: readonly string[]): string | undefined {
  if (typeof word !== 'string' || word.length === 0 || word.length > MAX_SUGGESTION_INPUT_LENGTH) return undefined;
  const wanted = word.toLowerCase();
  let best: string | undefined;
  let bestEdits = Math.max(1, Math.floor(word.length / 3)) + 1;
  for (const candidate of candidates) {
    const edits = editDistance(wanted, candidate.toLowerCase());
    if (edits < bestEdits) {
      best = candidate;
      bestEdits = edits;
    }
  }
  return best;
}

/** Damerau-Levenshtein distance (optimal string alignment): insertions, deletions, substitutions and adjacent swaps. */
export function editDistance(a: string, b: string): number {
  let beforeLast: number[] = [];
  let last = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let row = 1; row <= a.length; row++) {
    const current = [row];
    for (let column = 1; column <= b.length; column++) {
      const same = a[row - 1] === b[column - 1];
      let edits = Math.min(last[column]! + 1, current[column - 1]! + 1, last[column - 1]! + (same ? 0 : 1));
      const swapped = row > 1 && column > 1 && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      if (swapped) edits = Math.min(edits, beforeLast[column - 2]! + 1);
      current.push(edits);
    }
    beforeLast = last;
    last = current;
  }
  return last[b.length]!;
}
