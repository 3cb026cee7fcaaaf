import { formatCount } from '#common/format/format.ts';
import { LogParseError } from './logParseError.ts';

/*
 * Memory grows with the number of rows, so a limit on bytes isn't enough. Running out of it can't be caught: it ends the
 * tab or the process.
 */

const MAX_ROWS = 3_000_000;
/** A JSON document is parsed whole, before its entries can be counted. Each span of a trace has many objects. */
const MAX_JSON_OBJECTS = 10_000_000;

/** An array of objects, or an object that goes on after its first line. Its lines are no rows. */
const MULTILINE_JSON = /^\s*(?:(?:\[\s*){1,2}\{|\{(?:.{0,200}[[{,])?[ \t]*[\r\n])/;

const createSizeError = (limit: number, unit: string) =>
  new LogParseError(
    'file',
    `This log has too many ${unit}: expected at most ${formatCount(limit)}. Export a shorter period, or split the log.`,
  );

/** `pattern` needs the flag `g`. */
function hasMoreMatches(text: string, pattern: RegExp, limit: number): boolean {
  let count = 0;
  while (count <= limit && pattern.test(text)) count++;
  return count > limit;
}

/** Refuses a text that is too large to parse. Empty lines don't count. */
export function checkSize(text: string): void {
  if (!MULTILINE_JSON.test(text) && hasMoreMatches(text, /[^\r\n]+/g, MAX_ROWS))
    throw createSizeError(MAX_ROWS, 'lines');
  if (/^\s*[[{]/.test(text) && hasMoreMatches(text, /[[{]/g, MAX_JSON_OBJECTS))
    throw createSizeError(MAX_JSON_OBJECTS, 'JSON objects and arrays');
}

export function checkEntryCount(count: number): void {
  if (count > MAX_ROWS) throw createSizeError(MAX_ROWS, 'entries');
}
