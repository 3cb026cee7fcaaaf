import { describeFigure, formatOutcome, isFelt } from '../playback/scoreboard.ts';
import { applyTerms } from '../simulation/scenarios/terms.ts';
import type { World } from '../simulation/scenarios/types.ts';
import { capitalize } from '../utils/text.ts';
import type { Outcome } from '../worlds/shared/picture/outcome.ts';
import { type Difference, weigh } from './comparison.ts';

/** What the win and an offer say about a change. */
export type Effect = {
  readonly gain: Difference | undefined;
  readonly price: Difference | undefined;
  /** Harm to work that was already under way. */
  readonly leftover: Difference | undefined;
};

/** The gain is the asked outcome, or else an aim, or else the largest. A harm comes before one that it causes. */
export function selectEffect(differences: readonly Difference[], asked?: Outcome): Effect {
  const largestFirst = (candidates: readonly Difference[]) =>
    candidates
      .filter(({ outcome }) => outcome === asked || !candidates.some((cause) => cause.outcome.id === outcome.causeId))
      .sort((a, b) => Math.abs(weigh(b)) - Math.abs(weigh(a)));
  const gains = largestFirst(differences.filter(({ gain }) => gain > 0));
  const gain =
    gains.find(({ outcome }) => outcome === asked) ??
    gains.find(({ outcome, isAim }) => isAim && isFelt(outcome)) ??
    gains.find(({ outcome }) => isFelt(outcome)) ??
    gains.find(({ isAim }) => isAim) ??
    gains[0];
  const prices = largestFirst(differences.filter(({ gain }) => gain < 0));
  const price = prices.find(({ outcome, isKnownPrice }) => isKnownPrice && isFelt(outcome)) ?? prices[0];
  // A leftover needs naming where the reader could take it for the change's doing, or for its failure.
  const leftovers = differences.filter((difference) => {
    const { amount, leftover, sharedLeftover, other, isAim } = difference;
    const isSubject = gain ? difference === gain : isAim && amount === 0;
    return leftover > (isSubject ? 0 : other + sharedLeftover);
  });
  return { gain, price, leftover: leftovers.find((difference) => difference === gain) ?? leftovers[0] };
}

export type EffectText = {
  /** "no lost jobs instead of 9". */
  readonly gain: string | undefined;
  readonly price: string | undefined;
  /** The price is none that the change is known for, so it may be due to the faults. */
  readonly isSideEffect: boolean;
  /** A whole sentence, unless the gain or the price names the leftover. */
  readonly leftover: string | undefined;
};

export const describeEffect = ({ gain, price, leftover }: Effect, world: World): EffectText => ({
  gain: gain && applyTerms(world, describeDifference(gain)),
  price: price && applyTerms(world, describeDifference(price)),
  isSideEffect: price?.isKnownPrice === false,
  leftover:
    leftover && leftover !== gain && leftover !== price
      ? applyTerms(world, `Work already under way adds ${describeFigure(leftover.outcome, leftover.leftover)}.`)
      : undefined,
});

/** The other run's figure includes its leftovers, so that all offers state the same one. */
function describeDifference({ outcome, amount, other, leftover, sharedLeftover }: Difference): string {
  const total = other + sharedLeftover;
  const apart =
    leftover > 0 ? ` (${amount === 0 ? 'except' : 'plus'} ${formatOutcome(outcome, leftover)} already under way)` : '';
  return `${describeFigure(outcome, amount)}${apart} instead of ${total === 0 && !outcome.unit ? 'none' : formatOutcome(outcome, total)}`;
}

/** The sentences that follow the gain. */
export const listDetails = ({ price, isSideEffect, leftover }: EffectText): readonly string[] =>
  [price && `${isSideEffect ? 'But in this run' : 'Price'}: ${price}.`, leftover].flatMap((sentence) => sentence ?? []);

/** An offer's sentences. */
export const listSentences = (text: EffectText): readonly string[] => [
  `${capitalize(text.gain ?? 'no clear gain')}.`,
  ...listDetails(text),
];

/** "No lost jobs instead of 9. Price: 9 dead letters instead of none." */
export const formatEffect = (text: EffectText): string => listSentences(text).join(' ');
