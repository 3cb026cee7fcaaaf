import { sumBy } from '#common/utils/math.ts';
import type { FixOption } from '#engine/simulation/scenarios/fixRows.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { readAmount, readValue, WEIGHTS } from '../playback/scoreboard.ts';
import type { ForkPeriod } from './fork.ts';

/** What a change does to an outcome. If a harm is `postponed` or `moved`, its figure falls, but nobody is better off. */
export type FixVerdict = 'prevented' | 'improved' | 'unclear' | 'worsened' | 'postponed' | 'moved';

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
  readonly verdict: FixVerdict;
  /** For a `moved` harm: the one that has risen instead, or the work that is no longer done. */
  readonly movedTo?: Difference;
  /** The change is meant to improve it. */
  readonly isAim: boolean;
  /** The change is known to make it worse. */
  readonly isKnownCost: boolean;
};

export type FixAims = Pick<FixOption, 'improves' | 'worsens' | 'mayOnlyDelayHarm'>;

/** What is known of a change before it is measured. A repair chooses and replaces no option. */
export type Intent = {
  readonly chosen: readonly FixAims[];
  readonly replaced: readonly FixAims[];
  /** A later fault has struck one process or message, which the two runs had in different states. */
  readonly isConfounded: boolean;
};

const MIN_CLEAR_SHARE = 0.2;
/** A shift in timing alone decides whether the last job or two finish within the period. */
export const MIN_DONE_GAP = 3;
/** A count that has fallen is no gain if this share of its jobs ended up worse off, or only later. */
export const MIN_DISPLACED_SHARE = 0.5;

/**
 * Whether two amounts differ by more than chance. Any change shifts a run's random events, and the difference of two
 * counts, a and b, has the standard deviation √(a + b). An expected difference must reach one of those, and a surprise two.
 */
function differsClearly({ kind, step = 1, limit = 0 }: Outcome, a: number, b: number, isExpected: boolean): boolean {
  const larger = Math.max(a, b);
  const deviation = Math.sqrt((a + b) / step);
  const minGap = Math.max((MIN_CLEAR_SHARE * larger) / step, kind === 'done' ? MIN_DONE_GAP : 0);
  return larger >= limit && a !== b && Math.abs(a - b) / step >= Math.max((isExpected ? 1 : 2) * deviation, minGap);
}

export const isClearlySmaller = (outcome: Outcome, amount: number, other: number, isExpected = true): boolean =>
  amount < other && differsClearly(outcome, amount, other, isExpected);

/** Judges a change by each outcome. `own` is the run with it. */
export function compare(
  outcomes: readonly Outcome[],
  own: ForkPeriod,
  other: ForkPeriod,
  intent: Intent,
): readonly Difference[] {
  const differences = outcomes.map((outcome) => compareOutcome(outcome, own, other, intent));
  const work = differences.filter(({ outcome }) => outcome.kind === 'done');
  const servesNobody = work.every(({ amount, other }) => amount + other === 0);
  const isRepair = intent.chosen.length === 0;
  const mayOnlyDelayHarm = intent.chosen.some((option) => option.mayOnlyDelayHarm);
  const moreDone = sumBy(work, ({ amount, other }) => amount - other);
  const hasStopped = own.hasStopped || work.every(({ amount }) => amount === 0);
  const stuckBacklogs = outcomes.filter(
    (outcome) => isJobBacklog(outcome) && (hasStopped || !isClearing(outcome, own)),
  );
  const moreUnfinished = sumBy(stuckBacklogs, (backlog) => readEnd(backlog, own) - readEnd(backlog, other));
  const stopsWork = hasStopped && !other.hasStopped && (own.hasStopped || (!isRepair && moreDone <= -MIN_DONE_GAP));

  function discountIfMoot(difference: Difference): Difference {
    const { outcome, amount, other, gain } = difference;
    // If every job fails in both runs, they differ only in how soon.
    const failsAnyway = outcome.kind === 'failed' && servesNobody && amount > 0 && other > 0;
    // A job isn't saved until it's done. Before that, it has only moved to the backlog.
    const isLeftUndone =
      countsUndoneJobs(outcome) && (own.hasStopped || (!isRepair && moreUnfinished >= MIN_DISPLACED_SHARE * gain));
    const isPutOff = (mayOnlyDelayHarm || isLeftUndone) && moreDone < MIN_CLEAR_SHARE * gain;
    if (gain > 0 && (failsAnyway || isPutOff)) return { ...difference, gain: 0, verdict: 'postponed' };
    // Less load finishes fewer jobs, which is no loss.
    const isLessLoad = isRepair && outcome.kind === 'done';
    // A repair that lets work in again only moves its wait to where a meter sees it.
    const isUncoveredWait = isRepair && outcome.kind === 'waiting' && differences.some(servesMore);
    const isMoot = gain < 0 && (failsAnyway || isLessLoad || isUncoveredWait);
    return isMoot ? { ...difference, gain: 0, verdict: 'unclear' } : difference;
  }
  const relevant = differences.map(discountIfMoot);
  return relevant.map((difference) => {
    // A system that does nothing makes no mistakes, so no figure outweighs that.
    const isIdleGain = stopsWork && differences.some(({ outcome, gain }) => outcome === difference.outcome && gain > 0);
    const movedTo = isIdleGain ? work[0] : findDisplacement(difference, relevant, intent, moreDone);
    return movedTo ? { ...difference, gain: 0, verdict: 'moved', movedTo } : difference;
  });
}

const isJobBacklog = ({ kind, unit }: Outcome): boolean => kind === 'waiting' && unit === undefined;

const readEnd = (outcome: Outcome, { end, to }: ForkPeriod): number => readValue(outcome, end ?? to);

/** Whether a backlog ends within its limit, or clearly below its peak. */
const isClearing = (backlog: Outcome, period: ForkPeriod): boolean =>
  readEnd(backlog, period) < Math.max(backlog.limit!, (1 - MIN_CLEAR_SHARE) * readValue(backlog, period.to));

export const countsUndoneJobs = ({ kind, unit }: Outcome): boolean =>
  (kind === 'refused' || kind === 'failed') && unit === undefined;

/** Where the jobs went, if a figure is better only because they fared no better, as when they're lost instead of dead-lettered. */
function findDisplacement(
  improved: Difference,
  all: readonly Difference[],
  intent: Intent,
  moreDone: number,
): Difference | undefined {
  const { kind, unit, isOverload } = improved.outcome;
  if (improved.gain <= 0 || kind === 'done') return undefined;
  // A fix can accept a wrong result on purpose, such as a stale read instead of none. A repair only uncovers one.
  const acceptsWrongResults = improved.isAim || intent.chosen.length === 0;
  const harmKinds: readonly Outcome['kind'][] = acceptsWrongResults
    ? ['refused', 'failed']
    : ['refused', 'failed', 'wrong'];
  const harms = all.filter((other) => other !== improved && harmKinds.includes(other.outcome.kind));
  const findLargest = (candidates: readonly Difference[]) => candidates.toSorted((a, b) => getGap(b) - getGap(a))[0];
  // A client is no better off if its job is rejected instead of timing out, unless that has ended the waiting.
  const failsAsOften = sumBy(harms, getGap) >= (1 - MIN_CLEAR_SHARE) * improved.gain;
  const endsWaiting = all.some(({ outcome, verdict }) => outcome.kind === 'waiting' && verdict === 'prevented');
  if (isOverload && failsAsOften && !endsWaiting && moreDone < MIN_CLEAR_SHARE * improved.gain)
    return findLargest(harms);

  const worse = harms.filter(({ outcome }) => WEIGHTS[outcome.kind] > WEIGHTS[kind]);
  const movedCount = sumBy(worse, getGap);
  if (movedCount <= Math.max(0, moreDone)) return undefined;
  const countsJobs = unit === undefined && kind !== 'internal';
  const isMoved = countsJobs ? movedCount >= MIN_DISPLACED_SHARE * improved.gain : worse.some(({ gain }) => gain < 0);
  return isMoved ? findLargest(worse) : undefined;
}

function compareOutcome(outcome: Outcome, own: ForkPeriod, without: ForkPeriod, intent: Intent): Difference {
  const { id, kind, step = 1, limit = 1, floor = 0 } = outcome;
  const lists = (options: readonly FixAims[], key: 'improves' | 'worsens') =>
    options.some((option) => option[key]?.includes(id));
  const isAim = lists(intent.chosen, 'improves');
  const isKnownCost = lists(intent.chosen, 'worsens') || (lists(intent.replaced, 'improves') && !isAim);
  const measured = measure(outcome, own, without, isKnownCost);
  const { amount, other, leftover, sharedLeftover } = measured;
  const gain = (kind === 'done' ? amount - other : other - amount) / step;
  const isExpected = gain > 0 ? isAim || intent.chosen.length === 0 || lists(intent.replaced, 'worsens') : isKnownCost;

  const isClear = differsClearly(outcome, amount, other, isExpected);
  // One freeze can make a long wait in one run alone, so that is no cost, even of a fix that is known to delay work.
  const isLongerWait = gain < 0 && outcome.limit !== undefined && outcome.unit === 'ms';
  const isAttributable = !intent.isConfounded || (isExpected && !isLongerWait);
  // Setting leftovers apart must not make a gain that the meters don't show.
  const isOnlyApparent =
    gain > 0 && leftover > 0 && amount + leftover > (1 - MIN_CLEAR_SHARE) * (other + sharedLeftover);
  const difference = { outcome, ...measured, isAim, isKnownCost };
  if (!isClear || !isAttributable || isOnlyApparent || amount < floor)
    return { ...difference, gain: 0, verdict: 'unclear' };
  if (gain < 0) return { ...difference, gain, verdict: 'worsened' };
  return { ...difference, gain, verdict: kind !== 'done' && amount < limit ? 'prevented' : 'improved' };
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
