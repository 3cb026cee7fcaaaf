import { sumBy } from '#common/utils/math.ts';
import type { FixOption } from '#engine/simulation/scenarios/fixRows.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { readAmount, readValue, WEIGHTS } from '../playback/scoreboard.ts';
import type { ForkPeriod } from './fork.ts';

/** An outcome in the run with a change, and in the run without it. Totals count from the change. */
export type Difference = {
  readonly outcome: Outcome;
  readonly amount: number;
  readonly other: number;
  /** Cases whose work was already under way at the change. They are not in `amount`. */
  readonly leftover: number;
  /** How many of those the other run has too. They are not in `other`. */
  readonly sharedLeftover: number;
  /** In the outcome's steps: negative if worse, and 0 within chance. */
  readonly gain: number;
  /** The change is meant to improve it. */
  readonly isAim: boolean;
  /** The change is known to make it worse. */
  readonly isKnownCost: boolean;
};

/** What is known of a change before it is measured. A repair chooses and replaces no option. */
export type Intent = {
  readonly chosen: readonly FixOption[];
  readonly replaced: readonly FixOption[];
  /** A later fault has struck one process or message, which the two runs had in different states. */
  readonly isConfounded: boolean;
};

const MIN_CLEAR_SHARE = 0.2;
/** A shift in timing alone decides whether the last job or two finish within the period. */
const MIN_DONE_GAP = 3;
/** A count that has fallen is no gain if this share of its jobs ended up worse off. */
const MIN_MOVED_SHARE = 0.5;

export function compare(
  outcomes: readonly Outcome[],
  own: ForkPeriod,
  other: ForkPeriod,
  intent: Intent,
): readonly Difference[] {
  const differences = outcomes.map((outcome) => compareOutcome(outcome, own, other, intent));
  const servesNobody = differences.every(
    ({ outcome, amount, other }) => outcome.kind !== 'done' || amount + other === 0,
  );
  const mayOnlyDelayHarm = intent.chosen.some((option) => option.mayOnlyDelayHarm);
  const moreDone = sumBy(differences, ({ outcome, amount, other }) => (outcome.kind === 'done' ? amount - other : 0));

  function isMoot({ outcome, amount, other, gain }: Difference): boolean {
    // A harm that is only put off gets no job done instead.
    if (gain > 0 && mayOnlyDelayHarm && moreDone < MIN_CLEAR_SHARE * gain) return true;
    // Less load finishes fewer jobs, which is no loss.
    if (outcome.kind === 'done') return gain < 0 && intent.chosen.length === 0;
    // A repair that lets work in again only moves its wait to where a meter sees it.
    if (outcome.kind === 'waiting') return gain < 0 && intent.chosen.length === 0 && differences.some(servesMore);
    // If every job fails in both runs, they differ only in how soon.
    return outcome.kind === 'failed' && servesNobody && amount > 0 && other > 0;
  }
  const relevant = discount(differences, isMoot);
  return discount(relevant, (difference) => isMovedToWorseOutcome(difference, relevant, intent, moreDone));
}

const discount = (
  differences: readonly Difference[],
  matches: (difference: Difference) => boolean,
): readonly Difference[] =>
  differences.map((difference) => (matches(difference) ? { ...difference, gain: 0 } : difference));

/** Whether a figure is better only because its jobs had a worse outcome, as when they're lost instead of dead-lettered. */
function isMovedToWorseOutcome(
  improved: Difference,
  all: readonly Difference[],
  intent: Intent,
  moreDone: number,
): boolean {
  const { kind, unit } = improved.outcome;
  if (improved.gain <= 0 || kind === 'done') return false;
  // A fix can accept a wrong result on purpose, such as a stale read instead of none. A repair only uncovers one.
  const acceptsWrongResults = improved.isAim || intent.chosen.length === 0;
  const harmKinds: readonly Outcome['kind'][] = acceptsWrongResults
    ? ['refused', 'failed']
    : ['refused', 'failed', 'wrong'];
  const worse = all.filter(({ outcome }) => harmKinds.includes(outcome.kind) && WEIGHTS[outcome.kind] > WEIGHTS[kind]);
  const movedCount = sumBy(worse, getGap);
  if (movedCount <= Math.max(0, moreDone)) return false;
  const countsJobs = unit === undefined && kind !== 'internal';
  return countsJobs ? movedCount >= MIN_MOVED_SHARE * improved.gain : worse.some(({ gain }) => gain < 0);
}

function compareOutcome(outcome: Outcome, own: ForkPeriod, without: ForkPeriod, intent: Intent): Difference {
  const { id, kind, step = 1, limit = 0, floor = 0 } = outcome;
  const lists = (options: readonly FixOption[], key: 'improves' | 'worsens') =>
    options.some((option) => option[key]?.includes(id));
  const isAim = lists(intent.chosen, 'improves');
  const isKnownCost = lists(intent.chosen, 'worsens') || (lists(intent.replaced, 'improves') && !isAim);
  const measured = measure(outcome, own, without, isKnownCost);
  const { amount, other, leftover, sharedLeftover } = measured;
  const gain = (kind === 'done' ? amount - other : other - amount) / step;
  const isExpected = gain > 0 ? isAim || intent.chosen.length === 0 || lists(intent.replaced, 'worsens') : isKnownCost;

  // The difference of two counts of chance events, a and b, has the standard deviation √(a + b). Any change shifts a
  // run's chance events, so an unexpected difference needs two of those.
  const deviation = Math.sqrt((amount + other) / step);
  const larger = Math.max(amount, other);
  const minGap = Math.max((MIN_CLEAR_SHARE * larger) / step, kind === 'done' ? MIN_DONE_GAP : 0);
  const isClear = Math.abs(gain) >= Math.max((isExpected ? 1 : 2) * deviation, minGap);
  // One freeze can make a long wait in one run alone, so that is no cost, even of a fix that is known to delay work.
  const isLongerWait = gain < 0 && outcome.limit !== undefined && outcome.unit === 'ms';
  const isAttributable = !intent.isConfounded || (isExpected && !isLongerWait);
  // Setting leftovers apart must not make a gain that the meters don't show.
  const isOnlyApparent =
    gain > 0 && leftover > 0 && amount + leftover > (1 - MIN_CLEAR_SHARE) * (other + sharedLeftover);
  const counts = isClear && isAttributable && !isOnlyApparent && larger >= limit && amount >= floor;
  return { outcome, ...measured, gain: counts ? gain : 0, isAim, isKnownCost };
}

function measure(outcome: Outcome, own: ForkPeriod, without: ForkPeriod, isKnownCost: boolean) {
  const [amount, other] = [readAmount(outcome, own), readAmount(outcome, without)];
  // A total can fall, as dead letters do in a redrive. Then what remains is compared.
  if (amount < 0 || other < 0)
    return {
      amount: readValue(outcome, own.to),
      other: readValue(outcome, without.to),
      leftover: 0,
      sharedLeftover: 0,
    };
  const ownLeftover = own.to.leftovers.get(outcome.id) ?? 0;
  const shared = Math.min(ownLeftover, without.to.leftovers.get(outcome.id) ?? 0);
  // A fix answers for what it does on purpose, such as skipping the record that was already failing.
  const leftover = isKnownCost ? shared : ownLeftover;
  return { amount: amount - leftover, other: other - shared, leftover, sharedLeftover: shared };
}

export const servesMore = ({ outcome, gain }: Difference): boolean => outcome.kind === 'done' && gain > 0;

export const weigh = ({ outcome, gain }: Difference): number => WEIGHTS[outcome.kind] * gain;

/** The changed run's figure minus the other run's. That is the gap between the two numbers on a meter. */
export const getGap = ({ amount, leftover, other, sharedLeftover }: Difference): number =>
  Math.round(amount + leftover) - Math.round(other + sharedLeftover);
