import { transform } from 'sucrase';
import { RuleCodeError } from '../ruleCodeError.ts';

type SucraseError = Error & { readonly pos?: number; readonly loc?: { readonly line: number } };

/** Transpiles a learner's TypeScript to JavaScript, preserving line numbers. */
export function transpileRule(code: string): string {
  try {
    return transform(code, {
      transforms: ['typescript', 'imports'],
      disableESTransforms: true,
      preserveDynamicImport: true,
    }).code;
  } catch (error) {
    const { message, pos, loc } = error as SucraseError;
    if (loc === undefined) throw new RuleCodeError('This is not valid TypeScript.');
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
    : `${message.charAt(0).toLowerCase()}${message.slice(1).replace(/ \(\d+:\d+\)$/, '')}.`;
}
