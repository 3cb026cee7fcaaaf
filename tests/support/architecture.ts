import { posix } from 'node:path';
import { findGlobals, findImports, type GlobalUse, type Node, parse, type Tree, walk } from './syntax.ts';

/** The folders of `src`, from the bottom up. A file imports only from its own layer and from earlier ones. */
export const LAYERS = ['common', 'engine', 'worlds', 'runs', 'tools', 'page', 'cli'];

/** The rules for one folder or file of `src`. */
export type Folder = {
  /** Inside its layer, a file imports only from its own folder and from lower levels. */
  readonly level: number;
  /** The npm packages that it may import, including type imports. */
  readonly packages: readonly string[];
  /** The Node modules that it may import. */
  readonly node?: readonly string[];
  /** It decides a run, or derives something from one, and so must give the same result everywhere. */
  readonly deterministic: boolean;
  /** It may read the wall clock, set timers and check whether the page is hidden. */
  readonly clock?: true;
  /** It may use `import.meta.glob`, `?worker` and `?raw`, which Node doesn't have. */
  readonly viteImports: boolean;
  /** Its subfolders may not import each other, unless the imported one has rules of its own. */
  readonly isolatedFolders?: true;
};

/** Folders by their paths below `src`; `*` stands for one folder. The longest matching path wins. */
export type Folders = { readonly [path: string]: Folder };

const CLOCK = [
  'Date',
  'performance',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'queueMicrotask',
  'requestAnimationFrame',
  'cancelAnimationFrame',
  'requestIdleCallback',
  // For `document.hidden`: a hidden tab stops.
  'document',
];
const BROWSER_APIS = ['window', 'navigator', 'localStorage', 'sessionStorage', 'fetch', 'Worker', 'SharedWorker'];
const PLATFORM_DEPENDENT = ['crypto', 'Intl', 'require'];

/** The parts of Math that give the same bits in every engine. */
const EXACT_MATH = [
  'abs',
  'ceil',
  'clz32',
  'floor',
  'fround',
  'imul',
  'max',
  'min',
  'round',
  'sign',
  'sqrt',
  'trunc',
].concat(['E', 'LN10', 'LN2', 'LOG10E', 'LOG2E', 'PI', 'SQRT1_2', 'SQRT2']);

const isProjectImport = (name: string): boolean => /^[.#]/.test(name);

/** A relative import or a subpath import, as a path from the project's root. */
export const resolveImport = (file: string, name: string): string =>
  posix.join(name.startsWith('#') ? 'src' : posix.dirname(file), name.replace(/^#|\?.*$/g, ''));

const getLayer = (file: string): string => file.split('/')[1]!;

/** `d3-scale/src/x.js` → `d3-scale`; `@scope/name/sub` → `@scope/name`. */
const getPackageName = (name: string): string => name.split('/', name.startsWith('@') ? 2 : 1).join('/');

/** The key of a file's folder. */
function findFolder(file: string, folders: Folders): string | undefined {
  const segments = file.split('/').slice(1);
  const fits = (folderPath: string): boolean =>
    folderPath.split('/').every((step, k) => step === segments[k] || (step === '*' && k < segments.length - 1));
  return Object.keys(folders)
    .filter(fits)
    .reduce<string | undefined>(
      (best, candidate) => (candidate.length > (best?.length ?? 0) ? candidate : best),
      undefined,
    );
}

function checkImport(file: string, name: string, folders: Folders): string | undefined {
  const folderPath = findFolder(file, folders);
  if (folderPath === undefined) return 'is in a folder without rules';
  const folder = folders[folderPath]!;
  if (!folder.viteImports && name.includes('?')) return `imports ${name}, which only Vite understands`;
  if (name.startsWith('node:')) {
    return folder.node?.includes(name) ? undefined : `imports ${name}, which ${folderPath} may not`;
  }
  if (!isProjectImport(name))
    return folder.packages.includes(getPackageName(name))
      ? undefined
      : `imports the package ${getPackageName(name)}, which ${folderPath} may not`;
  const target = resolveImport(file, name);
  if (!target.startsWith('src/')) return `imports ${name}, which is outside src`;
  if (posix.extname(target) === '') return `imports ${name} without its extension`;
  const other = findFolder(target, folders);
  if (other === undefined) return `imports ${name} from a folder without rules`;
  const [layer, otherLayer] = [getLayer(file), getLayer(target)];
  if (LAYERS.indexOf(otherLayer) > LAYERS.indexOf(layer)) return `imports upwards, from ${layer} to ${otherLayer}`;
  if (layer !== otherLayer) return name.startsWith('#') ? undefined : `imports ${name} without #${otherLayer}`;
  if (name.startsWith('#')) return `imports ${name} from its own layer, which takes a relative path`;
  const [from, to] = [getIsolatedFolder(file, folders), getIsolatedFolder(target, folders)];
  if (from !== undefined && to !== undefined && from !== to) return `imports ${to} from its sibling ${from}`;
  if (other === folderPath) return undefined;
  const { level } = folders[other]!;
  if (level === folder.level) return `imports sideways, from ${folderPath} to ${other}`;
  return level > folder.level ? `imports upwards, from ${folderPath} to ${other}` : undefined;
}

/** The subfolder of a folder with `isolatedFolders` that contains a file. */
function getIsolatedFolder(file: string, folders: Folders): string | undefined {
  const [, folder = '', part, ...rest] = file.split('/');
  return folders[folder]?.isolatedFolders && !folders[`${folder}/${part}`] && rest.length > 0 ? part : undefined;
}

const getName = (node: unknown): unknown => (node as Node | undefined)?.name;

function checkGlobal({ name, parent }: GlobalUse, folder: Folder): string | undefined {
  const isObject = parent?.type === 'MemberExpression' && (parent.object as Node).type === 'Identifier';
  const member = isObject && getName(parent.object) === name ? parent : undefined;
  const plainMember = member?.computed === false ? getName(member.property) : undefined;
  if (name === 'Math') {
    if (typeof plainMember === 'string' && EXACT_MATH.includes(plainMember)) return undefined;
    return `uses Math.${typeof plainMember === 'string' ? plainMember : '[…]'}, which differs between engines or between runs`;
  }
  const forbidden = [...(folder.clock ? [] : CLOCK), ...BROWSER_APIS, ...PLATFORM_DEPENDENT];
  if (name === 'globalThis' || name === 'self') {
    // The global object would give access to everything that is forbidden.
    if (member === undefined) return `passes ${name} as a value`;
    return typeof plainMember !== 'string' || [...forbidden, 'Math'].includes(plainMember)
      ? `uses ${name}.${String(plainMember ?? '[…]')}`
      : undefined;
  }
  return forbidden.includes(name) ? `uses ${name}` : undefined;
}

function* checkDeterminism(tree: Tree, folder: Folder): Generator<{ node: Node; why: string }> {
  for (const use of findGlobals(tree.program)) {
    const reason = checkGlobal(use, folder);
    if (reason !== undefined) yield { node: use.node, why: reason };
  }
  for (const { node } of walk(tree.program)) {
    if (node.operator === '**' || node.operator === '**=')
      yield { node, why: 'uses **, which differs between engines' };
    const member =
      node.type === 'MemberExpression' ? (getName(node.property) ?? (node.property as Node).value) : undefined;
    if (typeof member === 'string' && /^(localeCompare|toLocale\w*)$/.test(member))
      yield { node, why: `uses ${member}, which depends on the locale` };
  }
}

/** `import.meta.…` */
const isImportMeta = (node: unknown): boolean => (node as Node | undefined)?.type === 'MetaProperty';

function* checkViteImports(tree: Tree): Generator<{ node: Node; why: string }> {
  for (const { node } of walk(tree.program)) {
    const member = node.type === 'MemberExpression' && isImportMeta(node.object) ? getName(node.property) : undefined;
    if (member !== undefined && member !== 'url')
      yield { node, why: `uses import.meta.${String(member)}, which only Vite understands` };
  }
}

/** Several checks read the imports of every file, and parsing is their main cost. */
const importsBySource = new Map<string, ReturnType<typeof findImports>>();

function getImports(file: string, source: string, tree?: Tree): ReturnType<typeof findImports> {
  const imports = importsBySource.get(source) ?? findImports(tree ?? parse(file, source));
  importsBySource.set(source, imports);
  return imports;
}

/** The violations in one file, each as `path:line message`. */
export function checkFile(file: string, source: string, folders: Folders): readonly string[] {
  const tree = parse(file, source);
  const violations: string[] = [];
  const folder = folders[findFolder(file, folders) ?? ''];
  for (const { name, line } of getImports(file, source, tree)) {
    const reason = name === undefined ? 'imports a computed path' : checkImport(file, name, folders);
    if (reason !== undefined) violations.push(`${file}:${line} ${reason}`);
  }
  if (folder === undefined) return [`${file}:1 is in a folder without rules`];
  const findings = [
    ...(folder.deterministic ? checkDeterminism(tree, folder) : []),
    ...(folder.viteImports ? [] : checkViteImports(tree)),
  ];
  for (const { node, why: reason } of findings) violations.push(`${file}:${tree.lineOf(node)} ${reason}`);
  return violations;
}

/** The files that `entry` imports, directly or through others. Type imports count, too. */
export function findDependencies(entry: string, files: ReadonlyMap<string, string>): readonly string[] {
  const found = new Set([entry]);
  // The loop also visits the files that it adds.
  for (const file of found)
    for (const { name } of getImports(file, files.get(file) ?? ''))
      if (name !== undefined && isProjectImport(name)) found.add(resolveImport(file, name));
  return [...found];
}

/** Every import cycle, as the paths along it. Type imports and dynamic imports count, too. */
export function findCycles(files: ReadonlyMap<string, string>): readonly string[] {
  const cycles: string[] = [];
  const visited = new Set<string>();
  const visit = (file: string, stack: readonly string[]): void => {
    if (stack.includes(file)) cycles.push([...stack.slice(stack.indexOf(file)), file].join(' → '));
    const source = files.get(file);
    if (source === undefined || visited.has(file)) return;
    visited.add(file);
    for (const { name } of getImports(file, source))
      if (name !== undefined && isProjectImport(name)) visit(resolveImport(file, name), [...stack, file]);
  };
  for (const file of files.keys()) visit(file, []);
  return cycles;
}
