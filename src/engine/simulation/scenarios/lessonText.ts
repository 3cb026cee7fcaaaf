/* The texts of a lesson's cards are markup. From format 2 on, a backslash makes the next markup character literal. */

export const MARKUP_CHARACTERS = '\\*`{[';
export const ESCAPE_PATTERN = /\\([\\*`{[])/g;

export const escapeMarkup = (text: string): string => text.replace(/[\\*`{[]/g, '\\$&');

/** The text that the editor shows. */
export const unescapeMarkup = (markup: string): string => markup.replace(ESCAPE_PATTERN, '$1');

/** Takes over an edit of the unescaped text. What was typed is literal, and the rest keeps its markup. */
export function applyTextEdit(markup: string, edited: string): string {
  // One token for each UTF-16 unit of the unescaped text.
  const tokens = markup.match(/\\[\\*`{[]|./gs) ?? [];
  const shared = Math.min(tokens.length, edited.length);
  let start = 0;
  while (start < shared && tokens[start]!.at(-1) === edited[start]) start++;
  let end = 0;
  while (start + end < shared && tokens.at(-1 - end)!.at(-1) === edited.at(-1 - end)) end++;
  const typed = escapeMarkup(edited.slice(start, edited.length - end));
  return [...tokens.slice(0, start), typed, ...tokens.slice(tokens.length - end)].join('');
}
