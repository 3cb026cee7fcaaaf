import { parse } from 'acorn';
import { capitalize } from '#common/utils/text.ts';
import { RuleCodeError } from '#runs/grader/ruleCodeError.ts';
import { transpile } from '#runs/grader/sandbox/transpile.ts';
import type { Problem } from './protocol.ts';

/** It uses the grader's own transpiler, so a mark says what *Run* would say. Only the first error counts. */
export function findSyntaxError(code: string): Problem | undefined {
  try {
    // The transpiler leaves some errors to the engine, such as a name that is declared twice.
    parse(transpile(code).textBeforeRewrite, { ecmaVersion: 'latest' });
    return undefined;
  } catch (error) {
    if (error instanceof RuleCodeError) return markLine(code, error.mistake.line, capitalize(error.message));
    if (!(error instanceof SyntaxError)) return undefined;
    const { loc } = error as SyntaxError & { readonly loc?: { readonly line: number } };
    return markLine(code, loc?.line, error.message.replace(/ \(\d+:\d+\)$/, '.').replaceAll("'", '`'));
  }
}

/** Transpiling keeps the lines but not the columns. An error in a blank line marks the last text before it. */
function markLine(code: string, line = 1, sentence: string): Problem {
  const before = code.split('\n').slice(0, line).join('\n').trimEnd();
  const text = before.slice(before.lastIndexOf('\n') + 1).trimStart();
  return { kind: 'syntax', from: before.length - text.length, to: before.length, sentence };
}
