import { formatMoment } from '#common/format/clock.ts';
import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { plainText } from '#engine/narration/wording.ts';
import { isIncompleteReplay, NO_HARM_IN_PART } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { WEIGHTS } from '../playback/scoreboard.ts';
import { findEvents, getBriefEvent, hitsLeader, nameActions } from './actionPhrases.ts';
import type { Action } from './actions.ts';
import { helps } from './effects.ts';
import { describeAmount, formatOther, joinSentences, nameTrouble, tellHarm } from './figurePhrases.ts';
import {
  type Findings,
  type HarmFindings,
  isFailover,
  isMitigated,
  type OutageFindings,
  type PreventionFindings,
  type SurvivalFindings,
} from './findings.ts';
import { getSeverity, isDowntime, isEcho, isGrave, isTrouble, type MeasuredHarm } from './harms.ts';
import type { Replays } from './replays.ts';
import { describeStoppage, explainStoppage, tellStoppage } from './stoppagePhrases.ts';
import type { Story } from './story.ts';
import { describeHeadroom, describeProtection, explainSurvival } from './survival.ts';

type Summary = Pick<Story, 'headline' | 'emphasis' | 'detail' | 'why'>;

/** A harm that is less than this share as severe waits for the later screens. */
const MIN_TOLD_SEVERITY_SHARE = 0.5;

/** It claims no more than the findings hold. */
export function summarize(replays: Replays, findings: Findings): Summary & Pick<Story, 'stoppage'> {
  if (findings.kind === 'outage') return { ...summarizeOutage(replays, findings), stoppage: undefined };
  const summary = summarizeSubject(replays, findings);
  const stoppage = findings.stoppage && describeStoppage(replays, findings.stoppage);
  return { ...summary, stoppage, detail: joinSentences(stoppage, summary.detail) };
}

function summarizeOutage(replays: Replays, findings: OutageFindings): Summary {
  const { cause, stoppage, recovery } = findings;
  const emphasis = tellStoppage(replays, stoppage, cause.actions.at(-1));
  return {
    headline: writeHeadline(replays, cause.actions, 'and', emphasis),
    emphasis: cause.actions.length > 0 ? emphasis : capitalize(emphasis),
    detail: describeOtherHarms(replays, findings, undefined),
    why: explainStoppage(stoppage, recovery),
  };
}

function summarizeSubject(replays: Replays, findings: Exclude<Findings, OutageFindings>): Summary {
  const { violation } = findings;
  if (findings.kind === 'survival' && violation) {
    const emphasis = `violated the guarantee “${violation.title}”`;
    const detail = withDisplayNames(replays.run.world, violation.because);
    return { headline: `This run ${emphasis}.`, emphasis, detail, why: undefined };
  }
  if (findings.kind === 'survival') return summarizeSurvival(replays, findings);
  const summary = findings.kind === 'harm' ? summarizeHarm(replays, findings) : summarizePrevention(replays, findings);
  const violated = violation && `The guarantee “${violation.title}” was violated.`;
  return { ...summary, detail: joinSentences(summary.detail, violated) };
}

/** "Worker 1 crashed, and 11 jobs were lost." */
function writeHeadline(
  replays: Replays,
  actions: readonly Action[],
  conjunction: 'and' | 'but',
  result: string,
): string {
  if (actions.length === 0) return `${capitalize(result)}.`;
  const events = findEvents(replays, actions);
  if (events === undefined)
    return `${conjunction === 'and' ? 'After' : 'Despite'} ${nameActions(replays, actions)}, ${result}.`;
  return `${capitalize(events.join(conjunction === 'and' ? ', ' : ' and '))}, ${conjunction} ${result}.`;
}

function summarizeHarm(replays: Replays, findings: HarmFindings): Summary {
  const { outcome, cause, failure, hasRecovered, violation } = findings;
  const { amount } = replays.measure(outcome, replays.actual);
  const why = joinSentences(describeAftermath(replays, findings), failure?.match.explanation);
  if (isFailover(replays, findings)) {
    const duration = formatOutcome(outcome, amount);
    const isElected = cause.actions.length === 1 && hitsLeader(replays, cause.actions[0]!);
    const emphasis = isElected ? `the others elected a new one in ${duration}` : `a leader was back in ${duration}`;
    return {
      headline: writeHeadline(replays, cause.actions, 'and', emphasis),
      emphasis,
      detail: 'Nothing was lost.',
      why,
    };
  }
  const isLimited = isMitigated(findings);
  const emphasis = tellHarm(outcome, amount, isLimited);
  return {
    headline: isLimited
      ? writeHeadline(replays, cause.actions, 'but', `thanks to a fix, ${emphasis}`)
      : writeHeadline(replays, cause.actions, 'and', emphasis),
    emphasis: cause.actions.length > 0 || isLimited ? emphasis : capitalize(emphasis),
    detail: joinSentences(
      describeLastingGap(replays, findings),
      describeBaseline(replays, findings),
      describeBystander(replays, findings),
      hasRecovered && !violation && 'The system recovered, and nothing was lost.',
      describeOtherHarms(replays, findings, { outcome, amount }),
    ),
    why,
  };
}

/** A fault that is over can't explain by itself why the harm goes on. */
function describeAftermath(replays: Replays, { failure }: HarmFindings): string | undefined {
  if (failure?.trigger === undefined) return undefined;
  const { text, durationMs } = failure.trigger;
  const state = replays.isOngoing ? 'still hasn’t cleared' : 'hadn’t cleared when the run ended';
  return `${capitalize(plainText(text))} lasted only ${formatMs(durationMs)}, but it left a backlog that ${state}.`;
}

/** A duration alone would sound as if it were over. */
function describeLastingGap(replays: Replays, { outcome }: HarmFindings): string | undefined {
  const { series } = replays.measure(outcome, replays.actual);
  if (!isDowntime(outcome) || series.at(-1) === series.at(-2)) return undefined;
  return replays.isOngoing ? 'That’s still going on.' : 'That was still going on when the run ended.';
}

/** A reader who knows of a crash would miss it. */
function describeBystander(
  replays: Replays,
  { cause, bystanders, otherCause, stoppage }: HarmFindings,
): string | undefined {
  const crashes = bystanders.filter(({ entries }) => entries.at(-1)!.do === 'crash');
  if (cause.kind !== 'caused' || otherCause || stoppage || crashes.length !== 1) return undefined;
  return `${capitalize(getBriefEvent(replays, crashes[0]!))} too, but that hardly changed the result.`;
}

/** For a harm that the run would have had anyway, wholly or in part. */
function describeBaseline(replays: Replays, { outcome, cause }: HarmFindings): string | undefined {
  const { world, scenario } = replays.run;
  if (toKernelScript(scenario, world).length === 0) return 'Nothing was changed while it ran.';
  if (cause.replay === undefined || cause.replay.omitted.length === 0 || cause.kind === 'caused') return undefined;
  const { amount } = replays.measure(outcome, cause.replay);
  const without = cause.kind === 'setup' ? nameActions(replays, cause.replay.omitted) : 'that';
  return isTrouble(outcome, amount) ? `Even in a replay without ${without}, ${tellHarm(outcome, amount)}.` : undefined;
}

function isAsBad(harm: MeasuredHarm, told: MeasuredHarm): boolean {
  const [weight, toldWeight] = [WEIGHTS[harm.outcome.kind], WEIGHTS[told.outcome.kind]];
  if (weight > toldWeight) return true;
  const isOfLikeKind = weight === toldWeight || isGrave(harm.outcome);
  return isOfLikeKind && getSeverity(harm) >= MIN_TOLD_SEVERITY_SHARE * getSeverity(told);
}

/** A second cause, and the harms that are about as bad as the told one. */
function describeOtherHarms(replays: Replays, findings: Findings, told: MeasuredHarm | undefined): string | undefined {
  const { otherCause, otherHarms } = findings;
  const events = otherCause && findEvents(replays, otherCause.actions);
  const [caused] = events ? otherHarms : [];
  // *What helps* tells the cost of the run's own fix.
  const cost = findings.kind === 'harm' ? findings.attempts.find(helps)?.cost : undefined;
  const others = otherHarms.filter((harm) => harm !== caused && harm.outcome !== cost?.outcome);
  const tell = ({ outcome, amount }: MeasuredHarm) => tellHarm(outcome, amount);
  const rest = others.filter((harm) => told === undefined || (isAsBad(harm, told) && !isEcho(harm, [told]))).map(tell);
  return joinSentences(
    caused && `Separately, ${events!.join(', ')}, and ${tell(caused)}.`,
    rest.length > 0 && `${findings.kind === 'prevention' ? 'Still' : 'Also'}, ${rest.join(', and ')}.`,
  );
}

function summarizePrevention(replays: Replays, findings: PreventionFindings): Summary {
  const { outcome, cause, failure } = findings;
  const emphasis = tellHarm(outcome, 0);
  const explanation = failure?.match.explanation;
  return {
    headline: writeHeadline(replays, cause.actions, 'but', emphasis),
    emphasis: cause.actions.length > 0 ? emphasis : capitalize(emphasis),
    detail: describeOtherHarms(replays, findings, undefined),
    why: explanation && `Without the fix, it would have gone like this. ${explanation}`,
  };
}

function summarizeSurvival(replays: Replays, findings: SurvivalFindings): Summary {
  const { outcome, faults, replay, isSlowed, harmAhead, stoppage } = findings;
  const done = describeAmount(outcome, replays.measure(outcome, replays.actual).amount);
  const warning =
    harmAhead &&
    `But if nothing changes, the next ${formatMoment(replays.aheadMicros)} would bring ${nameTrouble(harmAhead)}.`;
  if (faults.length === 0)
    return {
      ...(isIncompleteReplay(replays.run.scenario)
        ? { headline: NO_HARM_IN_PART, emphasis: NO_HARM_IN_PART }
        : { headline: 'Nothing went wrong in this run.', emphasis: 'Nothing went wrong' }),
      detail: joinSentences(`It had ${done}.`, warning),
      why: describeProtection(findings) ?? describeHeadroom(replays, findings),
    };
  const why = stoppage
    ? explainStoppage(stoppage, findings.recovery)
    : joinSentences(explainSurvival(replays, findings)?.text, describeProtection(findings));
  if (isSlowed) {
    const other = formatOther(outcome, replays.measure(outcome, replay!).amount);
    return {
      headline: writeHeadline(replays, faults, 'and', `the run had ${done} instead of ${other}`),
      emphasis: done,
      detail: joinSentences(!stoppage && 'Nothing has failed so far.', warning),
      why,
    };
  }
  const emphasis = harmAhead || stoppage ? 'the system has coped so far' : 'the system kept working';
  const headline = writeHeadline(replays, faults, 'but', emphasis);
  return { headline, emphasis, detail: warning, why: why ?? describeHeadroom(replays, findings) };
}
