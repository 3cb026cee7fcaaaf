import { type StreamParser, StringStream } from '@codemirror/language';
import { csharp, java } from '@codemirror/legacy-modes/mode/clike';
import { javascript, json } from '@codemirror/legacy-modes/mode/javascript';
import { properties } from '@codemirror/legacy-modes/mode/properties';
import { shell } from '@codemirror/legacy-modes/mode/shell';
import { pgSQL } from '@codemirror/legacy-modes/mode/sql';
import { yaml } from '@codemirror/legacy-modes/mode/yaml';
import { RECIPES } from '#engine/recipes/index.ts';
import type { Block, Language } from '#engine/recipes/recipe.ts';

/* The recipes' syntax colours. They are computed at build time, so the page loads no highlighter. */

export type TokenKind = 'keyword' | 'name' | 'literal' | 'comment';

/** A range of a block's code. */
export type Token = readonly [from: number, to: number, kind: TokenKind];

const PARSERS: Readonly<Record<Language, StreamParser<unknown>>> = {
  // Its comments, strings and numbers are JavaScript's.
  bicep: javascript,
  csharp,
  java,
  json,
  properties,
  sh: shell,
  sql: pgSQL,
  yaml,
};

/** By CodeMirror's name for a token. */
const KINDS: { readonly [style: string]: TokenKind } = {
  keyword: 'keyword',
  comment: 'comment',
  string: 'literal',
  number: 'literal',
  quote: 'literal',
  type: 'name',
  atom: 'name',
  def: 'name',
  attribute: 'name',
};

const INDENT = 4;

function tokenize({ code, language }: Block): readonly Token[] {
  const parser = PARSERS[language];
  const state = parser.startState!(INDENT);
  const tokens: Token[] = [];
  let offset = 0;
  for (const line of code.split('\n')) {
    for (const stream = new StringStream(line, INDENT, INDENT); !stream.eol(); stream.start = stream.pos) {
      const kind = KINDS[parser.token(stream, state)?.split(' ')[0] ?? ''];
      if (kind !== undefined) tokens.push([offset + stream.start, offset + stream.pos, kind]);
    }
    offset += line.length + 1;
  }
  return tokens;
}

/** For each recipe, the tokens of each of its blocks. */
export const tokensByRecipe: { readonly [id: string]: readonly (readonly Token[])[] } = Object.fromEntries(
  Object.entries(RECIPES).map(([id, { blocks }]) => [id, blocks.map(tokenize)]),
);
