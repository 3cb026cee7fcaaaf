import {
  type AnyNode,
  type BlockStatement,
  type CatchClause,
  type DoWhileStatement,
  type ForInStatement,
  type ForOfStatement,
  type ForStatement,
  type Pattern,
  parse,
  type SwitchStatement,
  type TryStatement,
  type VariableDeclaration,
  type WhileStatement,
} from 'acorn';
import { ScopeExit } from './scopeExit.ts';
import {
  canSuspend,
  capturesAny,
  isAnonymousFunction,
  isClosure,
  listBoundNames,
  listChildren,
  listLexicalNames,
  usesOwnVariables,
} from './syntaxTree.ts';

/*
 * QuickJS *closes* a scope, which gives its closures their own copy of its variables, only if the scope ends normally or
 * by `break`. After a `continue` in `for (let …)`, an exception, or a `return` that a `finally` cancels, the loop's next
 * iteration overwrites those variables. An exception also leaves a `for await` without awaiting the iterator's cleanup.
 * So this module turns those exits into a `break`. It adds no promise or line.
 */

type Loop = ForStatement | ForInStatement | ForOfStatement | WhileStatement | DoWhileStatement;

/** What surrounds a node, within its own function. */
type Context = {
  /** Innermost first. A `continue` becomes a `break` to the loop's `bodyLabel`, if it has one. */
  readonly loops: readonly { readonly labels: readonly string[]; readonly bodyLabel: string | undefined }[];
  /** Inside a `try` that is inside a loop. Only there can a scope be entered again after an exception has left it. */
  readonly canRecover: boolean;
  /** The innermost rewritten scope. */
  readonly exit: ScopeExit | undefined;
  readonly isAsyncGenerator: boolean;
};

type ScopeContext = Context & { readonly exit: ScopeExit };

const FUNCTION_CONTEXT: Context = { loops: [], canRecover: false, exit: undefined, isAsyncGenerator: false };

const keepNewlines = (text: string): string => text.replace(/[^\n]/g, '');

const isUsing = (kind: string) => kind === 'using' || kind === 'await using';

/** Returns JavaScript that means the same. Code with a syntax error stays as it is, so that the engine reports it. */
export function closeScopes(code: string): string {
  try {
    return new Printer(code).print(parse(code, { ecmaVersion: 'latest', preserveParens: true }), FUNCTION_CONTEXT);
  } catch (error) {
    // The engine has a smaller stack than the host, so it also refuses code that is nested too deeply for us.
    if (error instanceof SyntaxError || error instanceof RangeError) return code;
    throw error;
  }
}

class Printer {
  private readonly code: string;
  private prefix = '$$';
  private nameCount = 0;

  constructor(code: string) {
    this.code = code;
    while (code.includes(this.prefix)) this.prefix += '$';
  }

  /** `labels` are those that the statement itself has. */
  print(node: AnyNode, context: Context, labels: readonly string[] = []): string {
    if (isClosure(node)) return this.printClosure(node);
    switch (node.type) {
      case 'LabeledStatement':
        return this.copy(node, (child) => this.print(child, context, [...labels, node.label.name]));
      case 'ForStatement':
      case 'ForInStatement':
      case 'ForOfStatement':
      case 'WhileStatement':
      case 'DoWhileStatement':
        return this.printLoop(node, context, labels);
      case 'TryStatement':
        return this.printTry(node, context);
      case 'BlockStatement':
        if (canLeak(node, node.body.flatMap(listLexicalNames), context)) return this.printBlock(node, context);
        break;
      case 'SwitchStatement': {
        const names = node.cases.flatMap(({ consequent }) => consequent.flatMap(listLexicalNames));
        if (canLeak(node, names, context)) return this.printSwitch(node, context);
        break;
      }
      case 'ContinueStatement': {
        const loop = context.loops.find(({ labels }) => !node.label || labels.includes(node.label.name));
        if (loop?.bodyLabel !== undefined) return `break ${loop.bodyLabel};${this.rebuild(node, () => '')}`;
        break;
      }
      case 'ReturnStatement': {
        // An async generator awaits the returned value, and a `catch` around the `return` must see it fail.
        if (context.exit === undefined || context.isAsyncGenerator) break;
        const argument = this.rebuild(node, (child) => this.print(child, context));
        return context.exit.printReturn(node.argument ? argument : `void 0${argument}`);
      }
    }
    return this.copy(node, (child) => this.print(child, context));
  }

  /** Prints the node's children, and the text between them as it is. */
  private copy(node: AnyNode, printChild: (child: AnyNode) => string, printGap = (gap: string) => gap): string {
    let text = '';
    let position = node.start;
    for (const child of listChildren(node)) {
      text += printGap(this.code.slice(position, child.start)) + printChild(child);
      position = child.end;
    }
    return text + printGap(this.code.slice(position, node.end));
  }

  /** Prints the node's children on their own lines, without the node's keywords and punctuation. */
  private rebuild(node: AnyNode, printChild: (child: AnyNode) => string): string {
    return this.copy(node, printChild, keepNewlines);
  }

  private createName(): string {
    return `${this.prefix}${++this.nameCount}`;
  }

  private printClosure(node: AnyNode): string {
    const isAsyncGenerator = 'generator' in node && node.async && node.generator;
    return this.copy(node, (child) => this.print(child, { ...FUNCTION_CONTEXT, isAsyncGenerator }));
  }

  private printScope(context: Context, printInside: (inner: ScopeContext) => string): string {
    const exit = new ScopeExit(this.createName());
    return exit.wrap(printInside({ ...context, exit }), context.exit);
  }

  /** A rewritten scope that consists of one block. */
  private printBlockScope(context: Context, printStatements: (inner: ScopeContext) => string): string {
    return this.printScope(context, (inner) => `{ ${inner.exit.guard(printStatements(inner))} }`);
  }

  private printBlock(node: BlockStatement, context: Context): string {
    return this.printBlockScope(context, (inner) => this.rebuild(node, (child) => this.printStatement(child, inner)));
  }

  private printSwitch(node: SwitchStatement, context: Context): string {
    return this.printScope(context, (inner) =>
      this.copy(node, (part) => {
        if (part.type !== 'SwitchCase') return this.print(part, inner);
        const { test } = part;
        // A `case` can't be inside a guard, so each has its own.
        const start = inner.exit.guardStart;
        const text = this.rebuild(part, (child) =>
          child === test ? `${this.print(child, inner)}: ${start}` : this.printStatement(child, inner),
        );
        return `${test ? 'case' : `default: ${start}`} ${text} ${inner.exit.guardEnd}`;
      }),
    );
  }

  private printTry(node: TryStatement, outer: Context): string {
    const context = { ...outer, canRecover: outer.loops.length > 0 };
    return this.copy(node, (part) => {
      if (part.type === 'CatchClause' && part.param) {
        // QuickJS skips the `finally` if the parameter's pattern throws.
        const canSkipFinally = node.finalizer && part.param.type !== 'Identifier';
        if (canSkipFinally || canLeak(part, listBoundNames(part.param), context))
          return this.printCatch(part, part.param, context);
      }
      // A `finally` has its own exit, so that it can't overwrite the value of a `return` that is under way.
      if (part === node.finalizer && context.exit !== undefined) return this.printBlock(part, context);
      return this.print(part, context);
    });
  }

  /** Moves the parameter inside the exit's label, so that a `break` closes it too. */
  private printCatch(node: CatchClause, parameter: Pattern, context: Context): string {
    const caught = this.createName();
    const block = this.printBlockScope(context, (inner) =>
      this.rebuild(node, (child) => {
        if (child !== parameter) return `{ ${inner.exit.guard(this.print(child, inner))} }`;
        // A plain name stays a `catch` parameter, because a `var` may redeclare that, but not a `let`.
        if (parameter.type === 'Identifier') return `try { throw ${caught}; } catch (${parameter.name})`;
        return this.printBinding('let', parameter, caught, inner);
      }),
    );
    return `catch (${caught}) ${block}`;
  }

  /** A statement directly inside a rewritten scope. */
  private printStatement(node: AnyNode, context: ScopeContext): string {
    const { exit } = context;
    if (node.type === 'FunctionDeclaration') return exit.declare(this.print(node, context));
    if (node.type === 'VariableDeclaration' && node.kind !== 'var') return this.printDeclaration(node, context);
    if (node.type !== 'ClassDeclaration' || !node.id) return this.print(node, context);
    // A class has a scope of its own. No `break` can close that, but the end of a function does.
    const definition = this.print(node, context);
    return this.printBinding('let', node.id, canSuspend(node) ? definition : `(() => ${definition})()`, context);
  }

  private printDeclaration(node: VariableDeclaration, context: ScopeContext): string {
    const { kind } = node;
    return this.rebuild(node, (declarator) => {
      const { id, init } = declarator as VariableDeclaration['declarations'][number];
      if (!init) return context.exit.declare(`${kind} ${this.print(id, context)};`);
      const newlines = keepNewlines(this.code.slice(id.end, init.start));
      return this.printBinding(kind, id, newlines + this.printValue(id, init, context), context);
    });
  }

  /** Computes the values inside a guard, and declares the variables after it. */
  private printBinding(kind: string, target: Pattern, value: string, context: ScopeContext): string {
    const { exit } = context;
    if (target.type === 'Identifier') {
      const assignment = `${exit.value} = ${value}; ${isUsing(kind) ? exit.addResource(kind) : ''}`;
      return assignment + exit.declare(`${kind === 'let' ? 'let' : 'const'} ${target.name} = ${exit.value};`);
    }
    const names = listBoundNames(target);
    // These variables must exist while the pattern runs, so they can't be constants.
    if (usesOwnVariables(target))
      return `${exit.declare(`let ${names.join()};`)} (${this.print(target, context)} = ${value});`;
    return exit.declareFields(kind, names, `${this.printFieldPattern(target, context)} = ${value}`);
  }

  /** Prints a pattern that assigns to the fields of the exit's `value`, instead of declaring variables. */
  private printFieldPattern(node: AnyNode, context: ScopeContext): string {
    const printPart = (part: AnyNode) => this.printFieldPattern(part, context);
    switch (node.type) {
      case 'Identifier':
        return `${context.exit.value}.${node.name}`;
      case 'Property':
        if (node.shorthand) return `${this.print(node.key, context)}: ${printPart(node.value)}`;
        return this.copy(node, (part) => (part === node.key ? this.print(part, context) : printPart(part)));
      case 'AssignmentPattern':
        return this.copy(node, (part) =>
          part === node.right ? this.printValue(node.left, part, context) : printPart(part),
        );
      default:
        return this.copy(node, printPart);
    }
  }

  /** An anonymous function takes its name from a property just as it does from the variable. */
  private printValue(target: Pattern, value: AnyNode, context: Context): string {
    const text = this.print(value, context);
    if (target.type !== 'Identifier' || !isAnonymousFunction(value)) return text;
    return `({ ${target.name}: ${text} }).${target.name}`;
  }

  private printLoop(node: Loop, context: Context, labels: readonly string[]): string {
    const names = listLexicalNames(findDeclaration(node));
    const needsExit = (node.type === 'ForOfStatement' && node.await) || canLeak(node, names, context);
    const needsLabel = needsExit || (node.type === 'ForStatement' && capturesAny(node, names));
    const bodyLabel = needsLabel ? this.createName() : undefined;
    const printBody = (around: Context) => {
      const body = this.print(node.body, { ...around, loops: [{ labels, bodyLabel }, ...context.loops] });
      return bodyLabel === undefined ? body : `${bodyLabel}: { ${body} }`;
    };
    if (!needsExit)
      return this.copy(node, (part) => (part === node.body ? printBody(context) : this.print(part, context)));

    return this.printBlockScope(context, (inner) => {
      const declaration = findDeclaration(node);
      if (declaration !== undefined && needsGuardedHead(node, declaration)) {
        return node.type === 'ForStatement'
          ? this.printCountingLoop(node, declaration, inner, printBody)
          : this.printIteratingLoop(node, declaration, inner, printBody);
      }
      return this.copy(node, (part) =>
        part === node.body ? `{ ${inner.exit.guard(printBody(inner))} }` : this.print(part, inner),
      );
    });
  }

  /** Moves the declaration of a `for … of` or `for … in` into the loop's body. */
  private printIteratingLoop(
    node: Loop,
    declaration: VariableDeclaration,
    context: ScopeContext,
    printBody: (around: Context) => string,
  ): string {
    const element = this.createName();
    const { id } = declaration.declarations[0]!;
    return this.copy(node, (part) => {
      if (part === declaration) return `const ${element}`;
      if (part !== node.body) return this.print(part, context);
      const body = this.printBlockScope(context, (inner) => {
        const binding = this.rebuild(declaration, () => this.printBinding(declaration.kind, id, element, inner));
        return binding + printBody(inner);
      });
      return `{ ${context.exit.guard(body)} }`;
    });
  }

  /** Moves the declaration of a `for (…; …; …)` before the loop, and its test and update into the loop's body. */
  private printCountingLoop(
    node: ForStatement,
    declaration: VariableDeclaration,
    context: ScopeContext,
    printBody: (around: Context) => string,
  ): string {
    const { exit } = context;
    const [isUpdateDue, isDone] = [this.createName(), this.createName()];
    const variables = `[${listLexicalNames(declaration).join()}]`;
    const printPart = (part: AnyNode | null | undefined, fallback: string) =>
      part ? this.getNewlinesBefore(part, node) + this.print(part, context) : fallback;

    const setup = this.getNewlinesBefore(declaration, node) + this.printDeclaration(declaration, context);
    // As in the original loop, each iteration has its own copy of a `let`.
    const copies = declaration.kind === 'let' ? `let ${variables} = ${exit.value}` : '';
    // The test is written before the update, to stay on its line, but this inner loop runs it afterwards.
    const test = `${isUpdateDue} || (${isDone} = !(${printPart(node.test, 'true')}), false)`;
    const head = `for (; ${test}; ${isUpdateDue} = false) (${printPart(node.update, '0')}); if (${isDone}) break;`;
    const body = exit.guard(head + this.getNewlinesBefore(node.body, node) + printBody(context));
    const start = `let ${isUpdateDue} = false, ${isDone}; ${exit.value} = ${variables};`;
    return `${setup} ${start} for (${copies}; ; ${isUpdateDue} = true) { ${body} }`;
  }

  private getNewlinesBefore(child: AnyNode, parent: AnyNode): string {
    const previous = listChildren(parent).findLast(({ end }) => end <= child.start);
    return keepNewlines(this.code.slice(previous?.end ?? parent.start, child.start));
  }
}

/** Whether a later iteration can overwrite one of the scope's variables while a closure still uses it. */
const canLeak = (scope: AnyNode, names: readonly string[], { canRecover }: Context): boolean =>
  canRecover && capturesAny(scope, names);

/** The block-scoped declaration in a loop's head. */
function findDeclaration(loop: Loop): VariableDeclaration | undefined {
  const [first] = listChildren(loop);
  return first?.type === 'VariableDeclaration' && first.kind !== 'var' ? first : undefined;
}

/** Whether the head itself can throw while the loop's variables are captured, or its async iterator is open. */
function needsGuardedHead(loop: Loop, declaration: VariableDeclaration): boolean {
  if (isUsing(declaration.kind)) return true;
  const hasPattern = declaration.declarations.some(({ id }) => id.type !== 'Identifier');
  if (loop.type === 'ForOfStatement' && loop.await) return hasPattern;
  const head = loop.type === 'ForStatement' ? [declaration, loop.test, loop.update] : [declaration];
  return head.some((part) => part && capturesAny(part, listLexicalNames(declaration)));
}
