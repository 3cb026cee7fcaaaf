/** Nothing in `text` can end the block, because its fence is longer than any run of backticks (CommonMark, 4.5). */
export function toFencedBlock(text: string, language: string): string {
  const longestRun = Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(Math.max(3, longestRun + 1));
  return `${fence}${language}\n${text}\n${fence}`;
}

/** Makes one line of text literal, where it doesn't begin a block. */
export const escapeMarkdown = (text: string): string => text.replace(/\s+/g, ' ').replace(/[\\`*_[\]<>&~|#!]/g, '\\$&');
