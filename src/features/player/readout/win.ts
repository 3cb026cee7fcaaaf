import { type Difference, weigh } from '../../../forks/comparison.ts';
import { describeGain, describeGap, selectEffect, withoutInternalGains } from '../../../forks/effect.ts';
import type { Gesture } from '../../../forks/gestures.ts';
import { getChangeSubject, type Subject } from '../../../forks/twin/changeSubject.ts';
import { describeRepair } from '../../../forks/twin/describeRepair.ts';
import type { FixChange } from '../../../forks/twin/fixChange.ts';
import type { TwinResult } from '../../../forks/twin/twin.ts';
import { getOutcomeName, type Period, WEIGHTS } from '../../../playback/scoreboard.ts';
import type { WorldView } from '../../../simulation/kernel/types.ts';
import { applyTerms } from '../../../simulation/scenarios/terms.ts';
import type { World } from '../../../simulation/scenarios/types.ts';
import { sumBy } from '../../../utils/math.ts';
import { capitalize } from '../../../utils/text.ts';
import type { Outcome } from '../../../worlds/shared/picture/outcome.ts';
import { describeInterimResult, type InterimResult, readInterimResult } from './interimResult.ts';

/** What the latest fix or repair has done, compared with the same run without it. */
type Verdict =
  | { readonly kind: 'helped'; readonly gain: Difference; readonly cost: Difference | undefined }
  | { readonly kind: 'hurt'; readonly gain: Difference | undefined; readonly cost: Difference }
  /** There's no clear gain or cost yet. A repair has still `restored` something. */
  | {
      readonly kind: 'undecided' | 'restored';
      readonly gain?: never;
      readonly cost?: never;
      readonly interimResult: InterimResult;
    };

type WinText = {
  /** "Load shedding has prevented 55 timeouts." */
  readonly headline: string;
  /** For narrow screens, from the longest to the shortest. */
  readonly briefs: readonly string[];
  /** The cost of a gain or the reverse, what an undecided fix is meant for, or a repair's figures. */
  readonly detail: string | undefined;
};

export type Win = Verdict & WinText;

type Situation = {
  /** The worst trouble that clients have now. */
  readonly harm: Outcome | undefined;
  /** The period that the meters count. */
  readonly all: Period;
  /** The change is so recent that its gain may still be to come. */
  readonly isFresh: boolean;
  readonly view: WorldView;
};

export function readWin(twin: TwinResult, situation: Situation, world: World): Win {
  const verdict = judge(twin, situation);
  const { headline, briefs, detail } = describe(verdict, twin.change, world, situation.view);
  const inTerms = (text: string) => applyTerms(world, text);
  return { ...verdict, headline: inTerms(headline), briefs: briefs.map(inTerms), detail: detail && inTerms(detail) };
}

/** The latest of a change's fixes that is meant to improve an outcome. */
export const findFixFor = ({ id }: Outcome, { gestures }: FixChange): Gesture | undefined =>
  gestures.findLast(({ option }) => option?.improves?.includes(id));

function judge(twin: TwinResult, { harm, all, isFresh }: Situation): Verdict {
  const { differences, change } = twin;
  const counted = harm ? withoutInternalGains(differences) : differences;
  const { gain, cost } = selectEffect(counted);
  // The harm that a repair uncovers is another fault's, and not its cost.
  const isRepair = change.gestures.every(({ kind, isCapacity }) => kind === 'repair' && !isCapacity);
  if (gain && isRepair) return { kind: 'helped', gain, cost: undefined };
  // A fix that saves work by delaying it, as backoff does, has a cost but hasn't backfired.
  const savesWork = gain?.isAim && WEIGHTS[gain.outcome.kind] > WEIGHTS.waiting;
  const weighed = counted.filter(
    ({ outcome, isKnownCost }) => !(savesWork && isKnownCost && outcome.kind === 'waiting'),
  );
  // A figure without a sentence, such as the number of workers, can be a cost but is no harm.
  const losses = weighed.filter(({ outcome, gain }) => gain < 0 && outcome.describe);
  const [worst] = losses.sort((a, b) => weigh(a) - weigh(b));
  // A fix that refuses work on purpose, as load shedding does, has its cost before its gain.
  const isFix = differences.some(({ isAim }) => isAim);
  const isEarlyCost = isFix && isFresh && worst?.isKnownCost && worst.outcome.kind === 'refused';
  if (worst && !isEarlyCost && (gain === undefined || sumBy(weighed, weigh) < 0))
    return { kind: 'hurt', gain, cost: worst };
  if (gain) return { kind: 'helped', gain, cost };
  return { kind: isRepair ? 'restored' : 'undecided', interimResult: readInterimResult(twin, harm, all) };
}

function describe(verdict: Verdict, change: FixChange, world: World, view: WorldView): WinText {
  const subject = getChangeSubject(change, world);
  const name = subject.text;
  const has = subject.isPlural ? 'have' : 'has';
  switch (verdict.kind) {
    case 'helped':
      return {
        headline: `${name} ${has} ${describeGain(verdict.gain, 'participle')}.`,
        briefs: [`${capitalize(describeGap(verdict.gain))}.`],
        detail: verdict.cost && `The cost: ${describeGap(verdict.cost)}.`,
      };
    case 'hurt':
      return {
        headline: `${name} ${has} made things worse: ${describeGap(verdict.cost)}.`,
        briefs: [`That made things worse: ${describeGap(verdict.cost)}.`],
        detail: verdict.gain && `The gain: ${describeGap(verdict.gain)}.`,
      };
    case 'restored': {
      const headline = describeRepair(change, world, view);
      const { full, short } = describeInterimResult(verdict.interimResult, 'the repair');
      return { headline, briefs: [`${headline} ${capitalize(short)}.`, headline], detail: `${capitalize(full)}.` };
    }
    case 'undecided':
      return describeUndecided(verdict.interimResult, change, subject);
  }
}

const getPurpose = ({ option, slider }: Gesture): string | undefined => option?.purpose ?? slider?.purpose;

/** What a change is for, in the panel's few words. Those don't apply to the option that its row starts with. */
function findTarget({ row, option, isCapacity }: Gesture): string | undefined {
  if (isCapacity) return 'a backlog';
  return option?.improves && option !== row!.options[0] ? row!.against : undefined;
}

function describeUndecided(
  interimResult: InterimResult,
  change: FixChange,
  { text: name, isPlural }: Subject,
): WinText {
  const { outcome } = interimResult;
  const aimedFix = findFixFor(outcome, change);
  const fix = aimedFix ?? change.gestures.findLast(getPurpose);
  const target = fix && findTarget(fix);
  const figures = describeInterimResult(interimResult, isPlural ? 'them' : 'it');
  const headline = `${name}: ${figures.full}.`;
  const detail = fix && getPurpose(fix);
  const singular = describeInterimResult(interimResult, 'it');
  const unnamed =
    aimedFix && outcome.kind !== 'done'
      ? `Fix for ${getOutcomeName(outcome)}: ${singular.bare}.`
      : `${capitalize(describeInterimResult(interimResult, 'the change').short)}.`;
  if (target === undefined) return { headline, detail, briefs: [headline, unnamed] };
  const aim = `${name} ${isPlural ? 'are' : 'is'} for ${target}`;
  const briefs = [
    `${aim}. ${capitalize(figures.full)}.`,
    `${aim}: ${figures.short}.`,
    `Fix for ${target}: ${singular.short}.`,
    unnamed,
  ];
  return { headline, detail, briefs };
}
