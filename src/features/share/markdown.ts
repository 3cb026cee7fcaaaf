const MARKDOWN_SPECIAL_CHARACTERS = /[\\`*_~[\]<>&|]/g;

/** Markdown for a linked image. The title is untrusted, so it is escaped and kept on one line. */
export function markdownPicture(title: string, file: string, url: string): string {
  const text = title.replace(/\s+/g, ' ').replace(MARKDOWN_SPECIAL_CHARACTERS, '\\$&');
  // An unescaped parenthesis would end the URL.
  return `[![${text}](${file})](${url.replaceAll('(', '%28').replaceAll(')', '%29')})`;
}
