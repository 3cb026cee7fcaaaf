import ts from '@typescript/typescript6';
import { API_MODULE } from './annotate.ts';

export const API_FILE = '/api.d.ts';
export const CODE_FILE = '/code.ts';

/**
 * Tells the types that somebody has written down from those that TypeScript only infers. In untyped JavaScript, inferred
 * types are often too narrow: a variable may hold a number now and an object later.
 */
export function createTypeEvidence(checker: ts.TypeChecker) {
  const getType = (node: ts.Node) => checker.getNonNullableType(checker.getTypeAtLocation(node));
  const findDeclaration = (node: ts.Node) => checker.getSymbolAtLocation(node)?.declarations?.[0];

  /** We, JavaScript's standard library or the learner wrote its type. The types that `annotate` adds are only guesses. */
  function isDeclared(declaration: ts.Node | undefined): boolean {
    if (declaration === undefined) return false;
    if (declaration.getSourceFile().fileName !== CODE_FILE) return true;
    const { type } = declaration as ts.Node & { readonly type?: ts.TypeNode };
    return type !== undefined && !type.getText().includes(API_MODULE);
  }

  function hasApiType(node: ts.Node): boolean {
    const type = getType(node);
    const parts = type.isUnion() ? type.types : [type];
    return parts.every((part) => part.getSymbol()?.declarations?.[0]?.getSourceFile().fileName === API_FILE);
  }

  /** Whether the expression has the type that TypeScript says, whenever it runs. */
  function isCertain(node: ts.Node, visited: readonly ts.Node[] = []): boolean {
    if (visited.includes(node)) return false;
    const follow = (next: ts.Node) => isCertain(next, [...visited, node]);
    if (ts.isLiteralExpression(node) || ts.isArrayLiteralExpression(node) || hasApiType(node)) return true;
    if (ts.isAwaitExpression(node) || ts.isParenthesizedExpression(node)) return follow(node.expression);
    if (ts.isNewExpression(node)) return isDeclared(findDeclaration(node.expression));
    if (ts.isCallExpression(node) || ts.isPropertyAccessExpression(node)) {
      const member = ts.isCallExpression(node)
        ? checker.getResolvedSignature(node)?.declaration
        : findDeclaration(node);
      return isDeclared(member) && follow(node.expression);
    }
    const declaration = ts.isIdentifier(node) ? findDeclaration(node) : undefined;
    if (declaration === undefined || isDeclared(declaration)) return declaration !== undefined;
    if (ts.isBindingElement(declaration)) return hasApiType(declaration.parent);
    const isConstant = ts.getCombinedNodeFlags(declaration) & ts.NodeFlags.Const;
    const value = isConstant && ts.isVariableDeclaration(declaration) && declaration.initializer;
    return value ? follow(value) : false;
  }

  /** TypeScript can't follow a variable that another function sets, so only a result in its own function counts. */
  function isCallResult(node: ts.Node): boolean {
    const declaration = findDeclaration(node);
    if (declaration === undefined || !hasApiType(node)) return false;
    const isAwaited =
      ts.isVariableDeclaration(declaration) && declaration.initializer?.kind === ts.SyntaxKind.AwaitExpression;
    const isPassedToCallback = ts.isParameter(declaration) && declaration.type === undefined;
    if (!isAwaited && !isPassedToCallback) return false;
    return ts.findAncestor(declaration, ts.isFunctionLike) === ts.findAncestor(node, ts.isFunctionLike);
  }

  const isPromise = (node: ts.Node) => getType(node).getSymbol()?.name === 'Promise';
  return { getType, findDeclaration, isDeclared, isCertain, isCallResult, isPromise };
}
