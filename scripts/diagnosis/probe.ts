import type { Diagnosis } from '#engine/narration/fix.ts';
import { type Answer, formatAnswer } from '#engine/narration/why.ts';

/** One played run with its answer, as plain data. */
export type Probe = {
  readonly link: string;
  /** As a user reads it. */
  readonly answer: readonly string[];
  readonly failureIds: readonly (string | undefined)[];
  /** For each law that applies: what is wrong, or the empty string if it holds. */
  readonly laws: { readonly [law: string]: string };
};

export class Laws {
  readonly problems: { [law: string]: string } = {};

  /** A law keeps its first problem. */
  check(law: string, problem: string | false | undefined): void {
    this.problems[law] ||= problem || '';
  }

  /** These two count the answers that admit not to know. They are no faults, but should be rare. */
  checkIsNamed({ failure, isOnlyPresent }: Diagnosis): void {
    this.check('e no standard fix', failure === undefined && 'no failure is named');
    this.check('h only present', isOnlyPresent && `possibly ${failure?.id}`);
  }
}

export const describeAnswer = (answer: Answer | undefined): Pick<Probe, 'answer' | 'failureIds'> => ({
  answer: answer === undefined ? [] : formatAnswer(answer),
  failureIds: answer?.failures?.map(({ failure }) => failure?.id) ?? [],
});
