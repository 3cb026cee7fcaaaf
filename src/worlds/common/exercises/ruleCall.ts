import type { CheckFailure } from '#engine/narration/entries.ts';
import type { Address, Json, Micros } from '#engine/simulation/kernel/types.ts';

/** One question that a process asked a learner's rule, and the answer. */
export type RuleCall<Question = Json, Answer = Json> = {
  readonly atMicros: Micros;
  readonly address: Address;
  readonly question: Question;
  readonly answer: Answer;
};

export const getCallsUntil = <Call extends RuleCall>(calls: readonly Call[], untilMicros: Micros): readonly Call[] =>
  calls.filter(({ atMicros }) => atMicros <= untilMicros);

/** Adds what the rule did, if that is known, to a failure's account of the harm. */
export const withMistake = (failure: CheckFailure, mistake: string | undefined): CheckFailure =>
  mistake === undefined ? failure : { ...failure, caption: failure.because, because: `${failure.because} ${mistake}` };
