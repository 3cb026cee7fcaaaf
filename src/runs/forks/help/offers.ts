import { sumBy } from '#common/utils/math.ts';
import { getStrength } from '#engine/simulation/scenarios/fixRows.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import type { PlaygroundAlarm } from '#worlds/common/picture/playground.ts';
import { isFelt, listTroubles, readAmount, WEIGHTS } from '../../playback/scoreboard.ts';
import { compare, type Difference, getGap, servesMore, weigh } from '../comparison.ts';
import { type Effect, isNewHarm, selectEffect, withoutInternalGains } from '../effect.ts';
import type { Move } from './moves.ts';
import type { Trial } from './trials.ts';

const MAX_OFFERS = 3;
/** Fewer or smaller moves do as well if they achieve this share. */
const MIN_EQUAL_SHARE = 0.9;

/** What *Why?* asks about. */
export type Topic = {
  readonly asked: Outcome | undefined;
  /** Set if the question is about a state, such as having no leader. */
  readonly state: PlaygroundAlarm | undefined;
  /** False for a meter with which nothing is wrong. */
  readonly isHarm: boolean;
};

/** A trial, compared with the one without moves. */
export type Offer = Trial & {
  readonly differences: readonly Difference[];
  readonly effect: Effect;
  /** It ends the asked state, which would otherwise last. */
  readonly endsState: boolean;
  /** The weighted sum of its gains and costs. */
  readonly score: number;
};

/** What offers are judged against. */
export type Baseline = Topic & {
  readonly outcomes: readonly Outcome[];
  readonly untouched: Trial;
};

export function toOffer(trial: Trial, { outcomes, untouched, asked, state }: Baseline): Offer {
  const differences = compare(outcomes, trial, untouched, {
    chosen: trial.moves.flatMap(({ setting }) => setting?.option ?? []),
    replaced: trial.moves.flatMap(({ replaced }) => replaced ?? []),
    isConfounded: false,
  });
  // An internal figure costs a client nothing.
  const counted = differences.filter(({ outcome, gain }) => gain > 0 || isFelt(outcome));
  // A state, such as a second leader, can outlast the clients' trouble. Then ending it is a gain.
  const isAboutClients = asked && isFelt(asked) && (!state || listTroubles(outcomes, untouched).some(isFelt));
  const { gain, cost } = selectEffect(isAboutClients ? withoutInternalGains(differences) : differences, asked);
  const setOff = isRepair(trial) ? differences.find(isSetOffByRepair) : undefined;
  const endsState = state !== undefined && untouched.to.states.includes(state) && !trial.to.states.includes(state);
  return { ...trial, differences, effect: { gain, cost: cost ?? setOff }, endsState, score: sumBy(counted, weigh) };
}

/** Ending a fault can do a harm that is too small to be clear but is no chance, as when a worker wakes up and repeats its job. */
const isSetOffByRepair = (difference: Difference): boolean =>
  isFelt(difference.outcome) &&
  getGap(difference) > 0 &&
  (isNewHarm(difference) || difference.leftover > difference.sharedLeftover);

const findDifference = ({ differences }: Offer, outcome: Outcome | undefined) =>
  differences.find((difference) => difference.outcome === outcome);

const getGain = (offer: Offer, outcome: Outcome | undefined): number => findDifference(offer, outcome)?.gain ?? 0;

const isAimedAt = (offer: Offer, outcome: Outcome | undefined): boolean =>
  getGain(offer, outcome) > 0 && findDifference(offer, outcome)!.isAim;

const isFix = ({ moves }: Trial): boolean => moves[0]!.kind === 'fix';

const isRepair = ({ moves }: Trial): boolean => moves[0]!.kind === 'repair';

const countDone = ({ differences }: Offer): number =>
  sumBy(differences, ({ outcome, amount }) => (outcome.kind === 'done' ? amount : 0));

/** Even a difference within chance counts, because the meter would show it after *Try it*. A level within its limit doesn't. */
export function worsens(offer: Offer, outcome: Outcome | undefined): boolean {
  const difference = findDifference(offer, outcome);
  if (difference === undefined) return false;
  // The leftovers that a repair uncovers are the fault's.
  const uncovered = isRepair(offer) ? 0 : difference.leftover - difference.sharedLeftover;
  const amount = difference.amount + uncovered;
  if (outcome!.kind === 'done') return amount < difference.other;
  return amount > difference.other && amount >= (outcome!.limit ?? 0);
}

/** An aim may find no harm to prevent in the second run, whereas a surprise has to repeat. */
export function confirms(second: Offer, { effect }: Offer): boolean {
  if (effect.gain === undefined) return second.endsState;
  const { outcome, amount, other, gain, isAim } = findDifference(second, effect.gain.outcome)!;
  if (!isAim) return gain > 0;
  return outcome.kind === 'done' ? amount > other : amount < Math.max(other, outcome.limit ?? 1);
}

export function doesAsWell(smaller: Offer, larger: Offer, { asked }: Topic): boolean {
  const isNear = (own: number, other: number) => own >= Math.min(other, MIN_EQUAL_SHARE * other);
  return isNear(smaller.score, larger.score) && isNear(getGain(smaller, asked), getGain(larger, asked));
}

/** Whether the moves are an answer to the question. */
export function helps(offer: Offer, { asked, state, isHarm, outcomes, untouched }: Baseline): boolean {
  const { kind } = offer.moves[0]!;
  const improvesAsked = getGain(offer, asked) > 0;
  const isAimed = isAimedAt(offer, asked);
  const doesMore = offer.differences.some(servesMore);
  const leavesAsked = asked !== undefined && listTroubles([asked], untouched).length > 0;
  const leavesTrouble = listTroubles(outcomes, offer).some(isFelt);

  if (worsens(offer, asked)) return false;
  // The fix for a state counts even if another fault hides its gain.
  if (offer.endsState && findDifference(offer, asked)?.isAim) return true;
  if (offer.effect.gain === undefined) return false;
  // A move that leaves nobody served must at least save the work, as backoff does in an outage.
  if (countDone(offer) === 0 && leavesTrouble)
    return isAimed && offer.score > 0 && !asked!.isOverload && WEIGHTS[asked!.kind] >= WEIGHTS.refused;
  // The cost of a fix is for the user to weigh. A repair can uncover another harm, which is no reason to keep the fault.
  if ((isAimed && WEIGHTS[asked!.kind] >= WEIGHTS.failed) || (kind === 'repair' && doesMore && !state)) return true;
  if (offer.score < 0) return false;
  // A fix that helps only as a side effect isn't worth failed work or wrong data.
  const hasGraveCost = offer.differences.some(
    ({ outcome, gain }) => gain < 0 && WEIGHTS[outcome.kind] >= WEIGHTS.failed,
  );
  if (kind === 'fix' && !isAimed && hasGraveCost) return false;
  // More instances only dilute a harm that doesn't come from too much work.
  if (kind === 'capacity' && isHarm && asked && asked.limit === undefined && !asked.isOverload) return false;
  // A state that ends anyway needs no fix for something else.
  if (state && !untouched.to.states.includes(state) && !isAimed && !leavesAsked)
    return kind === 'repair' && improvesAsked;
  if (improvesAsked || doesMore) return true;
  if (state) return offer.endsState && !leavesTrouble;
  // If the asked harm needs nothing, the one that lies ahead may.
  const isOver = !isHarm || !asked || readAmount(asked, untouched) < (asked.limit ?? 1);
  return isOver && listTroubles(outcomes, untouched).some((outcome) => isFelt(outcome) && getGain(offer, outcome) > 0);
}

/** Whether it switches a safeguard off, or swaps it for a weaker one. The cost of that may need another fault to show. */
export const weakensSafeguard = ({ setting, replaced }: Move): boolean =>
  setting !== undefined && getStrength(setting.option) < Math.max(1, replaced ? getStrength(replaced) : 0);

/**
 * Fixes come first, and each control's best option before its others. Undoing the fault keeps the last place, or takes the
 * first if no other single change ends the asked state or limits the harm that it keeps doing.
 */
export function selectOffers(
  helpful: readonly Offer[],
  undo: Offer | undefined,
  { asked, untouched }: Baseline,
): readonly Offer[] {
  // Getting more done answers a backlog, even if that keeps growing.
  const isBacklog = asked?.kind === 'waiting' && asked.unit === undefined;
  const answers = helpful.filter(
    (offer) => getGain(offer, asked) > 0 || offer.endsState || (isBacklog && offer.differences.some(servesMore)),
  );
  const undos = undo ? [undo] : [];
  const getProtection = ({ moves: [move] }: Offer) => (move!.setting ? getStrength(move!.setting.option) : 0);
  const ranked = (answers.length > 0 ? answers : helpful)
    .filter(({ moves }) => undo === undefined || moves[0]!.fault === undefined)
    .sort((a, b) => Number(isFix(b)) - Number(isFix(a)) || b.score - a.score || getProtection(b) - getProtection(a));
  const getControl = ({ moves: [move] }: Offer) => move!.setting?.row ?? move;
  const best = ranked.filter((offer) => ranked.find((other) => getControl(other) === getControl(offer)) === offer);
  const others = [...new Set([...best, ...ranked])].slice(0, MAX_OFFERS - undos.length);
  const isHarmAhead = asked !== undefined && listTroubles([asked], untouched).length > 0;
  const singles = others.filter(({ moves }) => moves.length === 1);
  const isOnlyCure =
    undo?.endsState && !singles.some((offer) => offer.endsState || (isHarmAhead && isAimedAt(offer, asked)));
  return isOnlyCure ? [...undos, ...others] : [...others, ...undos];
}

/** The order on the page: the larger figure first, among the fixes or the repairs whose figures count the same outcome. */
export function orderByFigures(offers: readonly Offer[]): readonly Offer[] {
  const isComparable = (a: Offer, b: Offer) =>
    isRepair(a) === isRepair(b) && a.effect.gain?.outcome === b.effect.gain?.outcome;
  const getPlace = (offer: Offer) => offers.findIndex((other) => isComparable(offer, other));
  const getFigure = ({ effect: { gain } }: Offer) => (gain ? Math.abs(getGap(gain)) : 0);
  return offers.toSorted((a, b) => getPlace(a) - getPlace(b) || getFigure(b) - getFigure(a));
}
