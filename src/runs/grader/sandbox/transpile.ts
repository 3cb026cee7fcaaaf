import type { JSValueHandle, QuickJS } from 'quickjs-wasi';
import { type Options, transform } from 'sucrase';
import { uncapitalize } from '#common/utils/text.ts';
import { RuleCodeError } from '../ruleCodeError.ts';
import { closeScopes } from './closeScopes.ts';
import { type Loops, type LoopTracker, stampLoops } from './loops.ts';
import { refuseStrayAwait } from './strayAwait.ts';
import { findUnclosedBracket } from './unclosedBracket.ts';

/**
 * Limit on interrupt handler calls: about a million steps. A count instead of a timeout, so that every device gives the
 * same verdict.
 */
const MAX_INTERRUPT_POLLS = 100;
export const STEP_LIMIT = 'the limit of about 1,000,000 steps';
/**
 * Every jump or call is a step, and `closeScopes` adds a jump for each declaration that it guards. A larger allowance
 * would delay the message about an endless loop by several seconds.
 */
const REWRITTEN_STEP_FACTOR = 4;

/** A learner's code, as a JavaScript function that fills its parameter `exports`. */
export type Module = {
  readonly text: string;
  readonly textBeforeRewrite: string;
  readonly loops: Loops;
  readonly maxInterruptPolls: number;
};

/** Transpiles a learner's TypeScript to JavaScript, preserving line numbers. `instrument` must preserve them too. */
export function transpile(code: string, instrument = (text: string) => text): Module {
  // The wrapper opens on the code's first line.
  const wrapped = `(function (exports) {${stripTypes(code)}\n})`;
  refuseStrayAwait(wrapped);
  const textBeforeRewrite = instrument(wrapped);
  const { text: stamped, loops } = stampLoops(textBeforeRewrite);
  const text = closeScopes(stamped);
  const factor = text === stamped ? 1 : REWRITTEN_STEP_FACTOR;
  return { text, textBeforeRewrite, loops, maxInterruptPolls: MAX_INTERRUPT_POLLS * factor };
}

/** Returns the module's function. The rewrite nests code more deeply, and that alone must not get it refused. */
export function loadModule(vm: QuickJS, module: Module, fileName: string, { stamps }: LoopTracker): JSValueHandle {
  try {
    return vm.callFunction(vm.evalCode(`(${module.loops.variable}) => ${module.text}`, fileName), vm.undefined, stamps);
  } catch {
    return vm.evalCode(module.textBeforeRewrite, fileName);
  }
}

type SucraseError = Error & { readonly pos?: number; readonly loc?: { readonly line: number } };

const OPTIONS: Options = {
  transforms: ['typescript', 'imports'],
  disableESTransforms: true,
  preserveDynamicImport: true,
};

function findError(code: string): SucraseError | undefined {
  try {
    transform(code, OPTIONS);
    return undefined;
  } catch (error) {
    return error as SucraseError;
  }
}

/** Sucrase backtracks from an error in an arrow function's body, and blames the `=>`. So this parses the body alone. */
function findInnermostError(code: string, error: SucraseError): SucraseError {
  const { pos = 0 } = error;
  if (!code.startsWith('=>', pos)) return error;
  const header = code.slice(0, pos + '=>'.length);
  const isArrowMisplaced = findError(`${header} {}`)?.pos === pos;
  const body = header.replace(/./g, ' ') + code.slice(header.length);
  const inner = isArrowMisplaced ? undefined : findError(body);
  return inner ? findInnermostError(body, inner) : error;
}

function stripTypes(code: string): string {
  try {
    return transform(code, OPTIONS).code;
  } catch (error) {
    const { message, pos, loc } = findInnermostError(code, error as SucraseError);
    if (loc === undefined) throw new RuleCodeError('This is not valid TypeScript.');
    const bracket = message.startsWith('Unexpected token') ? findUnclosedBracket(code) : undefined;
    const isNamedByParser = bracket?.line === loc.line && /expected "[)\]}]"/.test(message);
    if (bracket && !isNamedByParser) throw new RuleCodeError(bracket.sentence, bracket.line);
    throw new RuleCodeError(describeSyntaxError(message, code.slice(pos)), loc.line);
  }
}

function describeSyntaxError(message: string, rest: string): string {
  const expected = /expected "(.+)"/.exec(message)?.[1];
  if (expected !== undefined) return `expected \`${expected}\`.`;
  const [found] = /^(?:\w+|\S)/.exec(rest.trimStart()) ?? [];
  if (found === undefined) return 'the code ends too early. Is a `}` missing?';
  return message.startsWith('Unexpected token')
    ? `unexpected \`${found}\`.`
    : `${uncapitalize(message).replace(/ \(\d+:\d+\)$/, '')}.`;
}
