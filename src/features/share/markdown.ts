/** What Markdown reads as more than text. */
const SPECIAL = /[\\`*_~[\]<>&|]/g;

/** A picture with a link in Markdown. The title may be a stranger's: it stays text, on one line. */
export function markdownPicture(title: string, file: string, address: string): string {
  const text = title.replace(/\s+/g, ' ').replace(SPECIAL, '\\$&');
  // A bare parenthesis would end the address.
  return `[![${text}](${file})](${address.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}
