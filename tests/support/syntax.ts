import { parseSync } from 'vite';

/** A loosely typed AST node (ESTree, plus TypeScript and JSX). */
export type Node = { readonly type: string; readonly [field: string]: unknown };

/** A static, dynamic or type import, or a re-export. `name` is undefined for a computed specifier. */
export type Import = { readonly name: string | undefined; readonly line: number };

const isNode = (value: unknown): value is Node =>
  typeof value === 'object' && value !== null && typeof (value as { type?: unknown }).type === 'string';

/** A node with its parent, and the parent's field that holds it. */
type NodePath = { readonly node: Node; readonly parent?: Node; readonly field: string };

/** The node's children, in source order. */
function getChildren(parent: Node): readonly NodePath[] {
  const children: NodePath[] = [];
  for (const field in parent) {
    const value = parent[field];
    if (isNode(value)) children.push({ node: value, parent, field });
    else if (Array.isArray(value)) for (const node of value) if (isNode(node)) children.push({ node, parent, field });
  }
  return children;
}

/** A file's AST, and a function that finds a node's line number. */
export type Tree = { readonly program: Node; lineOf(node: Node): number };

export function parse(path: string, source: string): Tree {
  const { program, errors } = parseSync(path, source);
  if (errors.length > 0) throw new Error(`${path} does not parse: ${errors[0]?.message}`);
  return {
    program: program as unknown as Node,
    lineOf: (node) => source.slice(0, Number(node.start)).split('\n').length,
  };
}

/** Pre-order traversal. Uses an explicit stack, because nested generators are slow. */
export function* walk(node: Node): Generator<NodePath> {
  const stack: NodePath[] = [{ node, field: '' }];
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    yield next;
    for (const child of getChildren(next.node).toReversed()) stack.push(child);
  }
}

const IMPORT_NODE_TYPES = new Set([
  'ImportDeclaration',
  'ExportNamedDeclaration',
  'ExportAllDeclaration',
  'ImportExpression',
  'TSImportType',
]);

/** Every import of a file, in any form. */
export function findImports({ program, lineOf }: Tree): Import[] {
  const found: Import[] = [];
  for (const { node } of walk(program)) {
    if (!IMPORT_NODE_TYPES.has(node.type) || !isNode(node.source)) continue;
    const { type, value, quasis } = node.source;
    const template = type === 'TemplateLiteral' && Array.isArray(quasis) && quasis.length === 1 ? quasis[0] : undefined;
    const name = template === undefined ? value : (template as { value: { cooked: string } }).value.cooked;
    found.push({ name: typeof name === 'string' ? name : undefined, line: lineOf(node) });
  }
  return found;
}

/** Names that a pattern binds: `{ a, b: [c], ...rest }` binds a, c and rest. */
function boundNames(pattern: unknown): string[] {
  if (!isNode(pattern)) return [];
  switch (pattern.type) {
    case 'Identifier':
      return [String(pattern.name)];
    case 'ObjectPattern':
      return (pattern.properties as Node[]).flatMap((property) => boundNames(property.value ?? property));
    case 'ArrayPattern':
      return (pattern.elements as unknown[]).flatMap(boundNames);
    case 'AssignmentPattern':
      return boundNames(pattern.left);
    case 'RestElement':
      return boundNames(pattern.argument);
    case 'TSParameterProperty':
      return boundNames(pattern.parameter);
    default:
      return [];
  }
}

/** The names that a statement declares in its enclosing block. */
function declaredBy(statement: Node): string[] {
  switch (statement.type) {
    case 'VariableDeclaration':
      return (statement.declarations as Node[]).flatMap((declaration) => boundNames(declaration.id));
    case 'ImportDeclaration':
      return (statement.specifiers as Node[]).flatMap((specifier) => boundNames(specifier.local));
    case 'ExportNamedDeclaration':
    case 'ExportDefaultDeclaration':
      return isNode(statement.declaration) ? declaredBy(statement.declaration) : [];
    default:
      // Functions, classes, types, enums and any other named declaration.
      return boundNames(statement.id);
  }
}

/** The names that a node declares for its own scope. */
function declaredIn(node: Node): string[] {
  const names = [
    ...(['params', 'parameters'] as const).flatMap((field) =>
      Array.isArray(node[field]) ? node[field].flatMap(boundNames) : [],
    ),
    ...(['init', 'left'] as const).flatMap((field) =>
      node.type.startsWith('For') && isNode(node[field]) ? declaredBy(node[field]) : [],
    ),
    ...(node.type === 'CatchClause' ? boundNames(node.param) : []),
    ...(node.type.endsWith('Expression') ? boundNames(node.id) : []),
  ];
  const statements =
    node.type === 'SwitchStatement' ? (node.cases as Node[]).flatMap((one) => one.consequent) : node.body;
  if (Array.isArray(statements)) for (const one of statements) if (isNode(one)) names.push(...declaredBy(one));
  return names;
}

/** Whether an identifier is a key or label rather than a reference: `a.name`, `{ name: 1 }`, `import { name as x }`. */
function isLabel(node: Node, parent: Node | undefined, field: string): boolean {
  if (parent === undefined) return false;
  if (parent.type === 'MemberExpression') return field === 'property' && parent.computed !== true;
  if (parent.type === 'Property' && parent.shorthand === true && field === 'key') return true;
  if (field === 'key') return parent.computed !== true;
  if (parent.type === 'ImportSpecifier') return field === 'imported';
  if (parent.type === 'ExportSpecifier') return field === 'exported';
  if (parent.type === 'TSQualifiedName') return field === 'right';
  return (
    ['MetaProperty', 'TSImportType', 'LabeledStatement', 'BreakStatement', 'ContinueStatement'].includes(parent.type) ||
    (field === 'label' && parent.type === 'TSNamedTupleMember') ||
    (field === 'id' && parent.type === 'TSEnumMember') ||
    node.name === 'this'
  );
}

/** A reference to a global, i.e. to a name that the file does not declare. */
export type GlobalUse = { readonly name: string; readonly node: Node; readonly parent?: Node };

/** Every reference to a global. Respects scopes: a parameter named `window` doesn't count. */
export function findGlobals(program: Node): readonly GlobalUse[] {
  const found: GlobalUse[] = [];
  const visit = ({ node, parent, field }: NodePath, scopes: readonly ReadonlySet<string>[]): void => {
    const declared = declaredIn(node);
    const innerScopes = declared.length > 0 ? [...scopes, new Set(declared)] : scopes;
    if (node.type === 'Identifier' && !isLabel(node, parent, field)) {
      const name = String(node.name);
      if (!innerScopes.some((scope) => scope.has(name))) found.push({ name, node, parent });
    }
    for (const child of getChildren(node)) visit(child, innerScopes);
  };
  visit({ node: program, field: '' }, []);
  return found;
}
