import { sumBy } from '#common/utils/math.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { type Difference, weigh } from '#runs/forks/comparison.ts';
import { getChangeSubject, getShortChangeName } from '#runs/forks/counterfactual/changeSubject.ts';
import type { CounterfactualResult } from '#runs/forks/counterfactual/counterfactual.ts';
import type { FixChange } from '#runs/forks/counterfactual/fixChange.ts';
import { describeGain, describeGap, selectEffect, withoutInternalGains } from '#runs/forks/effect.ts';
import { WEIGHTS } from '#runs/playback/scoreboard.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';

/** What the latest fix or repair has done, compared with the same run without it. */
type Verdict =
  | { readonly kind: 'helped'; readonly gain: Difference; readonly cost: Difference | undefined }
  | { readonly kind: 'hurt'; readonly gain: Difference | undefined; readonly cost: Difference };

type WinText = {
  /** "Load shedding has prevented 55 timeouts." */
  readonly headline: string;
  /** For narrow screens. */
  readonly brief: string;
  /** The cost of a gain, or the reverse. */
  readonly detail: string | undefined;
};

export type Win = Verdict & WinText;

type Situation = {
  /** The worst trouble that clients have now. */
  readonly harm: Outcome | undefined;
  /** The change is so recent that its gain may still be to come. */
  readonly isFresh: boolean;
};

/** Undefined unless the change has a clear gain or cost. */
export function findWin(counterfactual: CounterfactualResult, situation: Situation, world: World): Win | undefined {
  const verdict = judge(counterfactual, situation);
  if (verdict === undefined) return undefined;
  const { headline, brief, detail } = describe(verdict, counterfactual.change, world);
  const inTerms = (text: string) => applyTerms(world, text);
  return { ...verdict, headline: inTerms(headline), brief: inTerms(brief), detail: detail && inTerms(detail) };
}

function judge(counterfactual: CounterfactualResult, { harm, isFresh }: Situation): Verdict | undefined {
  const { differences, change } = counterfactual;
  // A figure that is never a harm, such as the time of the last answered read, says nothing to clients in trouble.
  const counted = harm
    ? withoutInternalGains(differences).filter(({ outcome, gain }) => gain <= 0 || outcome.describe)
    : differences;
  const { gain, cost } = selectEffect(counted);
  // The harm that a repair uncovers is another fault's, and not its cost.
  const isRepair = change.gestures.every(({ kind, isCapacity }) => kind === 'repair' && !isCapacity);
  if (gain && isRepair) return { kind: 'helped', gain, cost: undefined };
  // A fix that saves work by delaying it, as backoff does, has a cost but hasn't backfired.
  const savesWork = gain?.isAim && WEIGHTS[gain.outcome.kind] > WEIGHTS.waiting;
  const weighed = counted.filter(
    ({ outcome, isKnownCost }) => !(savesWork && isKnownCost && outcome.kind === 'waiting'),
  );
  // Timeouts that have become rejections are no gain, but no loss either.
  const isMilderFate = (harm: Outcome) =>
    differences.some(({ outcome, movedTo }) => movedTo?.outcome === harm && WEIGHTS[harm.kind] < WEIGHTS[outcome.kind]);
  // A figure without a sentence, such as the number of workers, can be a cost but is no harm.
  const losses = weighed.filter(({ outcome, gain }) => gain < 0 && outcome.describe && !isMilderFate(outcome));
  const [worst] = losses.sort((a, b) => weigh(a) - weigh(b));
  // A fix that refuses work on purpose, as load shedding does, has its cost before its gain.
  const isFix = differences.some(({ isAim }) => isAim);
  const isEarlyCost = isFix && isFresh && worst?.isKnownCost && worst.outcome.kind === 'refused';
  if (worst && !isEarlyCost && (gain === undefined || sumBy(weighed, weigh) < 0))
    return { kind: 'hurt', gain, cost: worst };
  return gain && { kind: 'helped', gain, cost };
}

function describe(verdict: Verdict, change: FixChange, world: World): WinText {
  const subject = getChangeSubject(change, world);
  const name = subject.text;
  const shortName = getShortChangeName(change, world);
  const has = subject.isPlural ? 'have' : 'has';
  switch (verdict.kind) {
    case 'helped':
      return {
        headline: `${name} ${has} ${describeGain(verdict.gain, 'participle')}.`,
        brief: `${shortName} helped: ${describeGap(verdict.gain)}.`,
        detail: verdict.cost && `The cost: ${describeGap(verdict.cost)}.`,
      };
    case 'hurt':
      return {
        headline: `${name} ${has} made things worse: ${describeGap(verdict.cost)}.`,
        brief: `${shortName} backfired: ${describeGap(verdict.cost)}.`,
        detail: verdict.gain && `The gain: ${describeGap(verdict.gain)}.`,
      };
  }
}
