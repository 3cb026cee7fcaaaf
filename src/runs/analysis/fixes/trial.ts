import type { StandardFix } from '#engine/failures/failure.ts';
import { MAX_ANALYSED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { type Harm, SEVERITY } from '#engine/simulation/scenarios/harm.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { releaseHeldTrace, withReleasableTrace } from './releaseTrace.ts';
import {
  type Focus,
  getAmount,
  getHarms,
  type RunSummary,
  showsHarm,
  summarizeRun,
  trySummarizeRun,
} from './summary.ts';
import { findWhyNotConfirmed, findWhyNotRefuted, type Unfinished } from './tooShort.ts';

/** A change helps, and a harm gets worse, from this share. */
export const MIN_CHANGE = 0.25;
/** Even a declared trade may hit at most this many jobs for each one that the fix saves. */
const MAX_TRADE_FACTOR = 10;
/** A changed run may always have this many times the events of the original. */
const MAX_EVENT_FACTOR = 2;
/** A longer replay doesn't keep its trace. */
const MAX_KEPT_TRACE_EVENTS = 50_000;

/** What a question is about. With a `focus`, it is about one case of that harm. */
export type Target = { readonly harm: Harm; readonly focus?: Focus | undefined };

/** A run, and the harm in it that changes are measured against. */
export type Baseline = Target & {
  readonly run: RunSummary;
  /** The invariant that the user asked about. One harm can measure several, each with its own deadline. */
  readonly invariantId?: string | undefined;
};

type Replay<Outcome> = {
  readonly outcome: Outcome;
  readonly scenario: Scenario;
  readonly run: RunSummary;
  /** The share of the target that is gone. */
  readonly gain: number;
  /** The other harms that it raises. */
  readonly worsened: readonly Harm[];
};

export type HelpfulTrial = Replay<'ends' | 'helps'>;

/**
 * A changed run, compared with its baseline. It `backfires` if it raises a harm that is as bad and that it doesn't
 * declare, or if it does too little work.
 */
export type Trial =
  | HelpfulTrial
  | Replay<'noEffect' | 'backfires'>
  | { readonly outcome: 'notChecked'; readonly scenario: Scenario; readonly because: 'tooLong' | Unfinished };

export const isHelpful = (trial: Trial): trial is HelpfulTrial => trial.outcome === 'ends' || trial.outcome === 'helps';

/** Undefined if the changed run has too many events. */
export function replay({ run, focus }: Baseline, changed: Scenario): RunSummary | undefined {
  const { world } = run;
  const maxEvents = Math.max(MAX_ANALYSED_EVENTS, MAX_EVENT_FACTOR * run.events);
  releaseHeldTrace();
  const replayed = trySummarizeRun(changed, world, { focus, maxEvents, normalParameters: run.scenario.parameters });
  if (replayed === undefined || replayed.events <= MAX_KEPT_TRACE_EVENTS) return replayed;
  const record = () => summarizeRun(changed, world, { maxEvents }).recorded;
  return { ...replayed, recorded: withReleasableTrace(replayed.recorded, record) };
}

/** The share of a harm that is gone. An amount too small to matter counts as none. */
function getHarmGain(harm: Harm, before: RunSummary, after: RunSummary): number {
  if (showsHarm(before, harm) && !showsHarm(after, harm)) return 1;
  return getMeasuredGain(harm, before, after);
}

function getMeasuredGain(harm: Harm, before: RunSummary, after: RunSummary): number {
  const amount = getAmount(before, harm);
  return amount === 0 ? 0 : (amount - getAmount(after, harm)) / amount;
}

export const getGain = ({ run, harm, focus }: Baseline, after: RunSummary): number =>
  getHarmGain(focus ?? harm, run, after);

/** Replays a changed scenario once, and judges the change. */
export function runTrial(
  baseline: Baseline,
  scenario: Scenario,
  { trades = [], restoresRule }: Pick<StandardFix, 'trades' | 'restoresRule'> = {},
): Trial {
  const run = replay(baseline, scenario);
  if (run === undefined) return { outcome: 'notChecked', scenario, because: 'tooLong' };
  const { run: before, harm, focus } = baseline;
  const worsened = getHarms(run.world, scenario).filter((other) => other.id !== harm.id && isWorse(other, before, run));
  const gain = getGain(baseline, run);
  const result = { scenario, run, gain, worsened };
  // Correct data may cost throughput, but never all of it.
  const minWorkShare = harm.severity === SEVERITY.wrongData ? Number.MIN_VALUE : 1 - MIN_CHANGE;
  const isAsBad = (other: Harm) =>
    trades.includes(other.id) ? isBadTrade(other, harm, before, run) : outweighs(other, harm, before, run);
  const isIdle = !restoresRule && doesLessWork(before, run, minWorkShare);
  // Sparing one case is no help if the whole run has more of the same harm.
  const hasSpread = focus !== undefined && isWorse(harm, before, run);
  if (isIdle || hasSpread || worsened.some(isAsBad)) return { ...result, outcome: 'backfires' };
  // If one job is spared but the harm stays, another job was hit instead.
  const hasMoved = focus?.unit === 'flag' && showsHarm(before, harm) && getHarmGain(harm, before, run) < MIN_CHANGE;
  // More workers raise the backlog that counts as normal, so the gain alone doesn't show that it fell.
  const hasFallen = getMeasuredGain(focus ?? harm, before, run) >= MIN_CHANGE;
  const replayed = { harm, before, after: run };
  const because = gain >= MIN_CHANGE && hasFallen ? findWhyNotConfirmed(replayed) : findWhyNotRefuted(replayed);
  if (because !== undefined) return { outcome: 'notChecked', scenario, because };
  if (gain < MIN_CHANGE || hasMoved) return { ...result, outcome: 'noEffect' };
  const isGone = !showsHarm(run, harm) && (gain === 1 || showsHarm(before, harm));
  return { ...result, outcome: isGone ? 'ends' : 'helps' };
}

const isLoss = ({ invariantIds = [] }: Harm): boolean => invariantIds.includes('noJobLost');

/** One more lost job is worse, however many were lost before. */
const isWorse = (harm: Harm, before: RunSummary, after: RunSummary): boolean =>
  !harm.isResidual &&
  showsHarm(after, harm) &&
  getAmount(before, harm) < (isLoss(harm) ? 1 : 1 - MIN_CHANGE) * getAmount(after, harm);

/** Whether the rise of another harm cancels what a change does for the target. */
function outweighs(other: Harm, target: Harm, before: RunSummary, after: RunSummary): boolean {
  if (other.severity < Math.max(SEVERITY.failedJobs, target.severity)) return false;
  if (other.severity > target.severity || other.unit === 'flag' || (isLoss(other) && !isLoss(target))) return true;
  const getRise = (harm: Harm) => getAmount(after, harm) - getAmount(before, harm);
  return getRise(other) >= -MIN_CHANGE * getRise(target);
}

const isBadTrade = (other: Harm, target: Harm, before: RunSummary, after: RunSummary): boolean =>
  other.unit === 'jobs' &&
  target.unit === 'jobs' &&
  getAmount(after, other) - getAmount(before, other) > MAX_TRADE_FACTOR * getAmount(before, target);

/** One job less is never too little, unless it was the only one. */
export const doesLessWork = (before: RunSummary, after: RunSummary, minShare: number): boolean =>
  before.work.some((done, index) => after.work[index]! < Math.min(minShare * done, Math.max(1, done - 1)));
