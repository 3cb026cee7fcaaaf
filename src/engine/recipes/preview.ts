import { type FixCode, getFixRecipe } from './fixCode.ts';
import type { Block } from './recipe.ts';
import type { TechStack } from './techStack.ts';

type PreviewLine = {
  /** Its range in the block's code, without the indentation. */
  readonly from: number;
  readonly to: number;
  /** How deeply it is nested among the lines that are shown. */
  readonly depth: number;
};

/** Neighbouring lines of one block. */
export type Passage = { readonly block: Block; readonly lines: readonly PreviewLine[] };

/** The lines that do a fix: those that it quotes, and the excerpts that they belong to. */
export const getPreview = (code: FixCode, stack: TechStack): Passage[] =>
  getFixRecipe(code, stack).main.flatMap((block) => getPassages(block, code.shows));

function getPassages(block: Block, shows: readonly string[]): Passage[] {
  const lines = [...block.code.matchAll(/^( *)(\S.*)$/gm)].map(({ 0: text, 1: spaces = '', index }) => ({
    text,
    indent: spaces.length,
    from: index + spaces.length,
    to: index + text.length,
  }));
  const findLine = (quotation: string, start = 0) =>
    lines.findIndex(({ text }, index) => index >= start && text.includes(quotation));
  const quoted = shows.map((quotation) => findLine(quotation)).filter((index) => index >= 0);
  const indexes = new Set(quoted);
  for (const excerpt of block.excerpts ?? []) {
    const found: number[] = [];
    for (const quotation of excerpt) found.push(findLine(quotation, (found.at(-1) ?? -1) + 1));
    if (found.some((index) => quoted.includes(index))) for (const index of found) indexes.add(index);
  }

  const indents = [...new Set(lines.filter((_, index) => indexes.has(index)).map(({ indent }) => indent))];
  const passages: { block: Block; lines: PreviewLine[] }[] = [];
  for (const [index, { from, to, indent }] of lines.entries()) {
    if (!indexes.has(index)) continue;
    if (!indexes.has(index - 1)) passages.push({ block, lines: [] });
    passages.at(-1)!.lines.push({ from, to, depth: indents.filter((other) => other < indent).length });
  }
  return passages;
}
