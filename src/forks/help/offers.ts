import { isFelt, listTroubles, readAmount, WEIGHTS } from '../../playback/scoreboard.ts';
import { maxOf, sumBy } from '../../utils/math.ts';
import type { Outcome } from '../../worlds/shared/picture/outcome.ts';
import { compare, type Difference, servesMore, weigh } from '../comparison.ts';
import { type Effect, selectEffect } from '../effect.ts';
import type { Move } from './moves.ts';
import type { Topic } from './outlook.ts';
import type { Trial } from './trials.ts';

/** Undoing the fault can be one more. */
export const MAX_OFFERS = 3;
/** A fix teaches more than undoing the fault, provided that it achieves this share of what the best move does. */
const MIN_FIX_SHARE = 1 / 3;
/** A move that is no fix for the asked harm needs this share to be offered at all. */
const MIN_OFFERED_SHARE = 0.15;
/** Fewer or smaller moves do as well if they achieve this share. */
const MIN_EQUAL_SHARE = 0.9;

/** A trial, compared with the one without moves. */
export type Offer = Trial & {
  readonly differences: readonly Difference[];
  readonly effect: Effect;
  /** The weighted sum of its gains and prices. */
  readonly score: number;
};

/** What offers are judged against. */
export type Baseline = Topic & {
  readonly outcomes: readonly Outcome[];
  readonly untouched: Trial;
  readonly isConfounded: boolean;
};

export function toOffer(trial: Trial, { outcomes, untouched, asked, isConfounded }: Baseline): Offer {
  const differences = compare(outcomes, trial, untouched, {
    chosen: trial.moves.flatMap(({ setting }) => setting?.option ?? []),
    replaced: trial.moves.flatMap(({ replaced }) => replaced ?? []),
    isConfounded,
  });
  // An internal figure costs a client nothing.
  const counted = differences.filter(({ outcome, gain }) => gain > 0 || isFelt(outcome));
  return { ...trial, differences, effect: selectEffect(differences, asked), score: sumBy(counted, weigh) };
}

const findDifference = ({ differences }: Offer, outcome: Outcome | undefined) =>
  differences.find((difference) => difference.outcome === outcome);

export const getGain = (offer: Offer, outcome: Outcome | undefined): number =>
  findDifference(offer, outcome)?.gain ?? 0;

const isAimedAt = (offer: Offer, outcome: Outcome | undefined): boolean =>
  getGain(offer, outcome) > 0 && findDifference(offer, outcome)!.isAim;

export const isFix = ({ moves }: Trial): boolean => moves[0]!.kind === 'fix';

const countDone = ({ differences }: Offer): number =>
  sumBy(differences, ({ outcome, amount }) => (outcome.kind === 'done' ? amount : 0));

/** Even a difference within chance counts, because the table would show it. A level within its limit doesn't. */
export function worsens(offer: Offer, outcome: Outcome | undefined): boolean {
  const difference = findDifference(offer, outcome);
  if (difference === undefined) return false;
  // The leftovers that a repair uncovers are the fault's.
  const uncovered = offer.moves[0]!.kind === 'repair' ? 0 : difference.leftover - difference.sharedLeftover;
  const amount = difference.amount + uncovered;
  if (outcome!.kind === 'done') return amount < difference.other;
  return amount > difference.other && amount >= (outcome!.limit ?? 0);
}

/** An aim may find no harm to prevent in the second run, whereas a surprise has to repeat. */
export function confirms(second: Offer, { effect }: Offer): boolean {
  const { outcome, amount, other, gain, isAim } = findDifference(second, effect.gain!.outcome)!;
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

  if (offer.effect.gain === undefined || worsens(offer, asked)) return false;
  // A move that leaves nobody served must at least save the work, as backoff does in an outage.
  if (countDone(offer) === 0 && leavesTrouble)
    return isAimed && offer.score > 0 && !asked!.isOverload && WEIGHTS[asked!.kind] >= WEIGHTS.refused;
  // The price of a fix is for the user to weigh. A repair can uncover another harm, which is no reason to keep the fault.
  if ((isAimed && WEIGHTS[asked!.kind] >= WEIGHTS.failed) || (kind === 'repair' && doesMore && !state)) return true;
  if (offer.score < 0) return false;
  // More instances only dilute a harm that doesn't come from too much work.
  if (kind === 'capacity' && isHarm && asked && asked.limit === undefined && !asked.isOverload) return false;
  // A state that ends anyway needs no fix for something else.
  if (state && !untouched.to.states.includes(state) && !isAimed && !leavesAsked)
    return kind === 'repair' && improvesAsked;
  // Taking a fix away has a cost that may need another fault to show.
  if (kind === 'rollback') return doesMore || (improvesAsked && asked!.kind === 'waiting' && !leavesTrouble);
  if (improvesAsked || doesMore) return true;
  if (state) return untouched.to.states.includes(state) && !offer.to.states.includes(state) && !leavesTrouble;
  // If the asked harm needs nothing, the one that lies ahead may.
  const isOver = !isHarm || !asked || readAmount(asked, untouched) < (asked.limit ?? 1);
  return isOver && listTroubles(outcomes, untouched).some((outcome) => isFelt(outcome) && getGain(offer, outcome) > 0);
}

/** Of two nearly equal moves, the one with the milder kind of price comes first, even if this trial escaped that price. */
function getRank({ score, differences, moves }: Offer): number {
  const knownIds = moves.flatMap(({ setting }) => setting?.option.prices ?? []);
  const prices = differences.filter(({ outcome, gain }) => gain < 0 || knownIds.includes(outcome.id));
  return score / (1 + maxOf(prices.map(({ outcome }) => WEIGHTS[outcome.kind])) / 4);
}

const dropsProtection = ({ replaced, setting }: Move): boolean =>
  replaced?.aims?.some((id) => !setting!.option.aims?.includes(id)) === true;

/** The answers to the question come first, and among them a good fix. The rest count only if there is no answer. */
function rankOffers(all: readonly Offer[], undo: Offer | undefined, { asked, state }: Topic): readonly Offer[] {
  const hasShare = (offer: Offer, read: (offer: Offer) => number, share = MIN_FIX_SHARE) =>
    read(offer) >= share * maxOf(all.map(read));
  const getScore = ({ score }: Offer) => score;
  const getAskedGain = (offer: Offer) => getGain(offer, asked);
  const drainsBacklog = (offer: Offer) =>
    asked?.kind === 'waiting' && !asked.unit && offer.differences.some(servesMore);
  const isAnswer = (offer: Offer) =>
    asked ? getAskedGain(offer) > 0 || drainsBacklog(offer) : !state || !offer.to.states.includes(state);
  const isGoodFix = (offer: Offer) =>
    offer.moves[0]!.setting !== undefined &&
    (offer.differences.some(servesMore) || hasShare(offer, countDone)) &&
    hasShare(offer, getScore) &&
    (drainsBacklog(offer) || hasShare(offer, getAskedGain));
  // Rejecting nearly every job ends an overload's timeouts too.
  const isWorthIt = (offer: Offer) =>
    (isAimedAt(offer, asked) || hasShare(offer, getScore, MIN_OFFERED_SHARE)) &&
    (!asked?.isOverload || hasShare(offer, countDone, MIN_OFFERED_SHARE));
  const isNeedlessRisk = (offer: Offer) =>
    offer.moves.some(dropsProtection) && !isAimedAt(offer, asked) && undo !== undefined && isAnswer(undo);
  return all
    .filter(
      (offer) =>
        offer === undo || (isWorthIt(offer) && !isNeedlessRisk(offer) && (isAnswer(offer) || !all.some(isAnswer))),
    )
    .sort(
      (a, b) =>
        Number(isAnswer(b)) - Number(isAnswer(a)) ||
        Number(isGoodFix(b)) - Number(isGoodFix(a)) ||
        getRank(b) - getRank(a),
    );
}

/** The best first. `undo` and the set-up's fixes for the asked harm keep a place, and other controls share what is left. */
export function selectOffers(helpful: readonly Offer[], undo: Offer | undefined, topic: Topic): readonly Offer[] {
  const undos = undo ? [undo] : [];
  const ranked = rankOffers([...new Set([...undos, ...helpful])], undo, topic);
  const getControl = ({ moves: [move] }: Offer) => move!.setting?.row ?? move!.slider ?? move!.verb;
  const isBestOfControl = (offer: Offer) =>
    [...undos.filter(({ moves }) => moves.length === 1), ...ranked].find(
      (other) => getControl(other) === getControl(offer),
    ) === offer;
  const aimed = ranked.filter((offer) => isAimedAt(offer, topic.asked));
  const first = new Set(
    [...ranked.slice(0, 1), ...aimed.filter(isBestOfControl), ...aimed].filter((offer) => offer !== undo),
  );
  const kept = new Set([...undos, ...[...first].slice(0, MAX_OFFERS)]);
  const fixes = ranked.filter(isFix);
  for (const offer of [...fixes.slice(0, 1), ...ranked.filter(isBestOfControl), ...fixes])
    if (kept.size < MAX_OFFERS) kept.add(offer);
  return ranked.filter((offer) => kept.has(offer));
}
