import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { describeFigure, getOutcomeName, isFelt } from '../playback/scoreboard.ts';
import { type Difference, getGap, weigh } from './comparison.ts';

/** The one gain and the one cost by which a change is described. */
export type Effect = { readonly gain: Difference | undefined; readonly cost: Difference | undefined };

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
  const costs = largestFirst(differences.filter(({ gain }) => gain < 0));
  const cost = costs.find(({ outcome, isKnownCost }) => isKnownCost && isFelt(outcome)) ?? costs[0];
  return { gain, cost };
}

/** While clients have trouble, an internal figure that has improved is no gain: their jobs may just wait elsewhere. */
export const withoutInternalGains = (differences: readonly Difference[]): readonly Difference[] =>
  differences.filter(({ outcome, gain }) => isFelt(outcome) || gain <= 0);

/** Whether only the changed run has this kind of harm. */
export const isNewHarm = (difference: Difference): boolean => {
  const { outcome, other, sharedLeftover } = difference;
  return (
    outcome.limit === undefined && outcome.kind !== 'done' && other + sharedLeftover === 0 && getGap(difference) > 0
  );
};

/** "42 fewer rejected jobs", "a wait that is 3 s longer", or for a new harm, "40 rejected jobs". */
export function describeGap(difference: Difference): string {
  const { outcome } = difference;
  const gap = getGap(difference);
  if (isNewHarm(difference)) return describeFigure(outcome, gap);
  const size = formatOutcome(outcome, Math.abs(gap));
  if (outcome.unit === undefined)
    return `${size} ${gap > 0 ? 'more' : 'fewer'} ${Math.abs(gap) === 1 ? outcome.noun : getOutcomeName(outcome)}`;
  if (outcome.limit === undefined) return `${size} ${gap > 0 ? 'more' : 'less'} ${outcome.noun}`;
  return `a ${outcome.noun} that is ${size} ${gap > 0 ? 'longer' : 'shorter'}`;
}

const VERBS = {
  prevent: { infinitive: 'prevent', participle: 'prevented' },
  cut: { infinitive: 'cut', participle: 'cut' },
  leadTo: { infinitive: 'lead to', participle: 'led to' },
} as const;

/** A gain as a verb phrase: "prevent 55 timeouts" follows "would", and "prevented 55 timeouts" follows "has". */
export function describeGain(gain: Difference, form: 'infinitive' | 'participle'): string {
  const { outcome } = gain;
  const size = Math.abs(getGap(gain));
  if (outcome.unit) return `${VERBS.cut[form]} the ${outcome.noun} by ${formatOutcome(outcome, size)}`;
  if (outcome.limit !== undefined) return `${VERBS.cut[form]} the number of ${getOutcomeName(outcome)} by ${size}`;
  // Cases that remain, such as dead letters, can also be cleared after they have happened.
  const isPrevented = outcome.kind !== 'done' && !outcome.describeRemaining;
  if (isPrevented) return `${VERBS.prevent[form]} ${describeFigure(outcome, size)}`;
  return `${VERBS.leadTo[form]} ${describeGap(gain)}`;
}
