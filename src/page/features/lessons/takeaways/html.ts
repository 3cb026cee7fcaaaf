import { escapeHtml } from '#common/utils/text.ts';
import { formatWorkTag, WORK_PAGE_TAG } from '../../work/workPage.ts';
import type { Authored, Block, Inline, Line } from './document.ts';

const STYLE = `
:root { color-scheme: light dark; -webkit-text-size-adjust: 100% }
body { max-width: 50rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
h1, h2, h3 { line-height: 1.25; break-after: avoid }
h1 { font-size: 1.75em }
h2 { margin-top: 2em; padding-bottom: .25em; border-bottom: 1px solid #8888 }
[dir] { white-space: pre-line }
h3 { margin: 1.75em 0 .5em }
ul { padding-left: 1.25em }
li { margin: .5em 0; break-inside: avoid }
code { font: .875em/1.45 ui-monospace, Consolas, monospace; font-variant-ligatures: none }
pre { padding: .75em; border-radius: .375em; background: #8882; overflow: auto; overflow-wrap: normal }
blockquote { margin: 1em 0; padding-left: .75em; border-left: 3px solid #888; white-space: pre-wrap }
@media print {
  :root { color-scheme: light }
  body { max-width: none; margin: 0; padding: 0; font-size: 10pt }
  p:has(+ pre), p:has(+ ul), p:has(+ blockquote) { break-after: avoid }
  pre { border: 1px solid #999; background: none; white-space: pre-wrap; overflow-wrap: anywhere; break-inside: avoid }
}`;

/** An HTML parser drops NUL, and tools take a file that has one for binary. */
const toText = (text: string): string => escapeHtml(text).replaceAll('\0', '␀');

function formatAuthored(tag: string, { authored, lang, isStrong }: Authored): string {
  const text = isStrong ? `<strong>${toText(authored)}</strong>` : toText(authored);
  return `<${tag} dir="auto"${lang === undefined ? '' : ` lang="${toText(lang)}"`}>${text}</${tag}>`;
}

type HtmlOptions = {
  readonly title: string;
  /** Without it, a link becomes its title. */
  readonly siteUrl: string | undefined;
  /** The text of a work file, for *Open my work*. */
  readonly work: string | undefined;
};

/** One page that needs neither scripts nor a network. */
export function toHtml(blocks: readonly Block[], { title, siteUrl, work }: HtmlOptions): string {
  function formatInline(inline: Inline): string {
    if (typeof inline === 'string') return toText(inline);
    if ('authored' in inline) return formatAuthored('span', inline);
    if ('strong' in inline) return `<strong>${toText(inline.strong)}</strong>`;
    if ('code' in inline) return `<code translate="no">${toText(inline.code)}</code>`;
    const text = toText(inline.title);
    return siteUrl === undefined ? text : `<a href="${toText(siteUrl + inline.address)}">${text}</a>`;
  }

  /** An element with only an author's words takes their direction, and so their alignment. */
  function formatElement(tag: string, line: Line): string {
    const [first] = line;
    const isAuthored = line.length === 1 && typeof first === 'object' && 'authored' in first;
    return isAuthored ? formatAuthored(tag, first) : `<${tag}>${line.map(formatInline).join('')}</${tag}>`;
  }

  function formatBlock(block: Block): string {
    switch (block.is) {
      case 'heading':
        return formatElement(`h${block.level}`, [block.text]);
      case 'paragraph':
        return formatElement('p', block.line);
      case 'list':
        return ['<ul>', ...block.items.map((item) => formatElement('li', item)), '</ul>'].join('\n');
      case 'code':
        if (block.language === 'text') return `<blockquote>${toText(block.text)}</blockquote>`;
        return `<pre translate="no"><code>${toText(block.text)}</code></pre>`;
    }
  }

  return [
    '<!doctype html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8">',
    WORK_PAGE_TAG,
    '<meta name="viewport" content="width=device-width">',
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    `<title>${toText(title)}</title>`,
    `<style>${STYLE}\n</style>`,
    ...(work === undefined ? [] : [formatWorkTag(work)]),
    '</head>',
    '<body>',
    ...blocks.map(formatBlock),
    '</body>',
    '</html>',
    '',
  ].join('\n');
}
