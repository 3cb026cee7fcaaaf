import type { Scenario } from '../scenarios/types.ts';

export const INCOMPLETE_REPLAY = 'This replay leaves out a part of its log that may hide a failure.';

/** Stands in for “Nothing went wrong”. */
export const NO_HARM_IN_PART = 'The replay shows no failure, but the part of the log that it leaves out may have one.';

/** A link or a scenario file has no report, so this flag stands for what the report says was left out. */
export const isIncompleteReplay = ({ start }: Scenario): boolean =>
  (start as { readonly isIncomplete?: boolean } | undefined)?.isIncomplete === true;
