import { File } from 'node:buffer';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { codeBlock, paragraph } from '#page/features/lessons/takeaways/document.ts';
import { toHtml } from '#page/features/lessons/takeaways/html.ts';
import type { Entry } from '#page/features/work/entries.ts';
import { holdsWork } from '#page/features/work/lazyWork.ts';
import { formatWorkFile, readWorkFile } from '#page/features/work/workFile.ts';
import { formatWorkTag } from '#page/features/work/workPage.ts';

const toEntries = (text: string): readonly Entry[] => [
  { kind: 'code', key: 'lockstep.build.worker.code', value: text },
  { kind: 'guess', key: 'lockstep.guess.check-this-week', value: text },
];

function createPage(text: string): string {
  const work = formatWorkFile(toEntries(text));
  if (!work.ok) throw new Error(work.problem.sentence);
  const blocks = [paragraph(text, { code: text }), codeBlock(text, 'ts'), codeBlock(text, 'text')];
  return toHtml(blocks, { title: text, siteUrl: undefined, work: work.value });
}

const toFile = (content: string | Buffer) => new File([Buffer.from(content)], 'take-home.html');
const parse = (html: string) => new DOMParser().parseFromString(html, 'text/html');

const TRICKY = [
  '</script>',
  '<script>',
  '<!--',
  '-->',
  '</title>',
  '</pre>',
  '"',
  "'",
  '&amp;',
  '\r\n',
  '\n',
  '\0',
  '🙂',
  'ë',
];
const TEXT = TRICKY.join('');
const PAGE = createPage(TEXT);

test('any text stays text, and comes back unchanged', async () => {
  const piece = fc.oneof(fc.constantFrom(...TRICKY, '\ud800', formatWorkTag('{}')), fc.string({ unit: 'binary' }));
  const listTags = (page: Document) => [...page.querySelectorAll('*')].map(({ tagName }) => tagName);
  await fc.assert(
    fc.property(fc.array(piece), async (pieces) => {
      const text = pieces.join('');
      const html = createPage(text);
      expect(await readWorkFile(toFile(html))).toEqual({ ok: true, value: toEntries(text) });
      const page = parse(html);
      expect(listTags(page)).toEqual(listTags(parse(createPage('plain'))));
      expect(page.querySelector('pre')!.textContent).toBe(text.replace(/\r\n?/g, '\n').replaceAll('\0', '␀'));
    }),
  );
});

test.each<[string, string | Buffer]>([
  ['a byte order mark', `\ufeff${PAGE}`],
  ['CRLF', PAGE.replaceAll('\n', '\r\n')],
  ['UTF-16', Buffer.from(`\ufeff${PAGE}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(`\ufeff${PAGE}`, 'utf16le').swap16()],
  [
    'a browser’s markup',
    `<!DOCTYPE html>\n<!-- saved from url=(0014)about:internet -->\n${parse(PAGE).documentElement.outerHTML}`,
  ],
  [
    'other quotes and attribute order',
    PAGE.replace(/<meta name="([^"]+)" content="([^"]+)">/g, "<META content='$2'\n name=$1 />"),
  ],
  ['a wrapped line', PAGE.replace(/[\w-]{72}/g, '$&\r\n  ')],
])('a page that was saved again with %s is recognised, and opens', async (_, content) => {
  expect(await holdsWork(toFile(content))).toBe(true);
  expect(await readWorkFile(toFile(content))).toEqual({ ok: true, value: toEntries(TEXT) });
});

test.each<[string, string | Buffer, string]>([
  ['without its progress', PAGE.replace(/<meta name="lockstep-work-data".*/, ''), 'syntax'],
  ['cut off', PAGE.slice(0, PAGE.indexOf('</head>') - 20), 'syntax'],
  ['joined with another', PAGE + createPage('other'), 'syntax'],
  ['in a legacy encoding', Buffer.from(createPage('Zoë'), 'latin1'), 'line 8'],
  ['from elsewhere', '<!doctype html><p>Hello', 'format'],
])('a page %s is refused', async (_, content, where) => {
  expect(await readWorkFile(toFile(content))).toMatchObject({ ok: false, problem: { where } });
});

test('no changed character of the progress goes unnoticed', async () => {
  const { 1: data, index } = /(?<=-data" content=")([^"]+)/.exec(PAGE)!;
  for (let at = index; at < index + data!.length; at++) {
    const changed = PAGE.slice(0, at) + (PAGE[at] === 'a' ? 'b' : 'a') + PAGE.slice(at + 1);
    expect((await readWorkFile(toFile(changed))).ok).toBe(false);
  }
});
