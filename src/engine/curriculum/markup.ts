import { ESCAPE_PATTERN, MARKUP_CHARACTERS } from '../simulation/scenarios/lessonText.ts';

/** Inline content: plain or marked-up text. `is` is the node's kind, `pieces` its children, `typed` its source text. */
export type InlineNode =
  | string
  | { readonly is: 'strong' | 'em'; readonly pieces: readonly InlineNode[] }
  | { readonly is: 'code'; readonly text: string }
  /** `to` is a URL or a concept id. */
  | { readonly is: 'link'; readonly to: string; readonly pieces: readonly InlineNode[]; readonly typed: string }
  /**
   * A value from the scenario: `{servers}`, `{script.pause.atMs}`; or from another preset, with its id as a prefix:
   * `{naive.seed}`.
   */
  | { readonly is: 'number'; readonly of: string; readonly typed: string };

export type MarkupBlock =
  | { readonly is: 'paragraph'; readonly pieces: readonly InlineNode[] }
  | { readonly is: 'list'; readonly items: readonly (readonly InlineNode[])[] };

/** As in Markdown, an asterisk next to a space is literal. */
const INLINE_PATTERN =
  /\*\*(?=\S)(?<strong>.+?)(?<=\S)\*\*(?!\*)|\*(?=[^\s*])(?<em>.+?)(?<=\S)\*|`(?<code>[^`]+)`|\[(?<words>[^[\]]+)\]\((?<to>[^\s()]+)\)|\{(?<of>[\w.-]+(?: as \w+)?)\}/su;

/** While a text is parsed, a control character stands in for each escaped one. Lessons can't contain those. */
const mask = (text: string): string =>
  text.replace(ESCAPE_PATTERN, (_, character) => String.fromCharCode(MARKUP_CHARACTERS.indexOf(character)));
const unmask = (text: string): string =>
  text.replace(/\p{Cc}/gu, (control) => MARKUP_CHARACTERS[control.charCodeAt(0)] ?? control);

function parseInline(text: string): readonly InlineNode[] {
  const match = INLINE_PATTERN.exec(text);
  if (match === null) return text === '' ? [] : [unmask(text)];
  const { strong, em, code, words, to, of } = match.groups!;
  const [typed] = match;
  const before = unmask(text.slice(0, match.index));
  return [
    ...(before === '' ? [] : [before]),
    toInlineNode({ strong, em, code, words, to, of }, unmask(typed)),
    ...parseInline(text.slice(match.index + typed.length)),
  ];
}

function toInlineNode(
  { strong, em, code, words, to, of }: { readonly [group: string]: string | undefined },
  typed: string,
): InlineNode {
  if (strong !== undefined) return { is: 'strong', pieces: parseInline(strong) };
  if (em !== undefined) return { is: 'em', pieces: parseInline(em) };
  if (code !== undefined) return { is: 'code', text: unmask(code) };
  if (to !== undefined) return { is: 'link', to, pieces: parseInline(words!), typed };
  return { is: 'number', of: of!, typed };
}

const LIST_ITEM_PATTERN = /^ {0,3}[-*] +(?=\S)/;

/**
 * Parses a card's text: paragraphs separated by blank lines, lists of lines starting with `- `, and inline
 * `**strong**`, `*em*`, `` `code` ``, `[text](URL or concept)` and `{scenario values}`. Anything else is literal text,
 * as is a character after a backslash that would begin one of these.
 */
export function parseMarkup(text: string): readonly MarkupBlock[] {
  return mask(text)
    .split(/\n\s*\n/)
    .flatMap((part): readonly MarkupBlock[] => {
      const blocks: MarkupBlock[] = [];
      const lines: string[] = [];
      const flush = () => {
        const words = lines.splice(0).join('\n').trim();
        if (words !== '') blocks.push({ is: 'paragraph', pieces: parseInline(words) });
      };
      for (const line of part.split('\n')) {
        if (!LIST_ITEM_PATTERN.test(line)) {
          lines.push(line);
          continue;
        }
        flush();
        const item = parseInline(line.replace(LIST_ITEM_PATTERN, '').trim());
        const last = blocks.at(-1);
        if (last?.is === 'list') blocks.splice(-1, 1, { is: 'list', items: [...last.items, item] });
        else blocks.push({ is: 'list', items: [item] });
      }
      flush();
      return blocks;
    });
}

/** Strips the markup. `formatValue` resolves scenario values. */
export function markupToPlainText(
  pieces: readonly InlineNode[],
  formatValue: (of: string, typed: string) => string,
): string {
  return pieces
    .map((piece) => {
      if (typeof piece === 'string') return piece;
      if (piece.is === 'code') return piece.text;
      return piece.is === 'number' ? formatValue(piece.of, piece.typed) : markupToPlainText(piece.pieces, formatValue);
    })
    .join('');
}
