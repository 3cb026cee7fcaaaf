/* A take-home as plain data, which `html.ts` and `markdown.ts` write out. No string in it is ever read as markup. */

/** `address` is a fragment. */
export type Link = { readonly title: string; readonly address: string };

/** An author's words, which may be in any language and direction. */
export type Authored = { readonly authored: string; readonly lang: string | undefined; readonly isStrong?: boolean };

export type Inline = string | Authored | { readonly strong: string } | { readonly code: string } | Link;

export type Line = readonly Inline[];

export type Block =
  | { readonly is: 'heading'; readonly level: 1 | 2 | 3; readonly text: string | Authored }
  | { readonly is: 'paragraph'; readonly line: Line }
  | { readonly is: 'list'; readonly items: readonly Line[] }
  /** With the language `text`, it is something that the user wrote in words. */
  | { readonly is: 'code'; readonly text: string; readonly language: string };

export const paragraph = (...line: Line): Block => ({ is: 'paragraph', line });

export const codeBlock = (text: string, language: string): Block => ({ is: 'code', text, language });

export const list = (items: readonly Line[]): readonly Block[] => (items.length === 0 ? [] : [{ is: 'list', items }]);

/** A plan may leave a section without content, and then it has no heading either. */
export const section = (level: 2 | 3, text: string, blocks: readonly Block[]): readonly Block[] =>
  blocks.length === 0 ? [] : [{ is: 'heading', level, text }, ...blocks];

/** For a text in which backticks mark code. */
export const withInlineCode = (text: string): Line =>
  text.split('`').flatMap((part, index): Line => (part === '' ? [] : [index % 2 === 1 ? { code: part } : part]));
