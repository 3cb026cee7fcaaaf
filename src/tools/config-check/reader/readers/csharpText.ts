/* Just enough of C#'s lexical structure to find an object initializer. */

/** The end of the comment, string or character that begins at `start`, or `start` if none does. */
function skipLiteral(text: string, start: number): number {
  const endAt = (closer: string, from: number) => {
    const index = text.indexOf(closer, from);
    return index < 0 ? text.length : index + closer.length;
  };
  if (text.startsWith('//', start) || text[start] === '#') return endAt('\n', start);
  if (text.startsWith('/*', start)) return endAt('*/', start + 2);
  if (text.startsWith('"""', start)) return endAt('"""', start + 3);
  const quote = text[start];
  if (quote !== '"' && quote !== "'") return start;
  const isVerbatim = /@\$?$/.test(text.slice(Math.max(0, start - 2), start));
  for (let index = start + 1; index < text.length; index++) {
    const character = text[index];
    if (isVerbatim ? character === quote && text[index + 1] === quote : character === '\\') index++;
    else if (character === quote || (character === '\n' && !isVerbatim)) return index + 1;
  }
  return text.length;
}

/** The code at the same offsets, with blanks for comments and directives, and quotes for everything in a string. */
export function maskCSharp(text: string): string {
  const parts: string[] = [];
  const starts = /["'/#]/g;
  let done = 0;
  for (let match = starts.exec(text); match !== null; match = starts.exec(text)) {
    const end = skipLiteral(text, match.index);
    if (end === match.index) continue;
    const filler = '/#'.includes(match[0]) ? ' ' : '"';
    parts.push(text.slice(done, match.index), text.slice(match.index, end).replace(/[^\n]/g, filler));
    done = end;
    starts.lastIndex = end;
  }
  return parts.join('') + text.slice(done);
}

export type Range = readonly [start: number, end: number];

/** The comma-separated items in the brackets that open at `open`, and the offset after them. Undefined if they never close. */
export function splitBrackets(masked: string, open: number): { items: Range[]; end: number } | undefined {
  const items: Range[] = [];
  let [depth, start] = [0, open + 1];
  for (let index = open; index < masked.length; index++) {
    const character = masked[index]!;
    if ('({['.includes(character)) depth++;
    else if (')}]'.includes(character)) depth--;
    if (depth > 1 || (depth === 1 && character !== ',')) continue;
    if (masked.slice(start, index).trim() !== '') items.push([start, index]);
    if (depth === 0) return { items, end: index + 1 };
    start = index + 1;
  }
  return undefined;
}

const TIME_SPAN_LITERAL = /^(?:System\.)?TimeSpan\.From(Milliseconds|Seconds|Minutes|Hours)\(\s*(\d+(?:\.\d+)?)\s*\)/;
const UNIT_MS: { readonly [unit: string]: number } = { Milliseconds: 1, Seconds: 1e3, Minutes: 6e4, Hours: 3.6e6 };

/** Reads a `TimeSpan.FromSeconds(20)` at the start of the code. `rest` is the code after it. */
export function readTimeSpanLiteral(code: string): { readonly ms: number; readonly rest: string } | undefined {
  const [text, unit, amount] = TIME_SPAN_LITERAL.exec(code) ?? [];
  return text === undefined ? undefined : { ms: Number(amount) * UNIT_MS[unit!]!, rest: code.slice(text.length) };
}
