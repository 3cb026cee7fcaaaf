import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Identifier } from '@mdn/browser-compat-data';
import { API, type Project, type Symbol as TypeScriptSymbol } from 'typescript/sync';
import { type Node, parse, walk } from '../syntax.ts';
import { checkCssInString } from './css.ts';
import { compatData, type Finding, findBrowsersWithout, getSubfeatures } from './data.ts';

/*
 * Finds built-ins and Web APIs by name, then asks the type checker whose member each one is. So `set.union` is told
 * from a `union` of our own.
 */

const GLOBALS = new Map([...getSubfeatures(compatData.api), ...getSubfeatures(compatData.javascript.builtins)]);
const LIBRARY_FILE = /\/lib\.[\w.]+\.d\.ts$/;
const PLAIN_HTTP = 'pages on plain HTTP';

/** The names of all globals and members that some supported browser lacks. */
const SUSPECT_NAMES = new Set(
  [...GLOBALS]
    .flatMap((entry) => [entry, ...getSubfeatures(entry[1])])
    .filter(([, feature]) => findBrowsersWithout(feature).length > 0)
    .map(([name]) => name.replace(/_static$/, '')),
);

/** The names that TypeScript's DOM library documents as needing a secure context. MDN's data doesn't have them all. */
function findSecureContextNames({ program }: Project): Set<string> {
  const library = readFileSync(program.getSourceFileNames().find((name) => name.endsWith('/lib.dom.d.ts'))!, 'utf8');
  const declarations = /only in secure contexts(?:(?!\*\/)[\s\S])*\*\/\s*(?:readonly |interface |declare \w+ )?(\w+)/g;
  return new Set([...library.matchAll(declarations)].map(([, name = '']) => name));
}

/** The entry for a member of a TypeScript interface. The data has no mixins, so the receiver's type is tried too. */
function findMember(owners: readonly string[], name: string): [string, Identifier] | undefined {
  for (const owner of owners) {
    const type = owner.replace(/^Readonly|Constructor$/g, '').replace(/^\w+\d+(Clamped)?Array$/, 'TypedArray');
    const feature = GLOBALS.get(type)?.[name] ?? GLOBALS.get(type)?.[`${name}_static`];
    if (feature !== undefined) return [`${type}.${name}`, feature];
  }
  const global = GLOBALS.get(name);
  return global && [name, global];
}

function checkFile(project: Project, file: string, secureNames: ReadonlySet<string>): Finding[] {
  const { checker } = project;
  const path = resolve(file);
  const findings: Finding[] = [];
  const report = (feature: string, missing: readonly string[]) =>
    missing.length > 0 && findings.push({ feature, file, missingIn: missing.join(', ') });

  const isSuspect = (name: unknown) => SUSPECT_NAMES.has(String(name)) || secureNames.has(String(name));
  const getType = (expression: Node) => checker.getTypeAtPosition(path, Number(expression.end) - 1);

  /** Checks a global, or a member of `object`, if TypeScript's libraries declare it. */
  const checkSymbol = (symbol: TypeScriptSymbol | undefined, object: Node | undefined) => {
    if (!symbol?.declarations.some((declaration) => LIBRARY_FILE.test(declaration.path))) return;
    const owners = object ? [object.name, symbol.getParent()?.name, getType(object)?.getSymbol()?.name] : ['Window'];
    const [name = symbol.name, feature] = findMember(owners.map(String), symbol.name) ?? [];
    const needsSecureContext = /secure contexts/.test(checker.getDocumentationCommentOfSymbol(symbol));
    report(name, [...findBrowsersWithout(feature), ...(needsSecureContext ? [PLAIN_HTTP] : [])]);
  };

  const nodes = [...walk(parse(file, readFileSync(file, 'utf8')).program)];
  const suspects = nodes.filter(
    ({ node, field }) => node.type === 'Identifier' && field !== 'typeName' && isSuspect(node.name),
  );
  // One request for the whole file, because the type checker is another process.
  const symbols = checker.getSymbolAtPosition(
    path,
    suspects.map(({ node }) => Number(node.start)),
  );
  suspects.forEach(({ parent, field }, index) => {
    checkSymbol(symbols[index], field === 'property' ? (parent?.object as Node | undefined) : undefined);
  });

  for (const { node } of nodes) {
    if (node.type === 'VariableDeclarator' && (node.init as Node | null)?.type === 'Identifier') {
      const keys = ((node.id as Node).properties as Node[] | undefined)?.map(
        ({ key }) => (key as Node | undefined)?.name,
      );
      for (const key of keys?.filter(isSuspect) ?? []) {
        const type = getType(node.init as Node);
        checkSymbol(type && checker.getPropertyOfType(type, String(key)), node.init as Node);
      }
    } else if (node.type === 'JSXOpeningElement') {
      const tag = String((node.name as Node).name);
      const element = compatData.html.elements?.[tag];
      if (element === undefined) continue;
      report(`<${tag}>`, findBrowsersWithout(element));
      for (const attribute of node.attributes as Node[]) {
        const key = String((attribute.name as Node | undefined)?.name).toLowerCase();
        report(`<${tag} ${key}>`, findBrowsersWithout(element[key] ?? compatData.html.global_attributes?.[key]));
      }
    } else if (node.type === 'CallExpression' && isListening(node)) {
      const type = String((node.arguments as Node[])[0]?.value);
      const owners = ['Element', 'HTMLElement', 'Document', 'Window'];
      const [, feature] = findMember(owners, `${type}_event`) ?? [];
      report(`${type} event`, findBrowsersWithout(feature));
    } else if (node.type === 'Literal' || node.type === 'TemplateElement')
      findings.push(...checkCssInString(file, String(node.raw ?? (node.value as Node).raw)));
  }
  return findings;
}

function isListening(call: Node): boolean {
  const callee = call.callee as Node;
  return ((callee.property as Node | undefined) ?? callee).name === 'addEventListener';
}

/** Checks scripts of the project in `tsconfig.json`. Syntax is left to the build, which rewrites it for its targets. */
export function checkScripts(files: readonly string[]): Finding[] {
  const api = new API({ cwd: process.cwd() });
  try {
    const project = api.createSnapshot({ openProjects: [resolve('tsconfig.json')] }).getProjects()[0]!;
    const secureNames = findSecureContextNames(project);
    return files.flatMap((file) => checkFile(project, file, secureNames));
  } finally {
    api.close();
  }
}
