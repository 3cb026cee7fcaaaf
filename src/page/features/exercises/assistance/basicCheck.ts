import { findUnknownNames } from './nameCheck.ts';
import type { CodeApi, Problem } from './protocol.ts';
import { findSyntaxError } from './syntaxCheck.ts';

/** The checks that need no types. A syntax error stands alone, because other errors would mostly follow from it. */
export function checkWithoutTypes(code: string, api: CodeApi): readonly Problem[] {
  const syntaxError = findSyntaxError(code);
  return syntaxError ? [syntaxError] : findUnknownNames(code, api);
}
