import { type AnyNode, parse } from 'acorn';
import { RuleCodeError } from '../ruleCodeError.ts';
import { listChildren } from './syntaxTree.ts';

/** In a module, `await` is always a keyword. */
const OPTIONS = { ecmaVersion: 'latest', sourceType: 'module', locations: true } as const;

/** An `await` with an operand. Without one, it may be a variable's name, which a script allows. */
const AWAIT_OPERATOR = /^await\s*[\w$([{'"`]/;

type ParseError = Error & { readonly pos: number; readonly loc: { readonly line: number } };

/**
 * Throws for an `await` outside an async function, where QuickJS only says "expecting ';'".
 * `text` is JavaScript, inside the function that wraps a module.
 */
export function refuseStrayAwait(text: string): void {
  const error = text.includes('await') ? findParseError(text) : undefined;
  if (error === undefined || !AWAIT_OPERATOR.test(text.slice(error.pos))) return;
  // `void` fits wherever `await` does, and the spaces keep every position.
  const withoutAwait = text.replace(/(\bfor\s+)?\bawait\b/g, (_, loop) => (loop ? `${loop}     ` : 'void '));
  // The code has a different mistake too, which QuickJS will name.
  if (findParseError(withoutAwait)) return;
  const [, ...functions] = listFunctionsAround(parse(withoutAwait, OPTIONS), error.pos);
  const owner = functions.at(-1);
  if (owner === undefined) throw new RuleCodeError('`await` only works inside an `async` function.', error.loc.line);
  // Such as an `await` in a parameter's default.
  if ('async' in owner && owner.async) return;
  const name = owner.type === 'FunctionDeclaration' && owner.id ? ` \`${owner.id.name}\`` : '';
  const sentence = `\`await\` needs \`async\` in front of the function${name} on line ${owner.loc!.start.line}.`;
  throw new RuleCodeError(sentence, error.loc.line);
}

function findParseError(text: string): ParseError | undefined {
  try {
    parse(text, OPTIONS);
    return undefined;
  } catch (error) {
    return error as ParseError;
  }
}

/** The outermost first. */
function listFunctionsAround(node: AnyNode, position: number): readonly AnyNode[] {
  const child = listChildren(node).find(({ start, end }) => start <= position && position < end);
  const inner = child ? listFunctionsAround(child, position) : [];
  return node.type.includes('Function') ? [node, ...inner] : inner;
}
