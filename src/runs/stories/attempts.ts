import { sort } from 'd3-array';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { isClearlySmaller } from '../forks/comparison.ts';
import type { Action } from './actions.ts';
import { type FixEffect, helps, isAimedAt, judgeFix } from './effects.ts';
import { respondsToCapacity } from './harms.ts';
import type { Replay, Replays } from './replays.ts';

/** A fix that the run has. `replay` is the run without it. */
export type Attempt = FixEffect & {
  readonly action: Action;
  readonly replay: Replay;
  /** It is meant for the harm, but that was complete before it came. */
  readonly isLate: boolean;
};

const MAX_ATTEMPTS = 2;
const MAX_JUDGED_ATTEMPTS = 6;
const MAX_JUDGED_REPAIRS = 3;
/** What judging one fix can cost. */
const REPLAYS_PER_ATTEMPT = 3;

/** The fixes of the run that say most about a harm, the most telling first. */
export function listAttempts(replays: Replays, outcome: Outcome, causes: readonly Action[]): readonly Attempt[] {
  const { amount, peakMicros } = replays.measure(outcome, replays.actual);
  // More instances change other harms only by chance.
  const getAims = ({ option, slider }: Action) => option ?? (slider && !respondsToCapacity(outcome) ? {} : undefined);
  const isAimed = (action: Action) => getAims(action) === undefined || isAimedAt(replays, getAims(action), outcome);
  function judge(action: Action): readonly Attempt[] {
    const replay = replays.without([action]);
    if (replay === undefined) return [];
    const effect = judgeFix(replays, outcome, { fixed: replays.actual, unfixed: replay, aims: getAims(action) });
    const isSetting = (action.row ?? action.slider) !== undefined;
    const changesNothing = effect.verdict === 'unclear' && replays.measure(outcome, replay).amount === amount;
    const isLate = isSetting && isAimed(action) && changesNothing && action.atMicros > peakMicros;
    return [{ ...effect, action, replay, isLate }];
  }
  const fixes = replays.actions.filter((action) => action.kind === 'fix' && !causes.includes(action));
  const affordableCount = Math.min(MAX_JUDGED_ATTEMPTS, Math.ceil(replays.spareCount / REPLAYS_PER_ATTEMPT));
  const aimedFirst = sort(fixes.toReversed(), (action) => !isAimed(action));
  const attempts = sort(
    aimedFirst.slice(0, Math.max(0, affordableCount)).flatMap(judge),
    (attempt) => !helps(attempt),
    ({ verdict, isLate }) => verdict === 'unclear' && !isLate,
  );
  // Among many fixes, one that has nothing to do with the harm only distracts.
  const isTelling = ({ verdict, action }: Attempt, index: number) =>
    index === 0 || attempts.length <= MAX_ATTEMPTS || verdict !== 'unclear' || isAimed(action);
  return attempts.filter(isTelling).slice(0, MAX_ATTEMPTS);
}

/** The repairs after a moment without which the harm would be clearly larger, or would still be there at the end. */
export function listRepairsThatMatter(replays: Replays, outcome: Outcome, sinceMicros: number): readonly Action[] {
  const own = replays.measure(outcome, replays.actual);
  function matters(repair: Action): boolean {
    const replay = replays.without([repair]);
    if (replay === undefined) return false;
    const other = replays.measure(outcome, replay);
    return isClearlySmaller(outcome, own.amount, other.amount) || isClearlySmaller(outcome, own.end, other.end);
  }
  const repairs = replays.actions.filter(({ kind, atMicros }) => kind === 'repair' && atMicros > sinceMicros);
  return repairs.slice(0, MAX_JUDGED_REPAIRS).filter(matters);
}
