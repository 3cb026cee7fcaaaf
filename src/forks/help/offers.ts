import { isFelt, listTroubles, readAmount, WEIGHTS } from '../../playback/scoreboard.ts';
import { maxOf, sumBy } from '../../utils/math.ts';
import type { Outcome } from '../../worlds/shared/picture/outcome.ts';
import { compare, type Difference, servesMore, weigh } from '../comparison.ts';
import { type Effect, selectEffect } from '../effect.ts';
import type { Topic } from './outlook.ts';
import type { Trial } from './trials.ts';

export const MAX_OFFERS = 3;
/** A fix teaches more than undoing the fault, provided that it achieves this share of what the best move does. */
const MIN_FIX_SHARE = 1 / 3;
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

export const isFix = ({ moves }: Trial): boolean => moves[0]!.kind === 'fix';

const countDone = ({ differences }: Offer): number =>
  sumBy(differences, ({ outcome, amount }) => (outcome.kind === 'done' ? amount : 0));

/** Even a difference within chance counts, because the table would show it. A level within its limit doesn't. */
export function worsens(offer: Offer, outcome: Outcome | undefined): boolean {
  const difference = findDifference(offer, outcome);
  if (difference === undefined) return false;
  const { amount, other } = difference;
  return outcome!.kind === 'done' ? amount < other : amount > other && amount >= (outcome!.limit ?? 0);
}

export function doesAsWell(smaller: Offer, larger: Offer, { asked }: Topic): boolean {
  const isNear = (own: number, other: number) => own >= Math.min(other, MIN_EQUAL_SHARE * other);
  return isNear(smaller.score, larger.score) && isNear(getGain(smaller, asked), getGain(larger, asked));
}

/** Whether the moves are an answer to the question. */
export function helps(offer: Offer, { asked, state, isHarm, outcomes, untouched }: Baseline): boolean {
  const { kind } = offer.moves[0]!;
  const improvesAsked = getGain(offer, asked) > 0;
  const isAimed = improvesAsked && findDifference(offer, asked)!.isAim;
  const doesMore = offer.differences.some(servesMore);
  const leavesTrouble = listTroubles(outcomes, offer).some(isFelt);

  if (offer.effect.gain === undefined || worsens(offer, asked)) return false;
  // A move that leaves nobody served must at least save the work, as backoff does in an outage.
  if (countDone(offer) === 0 && leavesTrouble)
    return isAimed && offer.score > 0 && WEIGHTS[asked!.kind] >= WEIGHTS.refused;
  // The price of a fix is for the user to weigh. A repair can uncover another harm, which is no reason to keep the fault.
  if ((isAimed && WEIGHTS[asked!.kind] >= WEIGHTS.failed) || (kind === 'repair' && doesMore)) return true;
  if (offer.score < 0) return false;
  // Taking a fix away has a cost that may need another fault to show.
  if (kind === 'rollback') return doesMore || (improvesAsked && asked!.kind === 'waiting' && !leavesTrouble);
  if (improvesAsked || doesMore) return true;
  if (state) return untouched.to.states.includes(state) && !offer.to.states.includes(state) && !leavesTrouble;
  // If the asked harm needs nothing, the one that lies ahead may.
  const isOver = !isHarm || !asked || readAmount(asked, untouched) < (asked.limit ?? 1);
  return isOver && listTroubles(outcomes, untouched).some((outcome) => isFelt(outcome) && getGain(offer, outcome) > 0);
}

/** Of two nearly equal moves, the one with the milder kind of price comes first: a dead letter before a loss. */
const getRank = ({ score, effect: { price } }: Offer): number =>
  score / (1 + (price ? WEIGHTS[price.outcome.kind] : 0) / 4);

/** The best first. `undo` and the best fix keep a place, and then the best move of each other control. */
export function selectOffers(
  helpful: readonly Offer[],
  undo: Offer | undefined,
  { asked }: Topic,
  count = MAX_OFFERS,
): readonly Offer[] {
  const all = [...new Set([...helpful, ...(undo ? [undo] : [])])];
  const getAskedGain = (offer: Offer) => getGain(offer, asked);
  const hasShare = (offer: Offer, read: (offer: Offer) => number) =>
    read(offer) >= MIN_FIX_SHARE * maxOf(all.map(read));
  const isGoodFix = (offer: Offer) =>
    offer.moves[0]!.setting !== undefined &&
    (offer.differences.some(servesMore) || hasShare(offer, countDone)) &&
    hasShare(offer, ({ score }) => score) &&
    hasShare(offer, getAskedGain);
  const ranked = all.toSorted(
    (a, b) =>
      Math.sign(getAskedGain(b)) - Math.sign(getAskedGain(a)) ||
      Number(isGoodFix(b)) - Number(isGoodFix(a)) ||
      getRank(b) - getRank(a),
  );
  const getControl = ({ moves: [move] }: Offer) => move!.setting?.row ?? move!.slider ?? move!.verb;
  const best = ranked.filter((offer) => ranked.find((other) => getControl(other) === getControl(offer)) === offer);
  const [repairs, others] = [true, false].map((isRepair) =>
    best.filter(({ moves }) => (moves[0]!.fault !== undefined) === isRepair),
  );
  const isSameAsUndo = (offer: Offer) => undo?.moves.length === 1 && getControl(offer) === getControl(undo);
  const byPriority = [
    undo,
    best.find(isFix),
    ...others!,
    ...ranked.filter(isFix),
    ...repairs!.filter((offer) => !isSameAsUndo(offer)),
  ];
  const kept = [...new Set(byPriority)].filter((offer) => offer !== undefined).slice(0, count);
  return ranked.filter((offer) => kept.includes(offer));
}
