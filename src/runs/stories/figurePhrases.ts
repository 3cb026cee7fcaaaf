import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import type { Difference } from '../forks/comparison.ts';
import { describeFigure, getOutcomeName } from '../playback/scoreboard.ts';
import type { FixEffect } from './effects.ts';
import { isHarm, isLevel } from './harms.ts';
import type { Replays } from './replays.ts';

/** A figure at one moment: "3 duplicates", "no duplicates", "a wait of 3 s". */
export const describeAmount = (outcome: Outcome, amount: number): string =>
  amount === 0 ? `no ${getOutcomeName(outcome)}` : describeFigure(outcome, amount);

/** A total, or the peak of a level: "3 duplicates", "a peak backlog of 39 unfinished jobs", "a peak wait of 3 s". */
export function describeHarm(outcome: Outcome, amount: number): string {
  if (!isLevel(outcome) || !isHarm(outcome) || amount === 0) return describeAmount(outcome, amount);
  if (outcome.unit) return `a peak ${outcome.noun} of ${formatOutcome(outcome, amount)}`;
  return `a peak backlog of ${describeFigure(outcome, amount)}`;
}

/** A harm as an event, in everyday words: "11 jobs were lost", or if it `isSmall`, "only 2 jobs were lost". */
export function tellHarm(outcome: Outcome, amount: number, isSmall = false): string {
  const { words } = outcome;
  if (words === undefined) return `the run had ${describeHarm(outcome, amount)}`;
  const { event, none, one, noun = 'job' } = words;
  if (amount === 0 && none) return none;
  if (amount === 1 && one) return one;
  const figure = outcome.unit ? formatOutcome(outcome, amount) : formatCounted(amount, noun);
  const isBacklog = isLevel(outcome) && outcome.unit === undefined;
  const [usual, small] = isBacklog ? ['up to ', 'at most '] : ['', 'only '];
  const subject = amount === 0 ? `no ${noun}s` : `${isSmall ? small : usual}${figure}`;
  return event.replace('{}', subject).replace('{were}', amount === 1 ? 'was' : 'were');
}

/** What becomes of a job that a fix only seems to save. */
export function describeEndlessWait({ run }: Pick<Replays, 'run'>, { endlessWait }: FixEffect): string | undefined {
  if (endlessWait === undefined) return undefined;
  const isPoisoned = run.scenario.script.some(({ parameter }) => parameter === 'poisonItems');
  const wait = formatOutcome(endlessWait.outcome, endlessWait.amount);
  return isPoisoned
    ? `But a bad job can never succeed, so it was still being tried after ${wait}.`
    : `But a job still wasn’t done after ${wait}.`;
}

/** A bare figure after one that has named the outcome. */
export const formatOther = (outcome: Outcome, amount: number): string =>
  amount === 0 ? 'none' : formatOutcome(outcome, amount);

/** "30 rejected jobs", "8 workers instead of 2". */
export const describeContrast = ({ outcome, amount, other }: Difference): string =>
  `${describeHarm(outcome, amount)}${other === 0 ? '' : ` instead of ${formatOutcome(outcome, other)}`}`;

/** What a chart measures: "Timeouts", "The longest wait". */
export function getFigureTitle(outcome: Outcome): string {
  if (isLevel(outcome) && outcome.unit) return `The longest ${outcome.noun}`;
  return capitalize(getOutcomeName(outcome));
}

/** A harm that has been mentioned: "the timeouts", "the lost job", "the backlog", "the wait". */
export function nameHarm(outcome: Outcome, amount: number): string {
  if (isLevel(outcome) && outcome.unit === undefined) return 'the backlog';
  return `the ${amount === 1 ? outcome.noun : getOutcomeName(outcome)}`;
}

/** A harm without its size: "timeouts", "a backlog", "long waits". */
export function nameTrouble(outcome: Outcome): string {
  if (!isLevel(outcome)) return getOutcomeName(outcome);
  return outcome.unit ? `long ${outcome.noun}s` : 'a backlog';
}

export const joinSentences = (...sentences: readonly (string | false | undefined)[]): string | undefined =>
  sentences.filter(Boolean).join(' ') || undefined;
