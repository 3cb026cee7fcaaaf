/*
 * A listing is a program's files as one text: the first file, then each further file below a header line. Recorded
 * calls, mistakes and warnings count lines through the whole listing, so a link or a page needs nothing else to place them.
 */

const HEADER = /^\/\/ ===== Further file: (.+) =====$/;

/** The first file has no `name`. `offset` is the number of the listing's lines above the file. */
type ListedFile = { readonly name?: string; readonly offset: number; readonly lines: string[] };

export const appendFile = (listing: string, name: string, code: string): string =>
  `${listing}\n// ===== Further file: ${name} =====\n${code}`;

export function splitListing(listing: string): readonly ListedFile[] {
  const files: ListedFile[] = [{ offset: 0, lines: [] }];
  for (const [index, text] of listing.split('\n').entries()) {
    const name = HEADER.exec(text)?.[1];
    if (name === undefined) files.at(-1)!.lines.push(text);
    else files.push({ name, offset: index + 1, lines: [] });
  }
  return files;
}

/** `file` is undefined in the first file. A header is line 0 of its file. */
export function locateLine(listing: string, line: number): { readonly file?: string; readonly line: number } {
  const { name, offset = 0 } = splitListing(listing).findLast((file) => file.offset <= line) ?? {};
  return { file: name, line: line - offset };
}

/** "Worker.cs, line 5" */
export function formatFileAndLine(firstName: string, listing: string, listingLine = 0): string {
  const { file = firstName, line } = locateLine(listing, listingLine);
  return line ? `${file}, line ${line}` : file;
}

/** "9", or "9, from 60" for a line in a helper function. */
export const formatLineAndCaller = (line: number, caller: number | undefined): string =>
  caller === undefined ? `${line}` : `${line}, from ${caller}`;

/** Rewrites each "line 60" that lies in a further file as "line 5 of Retry.cs", and the caller in "line 9, from 60". */
export const withFileNames = (text: string, listing = ''): string =>
  text.replace(/(?<=\bline |\d, from )\d+/gi, (digits) => {
    const { file, line } = locateLine(listing, Number(digits));
    return file === undefined ? digits : `${line} of ${file}`;
  });
