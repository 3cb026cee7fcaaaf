/**
 * An error in a learner's code: one sentence, and the line number if known. The sentence follows "Line 3: ", so it may
 * start in lower case.
 */
export type CodeError = { readonly sentence: string; readonly line?: number };

/** Thrown when a learner's code fails to compile or to run. */
export class RuleCodeError extends Error {
  readonly mistake: CodeError;

  constructor(sentence: string, line?: number) {
    super(sentence);
    this.mistake = line === undefined ? { sentence } : { sentence, line };
  }
}
