import type { Mistake } from './news.ts';

/** Thrown when a learner's code fails to compile or to run. */
export class RuleMistake extends Error {
  readonly mistake: Mistake;

  constructor(sentence: string, line?: number) {
    super(sentence);
    this.mistake = line === undefined ? { sentence } : { sentence, line };
  }
}
