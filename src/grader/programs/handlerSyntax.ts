import { type AnyNode, parse } from 'acorn';
import { MARK_RETURN } from '../guest/contract.ts';
import { listChildren } from '../sandbox/syntaxTree.ts';

/* What the sandbox needs from the syntax of a program whose handlers exchange messages. */

const listDescendants = (node: AnyNode): AnyNode[] => [node, ...listChildren(node).flatMap(listDescendants)];

/** Empty if the code is invalid or nested too deeply, which the engine reports. */
function listNodes(code: string): readonly AnyNode[] {
  try {
    return listDescendants(parse(code, { ecmaVersion: 'latest', preserveParens: true, locations: true }));
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError) return [];
    throw error;
  }
}

/** Makes each `return` report its line, because a handler has left the stack by the time that its reply is sent. */
export function markReturns(code: string): string {
  const insertions = listNodes(code).flatMap((node) => {
    if (node.type !== 'ReturnStatement' || !node.argument) return [];
    return [
      { at: node.argument.start, text: ` ${MARK_RETURN}(${node.loc!.start.line}, (` },
      { at: node.argument.end, text: code[node.end - 1] === ';' ? '))' : '));' },
    ];
  });
  const lastFirst = insertions.sort((a, b) => b.at - a.at);
  return lastFirst.reduce((marked, { at, text }) => marked.slice(0, at) + text + marked.slice(at), code);
}

function listDefinedKeys(node: AnyNode): readonly AnyNode[] {
  switch (node.type) {
    case 'ObjectExpression':
      return node.properties.flatMap((property) => (property.type === 'Property' ? [property.key] : []));
    case 'PropertyDefinition':
      return [node.key];
    case 'Property':
      return node.value.type === 'AssignmentPattern' ? [node.key] : [];
    case 'AssignmentExpression':
    case 'LogicalExpression': {
      const target = node.left.type === 'ChainExpression' ? node.left.expression : node.left;
      return target.type === 'MemberExpression' && node.operator !== '&&' ? [target.property] : [];
    }
    default:
      return [];
  }
}

/** The fields that the code puts into some object, or reads with a default, as in `request.entries ?? []`. */
export function listDefinedFields(code: string): readonly string[] {
  const keys = listNodes(code).flatMap(listDefinedKeys);
  const names = keys.flatMap((key) => {
    if (key.type === 'Identifier') return [key.name];
    return key.type === 'Literal' ? [String(key.value)] : [];
  });
  return [...new Set(names)];
}
