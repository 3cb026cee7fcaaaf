import ts from '@typescript/typescript6';
import type { Problem } from '../protocol.ts';
import { describeUnknown } from '../wording.ts';
import { listNodes } from './annotate.ts';
import { API_FILE, createTypeEvidence } from './evidence.ts';

/*
 * Learners may write untyped JavaScript, so most of TypeScript's errors are about code that runs well. The editor shows
 * only the errors listed here, and most of them only where the types are certain.
 */

type Finding = Pick<Problem, 'kind' | 'sentence'> | undefined;
type Judge = (node: ts.Node, message: string) => Finding;

const DEFINING_OPERATOR = /^(?:\?\?|\|\|)=?$|^=$/;

/** The code puts the field into some object, or reads it with a default. The sandbox counts fields in the same way. */
function isFieldDefinition(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isObjectLiteralElement(parent) || ts.isPropertyDeclaration(parent)) return parent.name === node;
  if (ts.isBindingElement(parent)) return parent.initializer !== undefined;
  if (!ts.isPropertyAccessExpression(parent) || parent.name !== node) return false;
  const outer = parent.parent;
  return ts.isBinaryExpression(outer) && outer.left === parent && DEFINING_OPERATOR.test(outer.operatorToken.getText());
}

const typeError = (sentence: string): Finding => ({ kind: 'type', sentence });
const missingAwait = (node: ts.Node): Finding => ({
  kind: 'missing-await',
  sentence: `${ts.isIdentifier(node) ? `\`${node.text}\`` : 'This'} is a promise. Is an \`await\` missing?`,
});

/** The other errors in a handler's result rest on inferred types. */
function findMissingReturn(handler: ts.SignatureDeclaration): Finding {
  const isResult = (node: ts.Node) => ts.isThrowStatement(node) || (ts.isReturnStatement(node) && node.expression);
  const hasBlock = 'body' in handler && handler.body !== undefined && ts.isBlock(handler.body);
  return hasBlock && !listNodes(handler).some(isResult)
    ? typeError('This function must `return` its result.')
    : undefined;
}

/** Returns a function that words an error, unless the error isn't worth showing. */
export function createErrorFilter(file: ts.SourceFile, checker: ts.TypeChecker): (error: ts.Diagnostic) => Finding {
  const { getType, findDeclaration, isDeclared, isCertain, isCallResult, isPromise } = createTypeEvidence(checker);
  const nodes = listNodes(file);
  const ownFields = new Set(
    nodes.filter(ts.isIdentifier).flatMap((name) => (isFieldDefinition(name) ? name.text : [])),
  );
  const listFields = (type: ts.Type) => type.getApparentProperties().map(({ name }) => name);

  const maybeNull = (node: ts.Node): Finding =>
    isCallResult(node)
      ? { kind: 'maybe-null', sentence: `\`${node.getText()}\` may be \`null\`. Check that first.` }
      : undefined;

  /** Types are dropped before the code runs, and `typeof` is how code asks whether a global exists. */
  const unknownName: Judge = (node) =>
    ts.findAncestor(node, ts.isTypeNode) || ts.isTypeOfExpression(node.parent)
      ? undefined
      : { kind: 'unknown-name', sentence: describeUnknown(node.getText(), []) };

  const unknownMember: Judge = (node) => {
    const { parent } = node;
    const owner = ts.isPropertyAccessExpression(parent) ? parent.expression : parent.parent;
    const type = getType(owner);
    // After a check such as `state.role !== 'leader'`, TypeScript may rule out every type.
    if (type.flags & ts.TypeFlags.Never) return undefined;
    const awaited = isPromise(owner) ? checker.getAwaitedType(type) : undefined;
    if (awaited && listFields(awaited.getNonNullableType()).includes(node.getText())) return missingAwait(owner);
    // Only some of a union's types may have the field, and the code may know which one it has.
    const isInUnion = type.isUnion() && type.types.some((part) => part.getProperty(node.getText()));
    if (ownFields.has(node.getText()) || isInUnion || !isCertain(owner)) return undefined;
    return { kind: 'unknown-member', sentence: describeUnknown(node.getText(), listFields(type)) };
  };

  /** An index signature of the learner's own, as in a `Record`, allows any field. Ours only allows their own fields. */
  const unknownIndexedMember: Judge = (node, message) => {
    const owner = ts.isPropertyAccessExpression(node.parent) ? node.parent.expression : node.parent.parent;
    const signatures = checker.getIndexInfosOfType(getType(owner));
    const isOurs = signatures.some(({ declaration }) => declaration?.getSourceFile().fileName === API_FILE);
    return isOurs ? unknownMember(node, message) : undefined;
  };

  const neverEqual: Judge = (node) => {
    if (!ts.isBinaryExpression(node)) return undefined;
    const promise = [node.left, node.right].find(isPromise);
    if (promise) return missingAwait(promise);
    // By the declared type, because TypeScript believes that a role can't change during an `await`.
    const symbol = checker.getSymbolAtLocation(node.left);
    if (!symbol || !isDeclared(symbol.declarations?.[0]) || !ts.isLiteralExpression(node.right)) return undefined;
    const declared = checker.getTypeOfSymbol(symbol);
    if (checker.isTypeAssignableTo(getType(node.right), declared)) return undefined;
    const [left, right] = [node.left.getText(), node.right.getText()];
    return typeError(`\`${left}\` is never \`${right}\`. Its type is \`${checker.typeToString(declared)}\`.`);
  };

  /** Whether somebody wrote down the types of the call's parameters. */
  function hasDeclaredParameters(node: ts.Node | undefined): boolean {
    const call = node && ts.isCallExpression(node) ? checker.getResolvedSignature(node)?.declaration : undefined;
    return call !== undefined && call.parameters.length > 0 && call.parameters.every(isDeclared);
  }

  /** JavaScript ignores further arguments, and its built-ins accept much more than their declarations say. */
  const callsBuiltIn = (call: ts.Node): boolean =>
    ts.isCallExpression(call) &&
    checker.getResolvedSignature(call)?.declaration?.getSourceFile().fileName.startsWith('/lib') === true;

  const wrongCount: Judge = (node, message) => {
    const call = ts.findAncestor(node, ts.isCallExpression);
    return hasDeclaredParameters(call) && !callsBuiltIn(call!) ? typeError(message) : undefined;
  };

  /** The value that an error is about. TypeScript marks the name that the value is given to. */
  function findValue(node: ts.Node): { value: ts.Expression; isExpectationDeclared: boolean } | undefined {
    const { parent } = node;
    const isArgument = ({ parent }: ts.Node) => hasDeclaredParameters(parent) && !callsBuiltIn(parent);
    if (ts.isCallExpression(parent)) return { value: node as ts.Expression, isExpectationDeclared: isArgument(node) };
    if (ts.isPropertyAssignment(parent))
      return { value: parent.initializer, isExpectationDeclared: isArgument(parent.parent) };
    const value = ts.isBinaryExpression(parent) ? parent.right : ts.isVariableDeclaration(parent) && parent.initializer;
    return value ? { value, isExpectationDeclared: isDeclared(findDeclaration(node)) } : undefined;
  }

  const wrongValue: Judge = (node, message) => {
    const { value, isExpectationDeclared } = findValue(node) ?? {};
    if (value === undefined || !isExpectationDeclared) return undefined;
    if (isPromise(value)) return missingAwait(value);
    const expected = checker.getContextualType(value);
    if (expected === undefined) return undefined;
    if (checker.isTypeAssignableTo(getType(value), expected)) return maybeNull(value);
    const result = expected.getCallSignatures()[0]?.getReturnType();
    if (ts.isFunctionLike(value) && result === undefined) return typeError(message);
    if (ts.isFunctionLike(value)) return result!.flags & ts.TypeFlags.Unknown ? undefined : findMissingReturn(value);
    const isRequired = ({ flags }: ts.Symbol) => !(flags & ts.SymbolFlags.Optional);
    const required = expected.getProperties().filter(isRequired);
    const missing = required.find(({ name }) => !getType(value).getProperty(name));
    if (ts.isObjectLiteralExpression(value)) return missing && typeError(`This needs a field \`${missing.name}\`.`);
    if (!isCertain(value)) return undefined;
    const needsObject = missing && expected.isIntersection();
    return typeError(
      needsObject ? `This needs an object, such as \`{ ${missing.name}: ${value.getText()} }\`.` : message,
    );
  };

  /** An option that the call doesn't know is ignored, so a misspelt one fails silently. */
  const unknownOption: Judge = (node) => {
    const options = node.parent.parent;
    if (!ts.isObjectLiteralExpression(options) || !hasDeclaredParameters(options.parent)) return undefined;
    const expected = checker.getContextualType(options)?.getNonNullableType();
    return expected && { kind: 'unknown-member', sentence: describeUnknown(node.getText(), listFields(expected)) };
  };

  /** By TypeScript's error codes. */
  const judges: readonly (readonly [readonly number[], Judge])[] = [
    // A variable that is used before its declaration, and an assignment to a constant.
    [[2448, 2588], (_, message) => typeError(message)],
    [[2304, 2552, 2662, 2663, 18004], unknownName],
    [[2339, 2551], unknownMember],
    [[4111], unknownIndexedMember],
    [[2349], (node, message) => (isCertain(node.parent) ? typeError(message) : undefined)],
    [[2353, 2561], unknownOption],
    [[2322, 2345, 2559, 2739, 2740, 2741, 2820], wrongValue],
    [[2367], neverEqual],
    [[2554], wrongCount],
    // A promise as a condition.
    [[2801], missingAwait],
    [[18047], maybeNull],
  ];

  return ({ code, start = 0, length = 0, messageText }) => {
    const judge = judges.find(([codes]) => codes.includes(code))?.[1];
    const node = judge && nodes.findLast((one) => one.getStart() <= start && start + length <= one.end);
    const [message] = ts.flattenDiagnosticMessageText(messageText, '\n').split('\n');
    return node && judge(node, message!.replace(/(?<!\w)'|'(?!\w)/g, '`'));
  };
}
