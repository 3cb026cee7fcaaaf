import { typescriptLanguage } from '@codemirror/lang-javascript';
import { findClosestMatch } from '#engine/simulation/scenarios/validation.ts';
import { explainMissingBuiltIn, SUPPLIED_MEMBERS } from '#runs/grader/sandbox/missingBuiltIns.ts';
import { listGlobalNames } from './globals.ts';
import type { CodeApi, Problem } from './protocol.ts';
import { describeUnknown } from './wording.ts';

/* Finds unknown names and misspelt calls without types, from the editor's own syntax tree and the API's list. */

type Node = ReturnType<typeof typescriptLanguage.parser.parse>['topNode'];
type Variable = { readonly name: string; readonly node: Node; readonly scope: Node };

const FUNCTION_SCOPE = /^(?:Script|FunctionDeclaration|FunctionExpression|ArrowFunction|MethodDeclaration|Property)$/;
const BLOCK_SCOPE = /^(?:Block|SwitchBody|ForStatement|CatchClause|ClassExpression)$/;

/** JavaScript's other globals start with a capital. The page's own `globalThis` tells us those. */
const LOWER_CASE_GLOBALS =
  `arguments undefined globalThis eval isFinite isNaN parseFloat parseInt escape unescape decodeURI
  decodeURIComponent encodeURI encodeURIComponent`.split(/\s+/);

function findAncestor(node: Node | null, matches: (node: Node) => boolean): Node | undefined {
  return node === null ? undefined : matches(node) ? node : findAncestor(node.parent, matches);
}

/** `{ term }`, which is both a field and a variable. */
const isShorthand = (node: Node): boolean =>
  node.prevSibling === null && [undefined, 'Equals'].includes(node.nextSibling?.name);

function isDeclaration(node: Node): boolean {
  if (node.parent?.name === 'PatternProperty' && node.name === 'PropertyName') return isShorthand(node);
  return node.name === 'VariableDefinition' || node.name === 'TypeDefinition';
}

function isUse(node: Node): boolean {
  if (node.parent?.name === 'Property' && node.name === 'PropertyDefinition') return isShorthand(node);
  // `typeof` is how code asks whether a global exists.
  return node.name === 'VariableName' && node.prevSibling?.name !== 'typeof';
}

function getScope(declaration: Node): Node {
  const statement = findAncestor(declaration.parent, ({ name }) => !name.includes('Pattern'))!;
  const isVar = statement.getChild('var') !== null;
  const start = statement.name === 'FunctionDeclaration' ? statement.parent : statement;
  return findAncestor(start, ({ name }) => FUNCTION_SCOPE.test(name) || (!isVar && BLOCK_SCOPE.test(name)))!;
}

/** `code` must be valid. */
export function findUnknownNames(code: string, api: CodeApi): readonly Problem[] {
  const nodes: Node[] = [];
  typescriptLanguage.parser.parse(code).iterate({ enter: ({ node }) => void nodes.push(node) });
  // This parser doesn't know all of TypeScript, and a wrong tree would give false alarms.
  if (nodes.some(({ type }) => type.isError)) return [];

  const read = ({ from, to }: Node) => code.slice(from, to);
  const variables = nodes.filter(isDeclaration).map((node) => ({ name: read(node), node, scope: getScope(node) }));
  const listVisible = ({ from }: Node) => variables.filter(({ scope }) => scope.from <= from && from < scope.to);
  const resolve = (use: Node): Variable | undefined =>
    listVisible(use)
      .filter(({ name }) => name === read(use))
      .sort((a, b) => b.scope.from - a.scope.from)[0];
  const ownFields = nodes.filter(isFieldDefinition).map(read);
  const paths = api.entries.map(({ signature }) => signature.replace(/\(.*/, ''));
  const functions = api.entries.flatMap(({ signature }) => /^\w+(?=\()/.exec(signature) ?? []);
  const globals = [...LOWER_CASE_GLOBALS, ...listGlobalNames(api), ...functions];

  function checkVariable(use: Node): string | undefined {
    const name = read(use);
    if (resolve(use) || globals.includes(name)) return undefined;
    const missing = explainMissingBuiltIn({ sentence: `${name} is not defined` }, code);
    if (missing !== undefined || (/^[A-Z]/.test(name) && name in globalThis)) return missing;
    const path = paths.find((known) => known.endsWith(`.${name}`));
    const hidden = variables.find((variable) => variable.name === name);
    if (hidden === undefined && path !== undefined) return `There is no \`${name}\`. Did you mean \`${path}\`?`;
    if (hidden === undefined) return describeUnknown(name, [...listVisible(use).map(({ name }) => name), ...globals]);
    const line = code.slice(0, hidden.node.from).split('\n').length;
    return `\`${name}\` only exists inside the block or function that declares it, on line ${line}.`;
  }

  /** Only a parameter of the exported function is certain to be ours, and not an object of the learner's. */
  function isSupplied({ node }: Variable): boolean {
    const parameters = findAncestor(node, ({ name }) => name === 'ParamList');
    return parameters?.parent?.parent?.name === 'ExportDeclaration';
  }

  function checkMember(member: Node, owner: Node): string | undefined {
    const [name, ownerName] = [read(member), read(owner)];
    const variable = resolve(owner);
    // Code may add its own fields to a value, but not to a client such as `state`.
    const isClient = api.kind === 'program' && variable !== undefined && isSupplied(variable);
    if (name in Object.prototype || (ownFields.includes(name) && !isClient)) return undefined;
    const supplied = paths.flatMap((path) => (path.startsWith(`${ownerName}.`) ? path.split('.')[1]! : []));
    const known = variable ? supplied : listBuiltInMembers(ownerName);
    if (known.length === 0 || known.includes(name)) return undefined;
    const isMisspelt = findClosestMatch(name, known) !== undefined;
    const isWrongCase = known.some((other) => other.toLowerCase() === name.toLowerCase());
    // The sandbox may have a newer built-in than this browser.
    const isWrong = variable ? isSupplied(variable) || isWrongCase : isMisspelt;
    return isWrong ? describeUnknown(`${ownerName}.${name}`, known) : undefined;
  }

  return nodes.flatMap((node): Problem[] => {
    const owner = node.name === 'PropertyName' && node.parent?.name === 'MemberExpression' && node.parent.firstChild!;
    const isMember = owner && owner.name === 'VariableName';
    const sentence = isMember ? checkMember(node, owner) : isUse(node) ? checkVariable(node) : undefined;
    const kind = isMember ? 'unknown-member' : 'unknown-name';
    return sentence === undefined ? [] : [{ kind, from: node.from, to: node.to, sentence }];
  });
}

/** A key in an object, or the `x` of `job.x = …`. */
function isFieldDefinition(node: Node): boolean {
  const isAssigned = node.parent?.parent?.name === 'AssignmentExpression' && node.parent.prevSibling === null;
  return node.name === 'PropertyDefinition' || (node.name === 'PropertyName' && isAssigned);
}

function listBuiltInMembers(owner: string): readonly string[] {
  if (Object.hasOwn(SUPPLIED_MEMBERS, owner)) return SUPPLIED_MEMBERS[owner]!;
  return /^[A-Z]/.test(owner) ? Object.getOwnPropertyNames(Reflect.get(globalThis, owner) ?? {}) : [];
}
