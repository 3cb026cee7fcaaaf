import { capitalize, formatList } from '#common/utils/text.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { describeFigure, getOutcomeName } from '../playback/scoreboard.ts';
import type { Harm } from './findings.ts';
import type { Contrast } from './fixes.ts';
import { isHarm, isLevel } from './thresholds.ts';

/** A figure at one moment: "3 duplicates", "no duplicates", "a wait of 3 s". */
export const describeAmount = (outcome: Outcome, amount: number): string =>
  amount === 0 ? `no ${getOutcomeName(outcome)}` : describeFigure(outcome, amount);

/** A total, or the peak of a level: "3 duplicates", "a peak backlog of 39 unfinished jobs", "a peak wait of 3 s". */
export function describeHarm(outcome: Outcome, amount: number): string {
  if (!isLevel(outcome) || !isHarm(outcome) || amount === 0) return describeAmount(outcome, amount);
  if (outcome.unit) return `a peak ${outcome.noun} of ${formatOutcome(outcome, amount)}`;
  return `a peak backlog of ${describeFigure(outcome, amount)}`;
}

export const describeHarms = (harms: readonly Harm[]): string =>
  formatList(harms.map(({ outcome, amount }) => describeHarm(outcome, amount)));

/** A bare figure after one that has named the outcome. */
export const formatOther = (outcome: Outcome, amount: number): string =>
  amount === 0 ? 'none' : formatOutcome(outcome, amount);

/** "30 rejected jobs", "8 workers at the end instead of 2". */
export function describeContrast({ outcome, amount, other, atEnd }: Contrast): string {
  const isAtEnd = atEnd && (isLevel(outcome) || outcome.describeRemaining !== undefined);
  const figure = isAtEnd ? `${describeAmount(outcome, amount)} at the end` : describeHarm(outcome, amount);
  return other === 0 ? figure : `${figure} instead of ${formatOutcome(outcome, other)}`;
}

/** What the bars measure: "Timeouts", "The longest wait". */
export function getFigureTitle(outcome: Outcome, isPeak: boolean): string {
  if (isLevel(outcome) && outcome.unit) return `The longest ${outcome.noun}`;
  return `${capitalize(getOutcomeName(outcome))}${isPeak ? ' at the peak' : ''}`;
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

/** Why a smaller figure is no gain. */
export function describeDisplacement(evidence: Contrast): string {
  const { outcome, amount, other } = evidence;
  if (outcome.kind !== 'done') return `the fix brings ${describeContrast(evidence)}`;
  if (amount < other) return `the fix gets less done: ${describeContrast(evidence)}`;
  return amount === other
    ? 'the fix gets no more done'
    : `the fix gets hardly more done: ${describeContrast(evidence)}`;
}

/** What rises from one figure to another: "the number of timeouts", "the peak backlog", "the downtime". */
export function nameFigure(outcome: Outcome): string {
  if (isLevel(outcome)) return outcome.unit ? `the longest ${outcome.noun}` : 'the peak backlog';
  return `the ${outcome.unit ? '' : 'number of '}${getOutcomeName(outcome)}`;
}

export const joinSentences = (...sentences: readonly (string | false | undefined)[]): string | undefined =>
  sentences.filter(Boolean).join(' ') || undefined;
