import { formatList } from '#common/utils/text.ts';
import { refuseFile } from '../decode.ts';
import type { ParsedFile } from '../parseFile.ts';
import { takeWithinLimit } from '../parseFile.ts';
import { get, getItems, getPairs, getText, type Tree } from '../tree.ts';
import type { Refusal } from '../types.ts';
import { MAX_TRIGGERS } from './templateQueues.ts';

/*
 * Serverless Framework's `${file(path):address}` (its guide, “Variables”). Only the given files can be included, and
 * nothing is read from the disk.
 */

const INCLUDE = /^\$\{file\(\s*['"]?([^()'"]{1,300}?)['"]?\s*\)(?::([\w.-]{1,200}))?\s*(?:,[^{}]{0,200})?\}$/;
const MAX_INCLUDE_DEPTH = 10;
const MAX_NAMED_FILES = 5;

type Include = { readonly path: string; readonly address: readonly string[] };

const isService = (tree: Tree): boolean => get(tree, 'provider') !== undefined;

function parseInclude(node: Tree): Include | undefined {
  const [, path, address] = INCLUDE.exec(getText(node) ?? '') ?? [];
  return path === undefined ? undefined : { path, address: address?.split('.') ?? [] };
}

const splitFromEnd = (path: string): readonly string[] => path.split(/[\\/]/).reverse();

function countSharedSegments(path: string, other: string): number {
  const [segments, others] = [splitFromEnd(path), splitFromEnd(other)];
  const index = segments.findIndex((segment, at) => segment !== others[at]);
  return index < 0 ? segments.length : index;
}

/** `billing/functions.yml` is not `mail/functions.yml`, but a file that is given without its folders may be either. */
function hasOtherFolder(path: string, name: string): boolean {
  const shared = countSharedSegments(path, name);
  const isFolder = (segment: string | undefined) => segment !== undefined && !/^\.*$/.test(segment);
  return isFolder(splitFromEnd(path)[shared]) && isFolder(splitFromEnd(name)[shared]);
}

/** The given file that an include's path fits best. Undefined if several fit equally well. */
function findIncludedFile({ path }: Include, files: readonly ParsedFile[]): ParsedFile | undefined {
  const fitting = files.filter(({ name }) => countSharedSegments(path, name) > 0 && !hasOtherFolder(path, name));
  const most = Math.max(...fitting.map(({ name }) => countSharedSegments(path, name)));
  const best = fitting.filter(({ name }) => countSharedSegments(path, name) === most);
  return best.length === 1 ? best[0] : undefined;
}

/** Replaces each include in a service with what it names, if that is given. */
export function inlineIncludes(files: readonly ParsedFile[]): ParsedFile[] {
  /** Aliases share their nodes, so each is visited once. A node that includes itself stays as it is. */
  const inlined = new Map<Tree, Tree>();

  function include(node: Tree, depth: number, takesOnlyValues: boolean): Tree | undefined {
    const reference = depth < MAX_INCLUDE_DEPTH ? parseInclude(node) : undefined;
    if (reference === undefined) return undefined;
    const file = findIncludedFile(reference, files);
    const target = file && get(file.trees[0], ...reference.address);
    if (target === undefined || (takesOnlyValues && !('text' in target))) return undefined;
    return inline(target, file!.name, depth + 1, takesOnlyValues);
  }

  function inline(node: Tree, file: string, depth: number, takesOnlyValues: boolean): Tree {
    if (inlined.has(node)) return inlined.get(node)!;
    inlined.set(node, { ...node, file });
    // Resources are found in whichever given file has them.
    const visit = (child: Tree, key?: string) => inline(child, file, depth, takesOnlyValues || key === 'resources');
    let result: Tree;
    if ('items' in node) result = { ...node, file, items: node.items.map((item) => visit(item)) };
    else if ('pairs' in node)
      result = { ...node, file, pairs: node.pairs.map(([key, value]) => [key, visit(value, key)] as const) };
    else result = include(node, depth, takesOnlyValues) ?? { ...node, file };
    inlined.set(node, result);
    return result;
  }

  const inlineService = ({ name }: ParsedFile, tree: Tree) => (isService(tree) ? inline(tree, name, 0, false) : tree);
  return files.map((file) =>
    file.text.includes('${file') ? { ...file, trees: file.trees.map((tree) => inlineService(file, tree)) } : file,
  );
}

/** A service's `functions` is a map, or a list of maps that are merged. */
const listFunctionMaps = (root: Tree): readonly Tree[] =>
  [get(root, 'functions') ?? [], getItems(get(root, 'functions')).slice(0, MAX_TRIGGERS)].flat();

export const listFunctions = (root: Tree): readonly (readonly [string, Tree])[] =>
  listFunctionMaps(root)
    .flatMap((map) => getPairs(map).slice(0, MAX_TRIGGERS))
    .slice(0, MAX_TRIGGERS);

/** The readers stop at `MAX_TRIGGERS`, which must not pass for a complete check. */
export function checkServiceSize(file: ParsedFile, root: Tree): void {
  const maps = [get(root, 'functions'), ...getItems(get(root, 'functions')).slice(0, MAX_TRIGGERS + 1)];
  const functions = maps.flatMap((map) => getPairs(map).slice(0, MAX_TRIGGERS + 1));
  for (const [, definition] of takeWithinLimit(file, functions, MAX_TRIGGERS, 'functions'))
    takeWithinLimit(file, getItems(get(definition, 'events')), MAX_TRIGGERS, 'events of a function');
}

const formatInclude = ({ path, address }: Include): string =>
  address.length === 0 ? path : `${address.join('.')} in ${path}`;

/** Another file may have the same key with other values, so only the user can say that it is the included one. */
function describeRenamedFile({ path, address }: Include, files: readonly ParsedFile[]): string {
  const file = files.find(({ trees: [tree] }) => address.length > 0 && get(tree, ...address) && !isService(tree!));
  return file === undefined
    ? ''
    : ` ${file.name} has ${address.join('.')}, but its path differs. If it’s the same file, give it as ${path}.`;
}

/** Asks for the files that have a service's functions or events. Any of them may hold an SQS trigger. */
export function refuseMissingIncludes(file: string, root: Tree, files: readonly ParsedFile[]): Refusal | undefined {
  const parts = listFunctions(root).flatMap(([, definition]) => {
    const events = get(definition, 'events');
    return [definition, events ?? [], getItems(events).slice(0, MAX_TRIGGERS)].flat();
  });
  const missing = [...listFunctionMaps(root), ...parts].filter((node) => getText(node)?.startsWith('$'));
  const [first] = missing;
  if (first === undefined) return undefined;
  const includes = missing.flatMap((node) => parseInclude(node) ?? []);
  const names = [...new Set(includes.map(formatInclude))];
  const shown = names.length > MAX_NAMED_FILES ? [...names.slice(0, MAX_NAMED_FILES), 'more'] : names;
  const predicate =
    includes[0] === undefined
      ? 'has functions or events that are set elsewhere, so their SQS triggers weren’t checked: give the output of serverless print.'
      : `includes functions or events from another file, so their SQS triggers weren’t checked: expected ${formatList(shown)}. Add what’s missing, or give the output of serverless print.${describeRenamedFile(includes[0], files)}`;
  return refuseFile(first.file ?? file, 'nothing', predicate, first.line);
}
