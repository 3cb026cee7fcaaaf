import { MAX_DEPTH } from './entry.ts';

/* YAML forbids indenting with tabs. The lines' columns tell which width was meant, at a fraction of a parse's cost. */

const TAB_WIDTHS = [2, 4, 8];

const LINE = /^([ \t]*)((?:-(?: +|$))*)(.*)$/;
const KEY = /^(?:"[^"]*"|'[^']*'|[^\s"'[{].*?):(?:\s+|$)/;
/** Nothing but anchors and tags, so the value follows on the next lines. */
const NO_VALUE = /^([&!]\S*\s*){0,2}$/;
const BLOCK_SCALAR = /^([&!]\S*\s+){0,2}[|>][\d+-]*$/;
const FLOW_COLLECTION = /^([&!]\S*\s+){0,2}[[{]/;

/** A key or a list's dash that later lines may be nested in. */
type Level = { readonly column: number; readonly index: number; readonly isDash: boolean };

type Outline = {
  /** For each line, the line that it is nested in. */
  readonly parents: string;
  /** Each key and dash stands where YAML allows one. */
  readonly isAligned: boolean;
};

export const expandTabs = (line: string, width: number): string =>
  line.replace(/^\s+/, (indent) => indent.replaceAll('\t', ' '.repeat(width)));

const countOpenBrackets = (text: string): number => text.split(/[[{]/).length - text.split(/[\]}]/).length;

function getOutline(lines: readonly string[], width: number): Outline {
  const parents: number[] = [];
  const levels: Level[] = [];
  let isAligned = true;
  let openBrackets = 0;
  /** What the last key or dash has on its own line. */
  let value = '';

  for (const [index, line] of lines.entries()) {
    const [, indent = '', dashes = '', rest = ''] = LINE.exec(expandTabs(line, width)) ?? [];
    const content = rest.replace(/(^|\s)#.*/, '').trimEnd();
    if (dashes + content === '') continue;
    if (indent === '' && content === '---') {
      levels.length = 0;
      value = '';
      continue;
    }
    if (openBrackets > 0) {
      openBrackets += countOpenBrackets(content);
      continue;
    }
    const column = indent.length;
    const key = KEY.exec(content)?.[0];
    const isDash = dashes !== '';
    const isDeeper = column > (levels.at(-1)?.column ?? -1);
    const isPlainText = key === undefined && !isDash;
    if (isDeeper && (isPlainText || BLOCK_SCALAR.test(value))) {
      parents.push(levels.at(-1)?.index ?? -1);
      if (NO_VALUE.test(value) && FLOW_COLLECTION.test(content)) openBrackets = countOpenBrackets(content);
      continue;
    }
    // A list's dashes may stand in the column of its key.
    const beginsValue = NO_VALUE.test(value) && (isDeeper || (isDash && levels.at(-1)?.column === column));
    const hasSibling = levels.some((level) => level.column === column && level.isDash === isDash);
    const hasPlace = beginsValue || (hasSibling && !isPlainText);
    isAligned &&= hasPlace;
    const parent = levels.findLastIndex(
      (level) => level.column < column || (level.column === column && isDash && !level.isDash),
    );
    levels.length = Math.min(parent + 1, MAX_DEPTH);
    parents.push(levels.at(-1)?.index ?? -1);
    if (isDash) levels.push({ column, index, isDash });
    if (key !== undefined) levels.push({ column: column + dashes.length, index, isDash: false });
    value = content.slice(key?.length ?? 0);
    if (FLOW_COLLECTION.test(value)) openBrackets = countOpenBrackets(value);
  }
  return { parents: parents.join(), isAligned };
}

/** A width with which the lines have their only possible nesting. Undefined if they have several. */
export function findTabWidth(lines: readonly string[]): number | undefined {
  const outlines = TAB_WIDTHS.map((width) => ({ width, ...getOutline(lines, width) }));
  const aligned = outlines.filter(({ isAligned }) => isAligned);
  const candidates = aligned.length > 0 ? aligned : outlines;
  return new Set(candidates.map(({ parents }) => parents)).size === 1 ? candidates[0]!.width : undefined;
}
