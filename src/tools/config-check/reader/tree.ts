import { Composer, type CST, isAlias, isMap, isScalar, Lexer, LineCounter, type ParsedNode, Parser } from 'yaml';
import { FileRefusal, MAX_DEPTH, overLimit, tooDeep, unrenderedTemplate } from './entry.ts';
import { REFERENCE } from './values.ts';

/** CloudFormation's `!Ref X` and `{ "Fn::GetAtt": … }`. `name` has no `Fn::`. */
type Call = { readonly name: string; readonly argument: Tree };

/** A YAML or JSON node. Aliases share their target, so an alias bomb stays small until it is flattened. */
export type Tree = {
  readonly line: number;
  /** Set in a service with includes, whose nodes come from several files. */
  readonly file?: string;
} & (
  | { readonly text: string; readonly isNull?: boolean; readonly call?: Call }
  | { readonly items: readonly Tree[] }
  | { readonly pairs: readonly (readonly [string, Tree])[] }
);

/** The node at a path. A key that appears twice has its last value, and `null` is absent. */
export function get(tree: Tree | undefined, ...path: readonly (string | undefined)[]): Tree | undefined {
  return path.reduce((node, key) => {
    const child = getPairs(node).findLast(([name]) => name === key)?.[1];
    return child !== undefined && 'text' in child && child.isNull ? undefined : child;
  }, tree);
}

export const getPairs = (tree: Tree | undefined) => (tree !== undefined && 'pairs' in tree ? tree.pairs : []);
export const getItems = (tree: Tree | undefined) => (tree !== undefined && 'items' in tree ? tree.items : []);
export const getText = (tree: Tree | undefined) => (tree !== undefined && 'text' in tree ? tree.text : undefined);
export const getCall = (tree: Tree | undefined) => (tree !== undefined && 'text' in tree ? tree.call : undefined);

export const getChildren = (tree: Tree): readonly Tree[] =>
  [getPairs(tree).map(([, value]) => value), getItems(tree), getCall(tree)?.argument ?? []].flat();

/** Every node in the document's order, and each only once however many aliases it has. */
export function* walk(root: Tree, enter = getChildren): Generator<Tree> {
  const seen = new Set<Tree>();
  const open = [root];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    if (seen.has(node)) continue;
    seen.add(node);
    yield node;
    for (const child of enter(node).toReversed()) open.push(child);
  }
}

/** Counts the work that a file causes, and refuses it if that gets out of hand. */
export type Spend = (line: number, count?: number) => void;

const MAX_NODES = 100_000;
/** Scalars and punctuation. The parser needs about 1 kB for each, and 1 MB of short lines has about 250,000. */
const MAX_LEXEMES = 300_000;

export function createBudget(): Spend {
  let spent = 0;
  return (line, count = 1) => {
    spent += count;
    if (spent > MAX_NODES) throw overLimit(line, MAX_NODES, 'values, counting each use of an alias');
  };
}

const syntaxError = (line: number): FileRefusal =>
  new FileRefusal('syntax', line, 'is not valid YAML or JSON: check its indentation, quotes and brackets.');

/** The directives of ytt and Velocity, which YAML takes for comments. */
const COMMENT_DIRECTIVE = /^#@ ?(load\(|(if|for|def)[ /]|data\.values\.)|^#(if|foreach|set) ?\( ?!?\$/;
/** YAML takes an indented directive for the next line of the text above it. */
const FOLDED_DIRECTIVE = /<%(?!=)|<#|\{%|%\{~? ?(if|for) /;

export type Trees = {
  readonly trees: readonly Tree[];
  /** Somewhere, `{{ x }}` or a directive stands outside a string. */
  readonly hasTemplateSyntax: boolean;
};

/** Reads the documents of YAML, and JSON without comments. Throws a `FileRefusal`. */
export function readTrees(source: string): Trees {
  const lineCounter = new LineCounter();
  const getLine = (offset: number) => lineCounter.linePos(offset).line;
  const parser = new Parser(lineCounter.addNewLine);
  const tokens: CST.Token[] = [];
  lineCounter.addNewLine(0);
  let lexemes = 0;
  for (const lexeme of new Lexer().lex(source)) {
    if (COMMENT_DIRECTIVE.test(lexeme)) throw unrenderedTemplate(getLine(parser.offset));
    tokens.push(...parser.next(lexeme));
    // White space and the lexer's own markers sort first.
    if (lexeme >= '!') lexemes++;
    if (parser.stack.length > MAX_DEPTH) throw tooDeep(getLine(parser.offset));
    if (lexemes > MAX_LEXEMES) throw overLimit(getLine(parser.offset), MAX_LEXEMES, 'tokens of YAML or JSON');
    const last = tokens.at(-1);
    if (last?.type === 'error') throw syntaxError(getLine(last.offset));
  }
  tokens.push(...parser.end());

  const spend = createBudget();
  const anchors = new Map<string, Tree>();
  let hasTemplateSyntax = false;

  function visit(node: ParsedNode | null, parentLine: number): Tree {
    if (node === null) return { line: parentLine, text: '', isNull: true };
    const line = getLine(node.range[0]);
    if (isAlias(node)) {
      const target = anchors.get(node.source);
      if (target === undefined) throw syntaxError(line);
      return target;
    }
    const plain = convert(node, line);
    const tree = node.tag?.startsWith('!') ? toCall(node.tag.slice(1), plain, line) : plain;
    if (node.anchor !== undefined) anchors.set(node.anchor, tree);
    return tree;
  }

  function convert(node: Exclude<ParsedNode, { source: string; resolve: unknown }>, line: number): Tree {
    if (isScalar(node)) {
      const text = String(node.value ?? '');
      if (node.type === 'PLAIN' && FOLDED_DIRECTIVE.test(text)) hasTemplateSyntax = true;
      return node.type === 'PLAIN' && /^(null|~|)$/.test(text) ? { line, text: '', isNull: true } : { line, text };
    }
    if (!isMap(node)) return { line, items: node.items.map((item) => visit(item as ParsedNode, line)) };
    const own: (readonly [string, Tree])[] = [];
    const merged: Tree[] = [];
    for (const { key, value } of node.items) {
      const name = visit(key, line);
      // `{{ x }}` is a map whose key is a map.
      if (!('text' in name) || name.text === REFERENCE) {
        hasTemplateSyntax = true;
        return { line, text: REFERENCE };
      }
      const tree = visit(value, name.line);
      if (/^(Ref$|Fn::)/.test(name.text) && node.items.length === 1)
        return toCall(name.text.replace('Fn::', ''), tree, line);
      if (name.text !== '<<') own.push([name.text, tree]);
      else for (const source of 'items' in tree ? tree.items : [tree]) merged.push(source);
    }
    const names = new Set(own.map(([name]) => name));
    for (const tree of merged) {
      // Serverless Framework merges a file that it loads later.
      if (!('pairs' in tree)) return { line, text: REFERENCE };
      spend(line, tree.pairs.length);
      for (const pair of tree.pairs) if (!names.has(pair[0])) own.push(pair);
      for (const [name] of tree.pairs) names.add(name);
    }
    return { line, pairs: own };
  }

  const trees = [...createComposer(getLine).compose(tokens)].map(({ errors: [error], contents }) => {
    if (error !== undefined) throw syntaxError(getLine(error.pos[0]));
    anchors.clear();
    return visit(contents, 1);
  });
  return { trees, hasTemplateSyntax };
}

/** The library collects every error, each with a stack trace, and a damaged file can have a million. This stops at the first. */
function createComposer(getLine: (offset: number) => number): Composer {
  let refusal: FileRefusal | undefined;
  function onError(source: number | number[] | { offset: number }, _code: string, _text: string, isWarning?: boolean) {
    if (isWarning) return;
    const offset = typeof source === 'number' ? source : Array.isArray(source) ? source[0]! : source.offset;
    // Each enclosing collection catches the error, and reports it again as its own.
    refusal ??= syntaxError(getLine(offset));
    throw refusal;
  }
  const composer = new Composer({ schema: 'failsafe', uniqueKeys: false });
  Object.assign(composer, { onError });
  return composer;
}

const toCall = (name: string, argument: Tree, line: number): Tree => ({
  line,
  text: REFERENCE,
  call: { name, argument },
});
