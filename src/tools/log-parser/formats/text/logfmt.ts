import { tryParseJson } from '#common/utils/values.ts';
import type { Fields } from './jsonFields.ts';

const HAS_MESSAGE = /(?:^| )(?:msg|message)=/;
const KEY = / *([\w.@-]{1,100})=/y;

/** The index after the value that begins at `start`. A quote that is never closed runs to the end of the line. */
function findValueEnd(text: string, start: number): number {
  const isQuoted = text[start] === '"';
  for (let at = isQuoted ? start + 1 : start; at < text.length; at++) {
    if (text[at] === (isQuoted ? '"' : ' ')) return isQuoted ? at + 1 : at;
    if (isQuoted && text[at] === '\\') at++;
  }
  return text.length;
}

function unquote(value: string): string {
  if (!value.startsWith('"')) return value;
  const parsed = tryParseJson(value);
  return typeof parsed === 'string' ? parsed : value.slice(1).replace(/"$/, '');
}

/** Parses `level=info msg="Job OK"`. Undefined unless the whole text is such pairs, and one is a message. */
export function parseLogfmt(text: string): Fields | undefined {
  const pairs: [string, string][] = [];
  for (let at = 0; at < text.length;) {
    KEY.lastIndex = at;
    const key = KEY.exec(text)?.[1];
    if (key === undefined || (at === 0 && !HAS_MESSAGE.test(text))) return undefined;
    at = findValueEnd(text, KEY.lastIndex);
    pairs.push([key, unquote(text.slice(KEY.lastIndex, at))]);
  }
  return pairs.length > 0 ? Object.fromEntries(pairs) : undefined;
}
