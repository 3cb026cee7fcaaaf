import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';
import { type Node, parse, walk } from './syntax.ts';

/** A piece of text in the repository, with its `file:line`. */
export type SourceText = { readonly where: string; readonly text: string; readonly isComment: boolean };

const listFiles = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));

/** Text with a space between words counts as prose. A single word may be a class name or a key. */
const isProse = (text: string) => /[a-z] [a-z0-9]/i.test(text);

/** The text of a string, JSX or template node. Placeholders become "1": "worker 1 has crashed". */
function getNodeText(node: Node): string | undefined {
  if (node.type === 'Literal' && typeof node.value === 'string') return node.value;
  if (node.type === 'JSXText') return String(node.value);
  if (node.type !== 'TemplateLiteral') return undefined;
  return (node.quasis as { value: { cooked: string } }[]).map(({ value }) => value.cooked).join('1');
}

function extractFromCode(file: string): readonly SourceText[] {
  const source = readFileSync(file, 'utf8');
  const { program, comments } = parseSync(file, source);
  const locate = (position: number) => `${file}:${source.slice(0, position).split('\n').length}`;
  const texts: SourceText[] = [];
  for (const { node } of walk(program as unknown as Node)) {
    const text = getNodeText(node);
    if (text !== undefined && isProse(text))
      texts.push({ where: locate(Number(node.start)), text: text.replace(/\s+/g, ' ').trim(), isComment: false });
  }
  for (const comment of comments) {
    const text = comment.value
      .replace(/^\s*\*/gm, ' ')
      .replace(/\s+/g, ' ')
      .trim();
    if (isProse(text)) texts.push({ where: locate(comment.start), text, isComment: true });
  }
  return texts;
}

const LABEL_KEYS: readonly unknown[] = ['label', 'shortLabel', 'title', 'verb'];

/** The values of properties and attributes that name a control. Unlike prose, a label may be a single word. */
export function collectLabels(root: string): readonly (SourceText & { readonly key: string })[] {
  return listFiles(root)
    .filter((file) => /\.tsx?$/.test(file))
    .flatMap((file) => {
      const { program, lineOf } = parse(file, readFileSync(file, 'utf8'));
      return [...walk(program)].flatMap(({ node }) => {
        if (node.type !== 'Property' && node.type !== 'JSXAttribute') return [];
        const key = ((node.key ?? node.name) as Node).name;
        const text = LABEL_KEYS.includes(key) && node.value !== null ? getNodeText(node.value as Node) : undefined;
        return text === undefined
          ? []
          : [{ where: `${file}:${lineOf(node)}`, key: String(key), text, isComment: false }];
      });
    });
}

/** One text per Markdown paragraph, because sentences span lines. Inline code is left out. */
const extractFromMarkdown = (file: string): readonly SourceText[] => {
  let line = 1;
  return readFileSync(file, 'utf8')
    .split(/(?<=\n)\n/)
    .flatMap((paragraph) => {
      const where = `${file}:${line}`;
      line += paragraph.split('\n').length;
      return isProse(paragraph) && !/^(?:import|export) /.test(paragraph)
        ? [
            {
              where,
              text: paragraph
                .replace(/`[^`]*`/g, '…')
                .replace(/\s+/g, ' ')
                .trim(),
              isComment: false,
            },
          ]
        : [];
    });
};

function extractFromFolder(root: string): readonly SourceText[] {
  return listFiles(root).flatMap((file) => {
    if (/\.tsx?$/.test(file)) return extractFromCode(file);
    return /\.md$/.test(file) ? extractFromMarkdown(file) : [];
  });
}

/** Cached, because several tests read the same folders. */
const cache = new Map<string, readonly SourceText[]>();

/** All prose below these folders: strings, JSX text, Markdown and comments. */
export const collectProse = (...roots: readonly string[]): readonly SourceText[] =>
  roots.flatMap((root) => {
    const texts = cache.get(root) ?? extractFromFolder(root);
    cache.set(root, texts);
    return texts;
  });
