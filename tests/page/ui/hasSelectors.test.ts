import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Block, generate, parse, type Selector, type SelectorList, type StyleSheet } from 'css-tree';
import { expect, test } from 'vitest';

const SRC = join(import.meta.dirname, '../../../src');

/** The selectors that apply on a screen, with nesting resolved. */
function listSelectors(block: Block | StyleSheet, parents = ['']): string[] {
  return block.children.toArray().flatMap((node) => {
    if (node.type !== 'Rule' && node.type !== 'Atrule') return [];
    if (!node.block || (node.prelude && generate(node.prelude) === 'print')) return [];
    if (node.type === 'Atrule') return listSelectors(node.block, parents);
    const own = (node.prelude as SelectorList).children.toArray().map((selector) => generate(selector));
    const resolved = parents.flatMap((parent) => own.map((selector) => selector.replaceAll('&', parent)));
    return [...resolved, ...listSelectors(node.block, resolved)];
  });
}

/** Whether a `:has()` comes before a combinator, and the selector's subject names no class, attribute or tag. */
function hasUniversalSubjectAfterHas(selector: string): boolean {
  const parts = (parse(selector, { context: 'selector' }) as Selector).children.toArray();
  const start = parts.findLastIndex(({ type }) => type === 'Combinator') + 1;
  const texts = parts.map((part) => generate(part));
  const isNamed = texts.slice(start).some((text) => /^([.[\w]|:(is|where|global)\()/.test(text));
  return !isNamed && texts.slice(0, start).join('').includes(':has(');
}

// One such rule makes Chromium restyle the whole subtree of any `:has()` anchor, such as the player on each tap.
test('no rule selects arbitrary elements below a :has()', () => {
  const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  const selectors = files.flatMap((file) => listSelectors(parse(readFileSync(join(SRC, file), 'utf8')) as StyleSheet));
  expect(selectors.filter(hasUniversalSubjectAfterHas)).toEqual([]);
});
