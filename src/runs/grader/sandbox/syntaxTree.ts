import { type AnyNode, type Node, type Pattern, parse } from 'acorn';

/* Questions about acorn's syntax trees. Variables are compared by name, so a shadowed name counts too. */

/** In source order. The key of a shorthand property is left out, because its value has the same text. */
export function listChildren(node: AnyNode): AnyNode[] {
  if (node.type === 'Property' && node.shorthand) return [node.value];
  const children: AnyNode[] = Object.values(node).flat().filter(isNode);
  return children.sort((a, b) => a.start - b.start);
}

const isNode = (value: unknown): value is AnyNode => typeof (value as Node | null)?.type === 'string';

const listDescendants = (node: AnyNode): AnyNode[] => [node, ...listChildren(node).flatMap(listDescendants)];

/** Empty if the code is invalid or nested too deeply, which the engine reports. */
export function listNodes(code: string): readonly AnyNode[] {
  try {
    return listDescendants(parse(code, { ecmaVersion: 'latest', preserveParens: true, locations: true }));
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError) return [];
    throw error;
  }
}

/** Texts for the same position keep their order. */
export function insertTexts(
  code: string,
  insertions: readonly { readonly at: number; readonly text: string }[],
): string {
  const sorted = [...insertions].sort((a, b) => a.at - b.at);
  return sorted.reduceRight((result, { at, text }) => result.slice(0, at) + text + result.slice(at), code);
}

/** A class counts, because its methods and field initializers capture variables too. */
export const isClosure = (node: AnyNode): boolean => /Function|^Class(Declaration|Expression)$/.test(node.type);

/** Whether the expression takes its `name` from the variable that it is assigned to. */
export function isAnonymousFunction(node: AnyNode): boolean {
  if (node.type === 'ParenthesizedExpression') return isAnonymousFunction(node.expression);
  return isClosure(node) && !('id' in node && node.id);
}

/** Whether evaluating the node can suspend the function that contains it. */
export function canSuspend(node: AnyNode): boolean {
  if (node.type === 'AwaitExpression' || node.type === 'YieldExpression') return true;
  return !node.type.includes('Function') && listChildren(node).some(canSuspend);
}

/** The variables that a pattern declares, in the order in which it initializes them. */
export function listBoundNames(pattern: Pattern): string[] {
  switch (pattern.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((part) => listBoundNames(part.type === 'Property' ? part.value : part));
    case 'ArrayPattern':
      return pattern.elements.flatMap((element) => (element === null ? [] : listBoundNames(element)));
    case 'AssignmentPattern':
      return listBoundNames(pattern.left);
    case 'RestElement':
      return listBoundNames(pattern.argument);
    case 'MemberExpression':
      return [];
  }
}

/** The block-scoped variables that a statement declares. */
export function listLexicalNames(node: AnyNode | null | undefined): string[] {
  if (node?.type === 'FunctionDeclaration' || node?.type === 'ClassDeclaration') return node.id ? [node.id.name] : [];
  if (node?.type !== 'VariableDeclaration' || node.kind === 'var') return [];
  return node.declarations.flatMap(({ id }) => listBoundNames(id));
}

/** Every use or declaration of a variable. The names of properties are not variables. */
function listVariables(node: AnyNode): string[] {
  if (node.type === 'Identifier') return [node.name];
  if (node.type === 'MemberExpression' && !node.computed) return listVariables(node.object);
  if (node.type === 'Property' && !node.computed) return listVariables(node.value);
  return listChildren(node).flatMap(listVariables);
}

/** Whether a closure inside the node uses one of these variables. */
export function capturesAny(node: AnyNode, names: readonly string[]): boolean {
  if (names.length === 0) return false;
  if (isClosure(node)) return listVariables(node).some((name) => names.includes(name));
  return listChildren(node).some((child) => capturesAny(child, names));
}

/** Whether a default or a computed key uses the pattern's own variables, as in `{ min, max = min * 2 }`. */
export function usesOwnVariables(pattern: Pattern): boolean {
  const names = listBoundNames(pattern);
  return listVariables(pattern).filter((name) => names.includes(name)).length > names.length;
}
