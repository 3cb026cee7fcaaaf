import type { AnyNode } from 'acorn';
import { MARK_RETURN } from '../guest/contract.ts';
import { insertTexts, listNodes } from '../sandbox/syntaxTree.ts';

/* What the sandbox needs from the syntax of a program whose handlers exchange messages. */

/** Makes each `return` report its line, because a handler has left the stack by the time that its reply is sent. */
export function markReturns(code: string): string {
  const insertions = listNodes(code).flatMap((node) => {
    if (node.type !== 'ReturnStatement' || !node.argument) return [];
    return [
      { at: node.argument.start, text: ` ${MARK_RETURN}(${node.loc!.start.line}, (` },
      { at: node.argument.end, text: code[node.end - 1] === ';' ? '))' : '));' },
    ];
  });
  return insertTexts(code, insertions);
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
