const CLOSERS: { readonly [opener: string]: string } = { '(': ')', '[': ']', '{': '}' };
/** Each may lack its end, so that the search stays linear. */
const COMMENTS_AND_STRINGS = /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|`(?:\\.|[^\\`])*`?|(["'])(?:\\.|(?!\1)[^\\\n])*\1?/g;
/** With the punctuation before it, which tells it from a division. */
const REGEX_LITERAL = /([(,=:!&|?] *)\/(?:\\.|\[[^\]\n]*\]?|[^\\/[\n])+\/?/g;
/** Such a line may have the same indentation as the line that opened its block. */
const CONTINUATION = /^\s*(?:[)\]}{]|case\b|default\b)/;

type Opener = { readonly bracket: string; readonly line: number; readonly indent: number };

export type UnclosedBracket = { readonly line: number; readonly sentence: string };

/**
 * A parser only notices a missing bracket far below, so this goes by the indentation. Call it only for code that a parser
 * has refused, because it doesn't parse the code itself.
 */
export function findUnclosedBracket(code: string): UnclosedBracket | undefined {
  const bare = code
    .replace(COMMENTS_AND_STRINGS, (text) => text.replace(/./g, text[0] === '/' ? ' ' : '_'))
    .replace(REGEX_LITERAL, '$1_');
  const count = (brackets: RegExp) => bare.match(brackets)?.length ?? 0;
  const missingCount = count(/[([{]/g) - count(/[)\]}]/g);
  if (missingCount <= 0) return undefined;
  const open = listOpenBrackets(bare);
  const innermost = open.at(-1);
  if (innermost === undefined) return undefined;
  const { bracket, line } = innermost;
  // Without indentation, the first block looks unclosed, whichever kind of bracket is missing.
  if (bare.split(bracket).length <= bare.split(CLOSERS[bracket]!).length) return undefined;
  const closers = open.filter((opener) => opener.line === line).map((opener) => CLOSERS[opener.bracket]);
  const missing = closers.toReversed().slice(0, missingCount).join('');
  return { line, sentence: `this \`${bracket}\` is never closed. Is a \`${missing}\` missing?` };
}

/** The brackets that are open at the first sign of a missing one: a line that isn't indented inside it, or a wrong closer. */
function listOpenBrackets(bare: string): readonly Opener[] {
  const open: Opener[] = [];
  for (const [index, text] of bare.split('\n').entries()) {
    const indent = text.search(/\S/);
    if (indent < 0) continue;
    const outerIndent = open.at(-1)?.indent ?? -1;
    if (CONTINUATION.test(text) ? indent < outerIndent : indent <= outerIndent) return open;
    // A body that follows a header of several lines belongs to the header's first line.
    let headerIndent = indent;
    for (const [bracket] of text.matchAll(/[()[\]{}]/g)) {
      const innermost = open.at(-1);
      if (bracket in CLOSERS) open.push({ bracket, line: index + 1, indent: headerIndent });
      else if (innermost === undefined || CLOSERS[innermost.bracket] !== bracket) return open;
      else headerIndent = Math.min(headerIndent, open.pop()!.indent);
    }
  }
  return open;
}
