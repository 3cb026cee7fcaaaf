import { sumBy } from '#common/utils/math.ts';
import { isIdempotency } from '#engine/narration/fix.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { type FixOption, getStrength } from '#engine/simulation/scenarios/fixRows.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { listMoves, type Move } from '../forks/help/moves.ts';
import { weakensSafeguard } from '../forks/help/offers.ts';
import { withLogReplayEnded } from '../playback/logReplay.ts';
import { isFelt, WEIGHTS } from '../playback/scoreboard.ts';
import type { Action } from './actions.ts';
import type { CauseFindings } from './causes.ts';
import type { Replay, Replays } from './replays.ts';
import { isClearlySmaller, isHarm, isLevel, isTrouble } from './thresholds.ts';

/** One meter in the run with a fix, and in the run without it. `atEnd` compares their last figures instead of their highest. */
export type Contrast = {
  readonly outcome: Outcome;
  readonly amount: number;
  readonly other: number;
  readonly atEnd: boolean;
};

/** What a fix does about a harm, judged by the total, the peak and the state at the end. */
export type Effect = { readonly cost: Contrast | undefined } & (
  | { readonly verdict: 'prevented' | 'reduced' | 'late' | 'unclear' }
  /** The harm is still under way, and only a look ahead shows the gain. */
  | { readonly verdict: 'pending' }
  /** The harm may be the price of a gain elsewhere. `relief` is the harm that the fix has lessened instead. */
  | { readonly verdict: 'worsened'; readonly relief: Contrast | undefined }
  /** The total is about the same, but trouble that would have lasted is gone at the end. */
  | { readonly verdict: 'cleared'; readonly evidence: Contrast }
  /** The total is smaller, but the harm comes later instead, or the jobs meet one that is as bad. */
  | { readonly verdict: 'postponed' | 'moved'; readonly evidence: Contrast }
  /** The wrong results or the downtime come after the story's end instead. */
  | { readonly verdict: 'postponed' }
);

/** A fix that the run has. `replay` is the run without it. */
export type Attempt = Effect & { readonly action: Action; readonly replay: Replay };

/** A fix from the start. `replay` is the run with it. */
export type Cure = Effect & { readonly move: Move; readonly replay: Replay };

const MAX_ATTEMPTS = 2;
const MAX_JUDGED_ATTEMPTS = 6;
const MAX_CURES = 2;
/** A gain is only apparent if this share of it turns up elsewhere. */
const MIN_DISPLACED_SHARE = 0.5;
/** As a share of the harm. More instances teach less than a fix does. */
const CAPACITY_PENALTY = 0.4;
/** As a share of the harm, for each unit of a cost's weight. */
const COST_PENALTY = 0.05;

export const hasHelped = ({ verdict }: Effect): boolean =>
  ['prevented', 'reduced', 'cleared', 'pending'].includes(verdict);

/** A fix for a harm's cause is also meant for the harm, if the run has that cause. */
export function isAimedAt(replays: Replays, option: FixOption | undefined, { id, causeId }: Outcome): boolean {
  const cause = replays.run.playground.outcomes.find((outcome) => outcome.id === causeId);
  const hasCause = cause !== undefined && replays.measure(cause, replays.actual).amount > 0;
  return option?.improves?.some((aim) => aim === id || (hasCause && aim === causeId)) === true;
}

function contrast(replays: Replays, outcome: Outcome, fixed: Replay, unfixed: Replay, atEnd: boolean): Contrast {
  const [own, other] = [fixed, unfixed].map((replay) => replays.measure(outcome, replay)[atEnd ? 'end' : 'amount']);
  return { outcome, amount: own!, other: other!, atEnd };
}

/** The worst thing that is clearly worse with the fix. */
function findCost(replays: Replays, told: Outcome, fixed: Replay, unfixed: Replay, option: FixOption | undefined) {
  const isKnown = ({ id }: Outcome) => option?.worsens?.includes(id) === true;
  return replays.run.playground.outcomes
    .filter((outcome) => outcome !== told && outcome.kind !== 'done' && (isHarm(outcome) || isKnown(outcome)))
    .map((outcome) => contrast(replays, outcome, fixed, unfixed, isLevel(outcome) && !isFelt(outcome)))
    .filter(({ outcome, amount, other }) => isClearlySmaller(outcome, other, amount, isKnown(outcome) ? 1 : 2))
    .sort((a, b) => WEIGHTS[b.outcome.kind] - WEIGHTS[a.outcome.kind])[0];
}

function findRelief(replays: Replays, fixed: Replay, unfixed: Replay, option: FixOption | undefined) {
  return replays.run.playground.outcomes
    .filter((outcome) => isHarm(outcome) && isAimedAt(replays, option, outcome))
    .map((outcome) => contrast(replays, outcome, fixed, unfixed, false))
    .find(({ outcome, amount, other }) => isClearlySmaller(outcome, amount, other));
}

/** Where a smaller count has gone, if not to finished work or a milder harm. */
function findDisplacement(
  replays: Replays,
  told: Outcome,
  fixed: Replay,
  unfixed: Replay,
  option: FixOption | undefined,
) {
  const all = replays.run.playground.outcomes.map((outcome) => contrast(replays, outcome, fixed, unfixed, true));
  const getRise = ({ amount, other }: Contrast) => amount - other;
  const largest = (contrasts: readonly Contrast[]) => contrasts.toSorted((a, b) => getRise(b) - getRise(a))[0]!;
  const harms = all.filter(({ outcome }) => isHarm(outcome) && outcome !== told && outcome.unit === undefined);
  const counts = harms.filter(({ outcome }) => !isLevel(outcome));
  const worse = counts.filter(({ outcome }) => WEIGHTS[outcome.kind] >= WEIGHTS[told.kind]);
  const done = all.filter(({ outcome }) => outcome.kind === 'done');
  const moreDone = sumBy(done, getRise);
  const own = contrast(replays, told, fixed, unfixed, false);
  // A shorter wait is no gain if jobs were lost for it.
  if (told.unit !== undefined || isLevel(told)) {
    const lost = worse.filter((harm) => WEIGHTS[harm.outcome.kind] >= WEIGHTS.failed && getRise(harm) > 0);
    if (sumBy(lost, getRise) > Math.max(0, moreDone)) return { verdict: 'moved', evidence: largest(lost) } as const;
    return !isLevel(told) && beginsLater(replays, own, fixed) ? ({ verdict: 'postponed' } as const) : undefined;
  }
  const displaced = MIN_DISPLACED_SHARE * -getRise(own);
  if (sumBy(worse, getRise) >= displaced) return { verdict: 'moved', evidence: largest(worse) } as const;
  // Avoiding a wrong result finishes no more jobs, so only a look ahead can tell.
  if (told.kind === 'wrong')
    return isCaughtUp(replays, own, fixed, unfixed) ? ({ verdict: 'postponed' } as const) : undefined;
  if (moreDone + sumBy(counts, getRise) >= displaced) return undefined;
  const hasBacklog = harms.some((harm) => isLevel(harm.outcome) && getRise(harm) >= displaced);
  const stuck = findEndlessWait(replays, fixed, unfixed);
  if (stuck) return { verdict: 'moved', evidence: stuck } as const;
  const ahead = hasBacklog || option?.mayOnlyDelayHarm ? replays.lookAhead(fixed) : undefined;
  const returns = ahead !== undefined && replays.measure(told, ahead).end - own.amount >= displaced;
  return returns ? ({ verdict: 'postponed', evidence: done[0]! } as const) : undefined;
}

/** Whether the run with the fix loses half of its lead in a look ahead, as when a longer timeout delays a duplicate. */
function isCaughtUp(replays: Replays, { outcome, amount, other }: Contrast, fixed: Replay, unfixed: Replay): boolean {
  const measureAhead = (replay: Replay) => {
    const ahead = replays.lookAhead(replay);
    return ahead && replays.measure(outcome, ahead).amount;
  };
  const later = measureAhead(fixed);
  if (later === undefined || later <= amount) return false;
  const otherLater = measureAhead(unfixed);
  return otherLater !== undefined && otherLater - later <= MIN_DISPLACED_SHARE * (other - amount);
}

/** Whether downtime that the run with the fix hasn't had yet comes in a look ahead, as after a longer election timeout. */
function beginsLater(replays: Replays, { outcome, amount, other }: Contrast, fixed: Replay): boolean {
  const ahead = amount === 0 ? replays.lookAhead(fixed) : undefined;
  return ahead !== undefined && replays.measure(outcome, ahead).amount >= MIN_DISPLACED_SHARE * other;
}

/** A wait that the fix has brought, and that a look ahead never sees end, as when a client retries for ever. */
function findEndlessWait(replays: Replays, fixed: Replay, unfixed: Replay): Contrast | undefined {
  const waits = replays.run.playground.outcomes.filter(
    (outcome) => isHarm(outcome) && isLevel(outcome) && outcome.unit,
  );
  return waits
    .map((outcome) => contrast(replays, outcome, fixed, unfixed, true))
    .find(({ outcome, amount, other }) => {
      const ahead = isClearlySmaller(outcome, other, amount) ? replays.lookAhead(fixed) : undefined;
      return ahead !== undefined && replays.measure(outcome, ahead).end >= microsToMs(replays.aheadMicros);
    });
}

/** `fixed` is the run with the fix, and `unfixed` the one without. */
export function judgeFix(
  replays: Replays,
  outcome: Outcome,
  fixed: Replay,
  unfixed: Replay,
  option: FixOption | undefined,
): Effect {
  const { amount, other } = contrast(replays, outcome, fixed, unfixed, false);
  const cost = findCost(replays, outcome, fixed, unfixed, option);
  const deviations = option === undefined || isAimedAt(replays, option, outcome) ? 1 : 2;
  if (isClearlySmaller(outcome, amount, other, deviations)) {
    const displacement = findDisplacement(replays, outcome, fixed, unfixed, option);
    return { cost, ...(displacement ?? { verdict: isTrouble(outcome, amount) ? 'reduced' : 'prevented' }) };
  }
  if (isClearlySmaller(outcome, other, amount, option?.worsens?.includes(outcome.id) ? 1 : 2))
    return { verdict: 'worsened', cost, relief: findRelief(replays, fixed, unfixed, option) };
  const evidence = [outcome, ...replays.run.playground.outcomes]
    .filter((harm) => isHarm(harm) && (isLevel(harm) || harm.describeRemaining))
    .filter((harm) => option === undefined || isAimedAt(replays, option, harm))
    .map((harm) => contrast(replays, harm, fixed, unfixed, true))
    .find((end) => !isTrouble(end.outcome, end.amount) && isClearlySmaller(end.outcome, end.amount, end.other));
  return evidence ? { verdict: 'cleared', evidence, cost } : { verdict: 'unclear', cost };
}

/** The fixes of the run that say most about a harm, the most telling first. */
export function listAttempts(replays: Replays, outcome: Outcome, causes: readonly Action[]): readonly Attempt[] {
  const { amount, peakMicros } = replays.measure(outcome, replays.actual);
  const isAimed = ({ option }: Action) => Number(option === undefined || isAimedAt(replays, option, outcome));
  const affordable = Math.min(MAX_JUDGED_ATTEMPTS, Math.ceil(replays.spareCount / 3));
  const attempts = replays.actions
    .filter((action) => action.kind === 'fix' && !causes.includes(action))
    .sort((a, b) => isAimed(b) - isAimed(a) || b.atMicros - a.atMicros)
    .slice(0, affordable)
    .flatMap((action): Attempt[] => {
      const replay = replays.without([action]);
      if (replay === undefined) return [];
      const effect = judgeFix(replays, outcome, replays.actual, replay, action.option);
      const isLate =
        isAimed(action) === 1 &&
        (action.row ?? action.slider) !== undefined &&
        action.atMicros > peakMicros &&
        replays.measure(outcome, replay).amount === amount;
      return [
        { ...(effect.verdict === 'unclear' && isLate ? { ...effect, verdict: 'late' } : effect), action, replay },
      ];
    });
  const rank = (attempt: Attempt) =>
    4 * Number(hasHelped(attempt)) + 2 * Number(attempt.verdict !== 'unclear') + isAimed(attempt.action);
  const [first, ...others] = attempts.sort((a, b) => rank(b) - rank(a));
  // Among many fixes, one that has nothing to do with the harm only distracts.
  const telling = attempts.length > MAX_ATTEMPTS ? others.filter((attempt) => rank(attempt) > 0) : others;
  return first ? [first, ...telling].slice(0, MAX_ATTEMPTS) : [];
}

export function findUndoneSetting(
  replays: Replays,
  outcome: Outcome,
  { cause, shares }: CauseFindings,
): Attempt | undefined {
  const share = shares.find(({ action }) => action.replaced && cause.actions.some((blamed) => blamed === action));
  if (share === undefined) return undefined;
  const [rest, amount] = [share.replay, replays.actual].map((replay) => replays.measure(outcome, replay).amount);
  if (!isClearlySmaller(outcome, rest!, amount!)) return undefined;
  return { ...share, ...judgeFix(replays, outcome, share.replay, replays.actual, share.action.replaced) };
}

export type Cures = {
  readonly cures: readonly Cure[];
  /** Set if there's no cure, but a fix that lowers the figure by postponing or moving the harm. */
  readonly falseCure: Cure | undefined;
  /** The fixes that were replayed. */
  readonly tried: readonly Move[];
  /** False if some fixes weren't tried. */
  readonly isComplete: boolean;
};

function paysOffLater(replays: Replays, outcome: Outcome, fixed: Replay, { setting }: Move): boolean {
  if (isLevel(outcome) || setting?.option.mayOnlyDelayHarm) return false;
  const unfixedAhead = replays.lookAhead(replays.actual);
  const other = unfixedAhead && replays.measure(outcome, unfixedAhead).end;
  const ahead = other !== undefined && other > replays.measure(outcome, replays.actual).end && replays.lookAhead(fixed);
  return ahead ? isClearlySmaller(outcome, replays.measure(outcome, ahead).end, other) : false;
}

export const isCompleteIdempotency = (replays: Replays, outcome: Outcome, { move, replay }: Cure): boolean =>
  move.setting?.option.fixIds?.some(isIdempotency) === true && replays.measure(outcome, replay).amount === 0;

/** The best fixes from the start, of different controls if possible. Undoing a fault is none. */
export function findCures(replays: Replays, outcome: Outcome): Cures {
  const { run, actions, actual, fixMicros } = replays;
  const view = replays.viewBefore(fixMicros);
  const { parameters } = view;
  const moves = listMoves(run, view, parameters);
  const getControl = (move: Move) => move.setting?.row ?? move.slider;
  const isMostCapacity = (move: Move) =>
    move === moves.findLast(({ slider }) => slider === move.slider) &&
    (isLevel(outcome) || outcome.isOverload === true) &&
    !actions.some(({ slider, kind }) => slider === move.slider && kind !== 'fix');
  const isAimed = (move: Move) => Number(isAimedAt(replays, move.setting?.option, outcome));
  const candidates = moves
    .filter(
      (move) => (move.kind === 'fix' && !weakensSafeguard(move)) || (move.kind === 'capacity' && isMostCapacity(move)),
    )
    // An option would only undo a change that has set its parameter to some other value.
    .filter(({ setting }) => !actions.some(({ row, option }) => row && row === setting?.row && option === undefined))
    .sort((a, b) => isAimed(b) - isAimed(a));

  const cures: Cure[] = [];
  let falseCure: Cure | undefined;
  const tried: Move[] = [];
  let isComplete = true;
  for (const move of candidates) {
    if (!isAimed(move) && cures.length >= MAX_CURES) break;
    const commands = withLogReplayEnded(move.commands, run.world, parameters);
    const ownUses = actions.filter(({ row, slider }) => (row ?? slider) === getControl(move));
    const replay = replays.withFix(commands, ownUses);
    isComplete &&= replay !== undefined;
    if (replay === undefined) continue;
    tried.push(move);
    const effect = judgeFix(replays, outcome, replay, actual, move.setting?.option);
    const isPending =
      effect.verdict === 'unclear' && isAimed(move) === 1 && paysOffLater(replays, outcome, replay, move);
    const clearsOtherHarm = effect.verdict === 'cleared' && effect.evidence.outcome !== outcome;
    if (isPending) cures.push({ verdict: 'pending', cost: effect.cost, move, replay });
    else if (hasHelped(effect) && !clearsOtherHarm) cures.push({ ...effect, move, replay });
    else if (['postponed', 'moved'].includes(effect.verdict) && ownUses.length === 0)
      falseCure ??= { ...effect, move, replay };
  }

  const { amount } = replays.measure(outcome, actual);
  const getScore = ({ move, replay, cost }: Cure) =>
    replays.measure(outcome, replay).amount / amount +
    COST_PENALTY * (cost ? WEIGHTS[cost.outcome.kind] : 0) +
    (move.slider ? CAPACITY_PENALTY : 0) -
    COST_PENALTY * (isAimed(move) + Number(actions.some(({ option }) => option && option === move.setting?.option)));
  const getProtection = ({ move }: Cure) => (move.setting ? getStrength(move.setting.option) : 0);
  const ranked = cures.sort((a, b) => getScore(a) - getScore(b) || getProtection(b) - getProtection(a));
  const firsts = ranked.filter(
    (cure) => cure === ranked.find(({ move }) => getControl(move) === getControl(cure.move)),
  );
  const idempotent = ranked.filter((cure) => isCompleteIdempotency(replays, outcome, cure));
  return {
    cures: [...new Set([...ranked.slice(0, 1), ...idempotent, ...firsts, ...ranked])].slice(0, MAX_CURES),
    falseCure: cures.length > 0 ? undefined : falseCure,
    tried,
    isComplete,
  };
}

const MAX_JUDGED_REPAIRS = 3;

/** The repairs after a moment without which the harm would be clearly larger, or would still be there at the end. */
export function listRepairsThatMatter(replays: Replays, outcome: Outcome, sinceMicros: number): readonly Action[] {
  const own = replays.measure(outcome, replays.actual);
  return replays.actions
    .filter(({ kind, atMicros }) => kind === 'repair' && atMicros > sinceMicros)
    .slice(0, MAX_JUDGED_REPAIRS)
    .filter((repair) => {
      const replay = replays.without([repair]);
      const other = replay && replays.measure(outcome, replay);
      return (
        other && (isClearlySmaller(outcome, own.amount, other.amount) || isClearlySmaller(outcome, own.end, other.end))
      );
    });
}
