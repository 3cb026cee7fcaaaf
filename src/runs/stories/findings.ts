import { greatest } from 'd3-array';
import type { RecordedViolation } from '#engine/narration/runHistory.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { LEADERS, type Outcome } from '#worlds/common/picture/outcome.ts';
import { isClearlySmaller } from '../forks/comparison.ts';
import { WEIGHTS } from '../playback/scoreboard.ts';
import type { Action } from './actions.ts';
import { type Attempt, listAttempts, listRepairsThatMatter } from './attempts.ts';
import { type Cause, type CauseFindings, findCause, findStoppageCause, listBystanders } from './causes.ts';
import { helps, removesMost } from './effects.ts';
import { type FailureFindings, findFailure, findPreventedFailure, type Suspect } from './failure.ts';
import {
  hasMoreAhead,
  isDowntime,
  isHarm,
  isLevel,
  isTrouble,
  listGaps,
  type MeasuredHarm,
  selectOtherHarms,
} from './harms.ts';
import { findProtection, type Protection } from './protection.ts';
import { findRecovery, type Recovery } from './recovery.ts';
import type { LookAhead, Replay, Replays } from './replays.ts';
import { findStoppage, hasStopped, listWorkOutcomes, type Stoppage } from './stoppage.ts';
import { type Prevention, selectSubject } from './subject.ts';

type Common = {
  /** The meter that the story is about. */
  readonly outcome: Outcome;
  /** All harms of the actual run, the worst first. */
  readonly harms: readonly MeasuredHarm[];
  /** Those that a reader must hear of besides the story's own. */
  readonly otherHarms: readonly MeasuredHarm[];
  /** The cause of the first of those, if it's clear and has nothing to do with the story's own. */
  readonly otherCause?: Cause | undefined;
  /** A violated guarantee that no meter shows. */
  readonly violation?: RecordedViolation | undefined;
  /** Set if the work has stopped, whatever the story is about. */
  readonly stoppage?: Stoppage | undefined;
  /** What ends that, unless the story's own fix does. */
  readonly recovery?: Recovery | undefined;
};

export type HarmFindings = Common &
  CauseFindings & {
    readonly kind: 'harm';
    readonly failure: FailureFindings | undefined;
    readonly attempts: readonly Attempt[];
    /** The repairs that have limited the harm. */
    readonly repairs: readonly Action[];
    /** The faults that the story doesn't blame, if the figure is about the same without them. */
    readonly bystanders: readonly Action[];
    /** Whether a look ahead has more of the harm. Undefined if it couldn't be played. */
    readonly continues: boolean | undefined;
    /** The harm is downtime that has ended, nothing else was counted, and no meter has trouble at the end or ahead. */
    readonly hasRecovered: boolean;
  };

/** The harm exists only in `replay`, the run without these fixes. Its cause and its failure are those in that replay. */
export type PreventionFindings = Common &
  CauseFindings &
  Prevention & { readonly kind: 'prevention'; readonly failure: Suspect | undefined };

/** No meter shows a harm. `outcome` counts the work done, and `replay` is the run without the faults. */
export type SurvivalFindings = Common & {
  readonly kind: 'survival';
  readonly faults: readonly Action[];
  readonly replay: Replay | undefined;
  /** Clearly less work got done than without the faults. */
  readonly isSlowed: boolean;
  /** The worst harm of the look ahead. */
  readonly harmAhead: Outcome | undefined;
  readonly protection: Protection | undefined;
};

/** The work has stopped, and no harm with a named failure shows that. `outcome` counts the work done. */
export type OutageFindings = Common &
  CauseFindings & {
    readonly kind: 'outage';
    readonly stoppage: Stoppage;
    readonly failure?: undefined;
    /** A counted harm of the same cause, which the recovery doesn't undo. */
    readonly damage: HarmFindings | undefined;
  };

/** Everything that a story may claim, as typed facts. Each rests on a replay that it holds. */
export type Findings = HarmFindings | OutageFindings | PreventionFindings | SurvivalFindings;

/** The search for a second harm's cause needs this many spare replays. */
const MIN_SPARE_COUNT = 30;

/** `outcomeId` is the meter that *Why?* or an author asks about. It's the subject if it has or would have had trouble. */
export function investigate(replays: Replays, outcomeId?: string): Findings {
  const stoppage = findStoppage(replays);
  const findings = investigateSubject(replays, outcomeId, stoppage);
  return {
    ...findings,
    ...(stoppage && { stoppage, recovery: needsRecovery(replays, findings) ? findRecovery(replays) : undefined }),
    violation: findViolation(replays, findings),
    otherCause: findOtherCause(replays, findings),
  };
}

/** Whether the work stays stopped, even with the fix that the story recommends. */
function needsRecovery(replays: Replays, findings: Findings): boolean {
  const isRecommending = findings.kind === 'harm' && !findings.attempts.some(helps);
  const cure = isRecommending ? findings.failure?.cures.find(helps) : undefined;
  return hasStopped(replays, cure?.replay ?? replays.actual);
}

/** Whether the run's own fix has ended a counted harm, and spared it most of its cases. */
export function isMitigated({ outcome, attempts: [attempt], continues, stoppage }: HarmFindings): boolean {
  if (attempt === undefined || stoppage || isLevel(outcome) || continues !== false) return false;
  return attempt.horizon === 'total' && helps(attempt) && removesMost(attempt);
}

/** Whether all that happened was one normal change of leader. */
export function isFailover(replays: Replays, { outcome, hasRecovered, failure, violation }: HarmFindings): boolean {
  if (!hasRecovered || violation || !failure?.match.failure.isFailover || failure.cures.some(helps)) return false;
  return listGaps(replays.times, replays.measure(outcome, replays.actual).series).length === 1;
}

function investigateSubject(replays: Replays, outcomeId: string | undefined, stoppage: Stoppage | undefined): Findings {
  const { harms, prevention } = selectSubject(replays, outcomeId);
  const isAsked = outcomeId !== undefined && (prevention ?? harms[0])?.outcome.id === outcomeId;
  if (stoppage && stoppage.sinceMicros < replays.endMicros && !isAsked)
    return investigateStoppage(replays, stoppage, harms);
  if (prevention) return investigatePrevention(replays, prevention, harms);
  return harms.length > 0 ? investigateHarm(replays, harms) : investigateSurvival(replays);
}

/** Stopped work outranks every harm. But a harm that grows with it may have a named failure, which then says why. */
function investigateStoppage(replays: Replays, stoppage: Stoppage, harms: readonly MeasuredHarm[]): Findings {
  const isSymptom = harms[0] !== undefined && growsDuring(replays, harms[0].outcome, stoppage);
  const symptom = isSymptom ? investigateHarm(replays, harms) : undefined;
  // Work that only trickles has no outage to explain.
  const isTrickle = stoppage.resumesMicros !== undefined && stoppage.outage === undefined;
  if (symptom && (symptom.failure || isTrickle)) return symptom;

  const outcome = listWorkOutcomes(replays)[0]!;
  const causes = findStoppageCause(replays, stoppage);
  const blamed: readonly Action[] = causes.cause.actions;
  const counts = harms.filter((harm) => !isLevel(harm.outcome) && !growsDuring(replays, harm.outcome, stoppage));
  const damage = counts.length > 0 ? investigateHarm(replays, counts) : undefined;
  return {
    kind: 'outage',
    outcome,
    harms,
    otherHarms: selectOtherHarms(replays, harms, outcome),
    ...causes,
    stoppage,
    damage: damage?.cause.actions.some((action) => blamed.includes(action)) ? damage : undefined,
  };
}

/** Whether a harm still grows in the second half of the stretch without work. */
function growsDuring(replays: Replays, outcome: Outcome, { sinceMicros, untilMicros }: Stoppage): boolean {
  const { actual } = replays;
  const all = [...actual.samples, ...(replays.lookAhead(actual)?.samples ?? [])];
  const samples = all.filter(({ atMicros }) => 2 * atMicros >= sinceMicros + untilMicros && atMicros <= untilMicros);
  const { series, end } = replays.measure(outcome, { opening: actual.opening, samples });
  return end > series[0]!;
}

/** Each step spends some of the budget, so they come in the order of their importance. */
function investigateHarm(replays: Replays, harms: readonly MeasuredHarm[]): HarmFindings {
  const { outcome } = harms[0]!;
  const causes = findCause(replays, outcome);
  const failure = findFailure(replays, outcome, causes);
  const attempts = listAttempts(replays, outcome, causes.cause.actions);
  const repairs = listRepairsThatMatter(replays, outcome, causes.cause.actions[0]?.atMicros ?? 0);
  const bystanders = listBystanders(replays, outcome, causes);
  const ahead = replays.lookAhead(replays.actual);
  return {
    kind: 'harm',
    outcome,
    harms,
    otherHarms: selectOtherHarms(replays, harms, outcome),
    ...causes,
    failure,
    attempts,
    repairs,
    bystanders,
    continues: ahead && hasMoreAhead(replays, outcome, replays.actual, ahead),
    hasRecovered: ahead !== undefined && isDowntime(outcome) && isAllOver(replays, outcome, ahead),
  };
}

function investigatePrevention(
  replays: Replays,
  prevention: Prevention,
  harms: readonly MeasuredHarm[],
): PreventionFindings {
  const { outcome, fixes, cost } = prevention;
  const causes = findCause(replays, outcome, fixes);
  const failure = findPreventedFailure(replays, outcome, causes, fixes);
  const otherHarms = selectOtherHarms(replays, harms, outcome).filter((other) => other.outcome !== cost?.outcome);
  return { kind: 'prevention', ...prevention, ...causes, failure, harms, otherHarms };
}

function investigateSurvival(replays: Replays): SurvivalFindings {
  const { run, actions, actual } = replays;
  const faults = actions.filter(({ kind }) => kind === 'fault');
  const replay = faults.length > 0 ? replays.without(faults) : undefined;
  const done = listWorkOutcomes(replays);
  const getAmount = (outcome: Outcome, of: Replay) => replays.measure(outcome, of).amount;
  const slowed =
    replay && done.find((work) => isClearlySmaller(work, getAmount(work, actual), getAmount(work, replay)));
  const ahead = replays.lookAhead(actual);
  const harmsAhead = run.playground.outcomes.filter(
    (harm) => isHarm(harm) && ahead && hasMoreAhead(replays, harm, actual, ahead),
  );
  return {
    kind: 'survival',
    outcome: slowed ?? done[0]!,
    harms: [],
    otherHarms: [],
    faults,
    replay,
    isSlowed: slowed !== undefined,
    harmAhead: greatest(harmsAhead, ({ kind }) => WEIGHTS[kind]),
    protection: findProtection(replays),
  };
}

/** Whether the downtime has ended, was the only counted harm, and has left no trouble or second leader behind. */
function isAllOver(replays: Replays, downtime: Outcome, ahead: LookAhead): boolean {
  const isWatched = (outcome: Outcome) => isHarm(outcome) || outcome.id === LEADERS.id;
  return replays.run.playground.outcomes.filter(isWatched).every((harm) => {
    const { amount, end } = replays.measure(harm, replays.actual);
    const isClear = isLevel(harm) ? !isTrouble(harm, end) : harm === downtime || amount === 0;
    return isClear && !hasMoreAhead(replays, harm, replays.actual, ahead);
  });
}

/** A setup has a meter for each harm, but a scenario may violate a guarantee that has none. */
function findViolation(replays: Replays, { kind, outcome, otherHarms }: Findings): RecordedViolation | undefined {
  const told = [...(kind === 'harm' ? [outcome] : []), ...otherHarms.map((harm) => harm.outcome)];
  const tellsFailedWork = told.some((harm) => WEIGHTS[harm.kind] >= WEIGHTS.refused);
  if (tellsFailedWork || (kind !== 'survival' && isPlaygroundPreset(replays.run.scenario))) return undefined;
  return replays.record(replays.endMicros).broken.toSorted((a, b) => a.atMicros - b.atMicros)[0];
}

function findOtherCause(replays: Replays, findings: Findings): Cause | undefined {
  const [other] = findings.otherHarms;
  if (findings.kind === 'survival' || other === undefined || replays.spareCount < MIN_SPARE_COUNT) return undefined;
  const blamed: readonly Action[] = findings.cause.actions;
  const isSeparateFault = (action: Action) => action.kind === 'fault' && !blamed.includes(action);
  if (!replays.actions.some(isSeparateFault)) return undefined;
  const { cause } = findCause(replays, other.outcome);
  if (cause.actions.length === 0 || !cause.actions.every(isSeparateFault)) return undefined;
  const explainsMost = 2 * replays.measure(other.outcome, cause.replay!).amount < other.amount;
  return explainsMost ? cause : undefined;
}
