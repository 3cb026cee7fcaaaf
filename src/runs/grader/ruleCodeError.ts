/**
 * An error in a learner's code: one sentence, and the line number if known. The sentence follows "Line 3: ", so it may
 * start in lower case.
 */
export type CodeError = {
  readonly sentence: string;
  readonly line?: number;
  /** The page stopped waiting. That says nothing about the code, so the same code can be run again. */
  readonly isTimeout?: true;
};

/** Thrown when a learner's code fails to compile or to run. */
export class RuleCodeError extends Error {
  readonly mistake: CodeError;

  constructor(sentence: string, line?: number) {
    super(sentence);
    this.mistake = line === undefined ? { sentence } : { sentence, line };
  }
}
