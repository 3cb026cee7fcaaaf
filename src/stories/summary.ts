import { formatMoment } from '../format/clock.ts';
import { formatOutcome } from '../playback/scoreboard.ts';
import { isSwitch } from '../simulation/scenarios/fixRows.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import { toKernelScript } from '../simulation/scenarios/scenario.ts';
import { capitalize, formatList, uncapitalize } from '../utils/text.ts';
import type { Outcome } from '../worlds/shared/picture/outcome.ts';
import { findNames, nameAction, nameActions, nameFix, nameMove } from './actionPhrases.ts';
import { type Action, findReplacement } from './actions.ts';
import {
  describeAmount,
  describeContrast,
  describeDisplacement,
  describeHarm,
  describeHarms,
  formatOther,
  nameFigure,
  nameHarm,
  nameTrouble,
} from './figurePhrases.ts';
import type { Findings, Harm, HarmFindings, PreventionFindings, SurvivalFindings } from './findings.ts';
import { type Attempt, type Effect, hasHelped, isAimedAt, judgeFix } from './fixes.ts';
import type { Replay, Replays } from './replays.ts';
import type { Story } from './story.ts';
import { explainSurvival } from './survival.ts';
import { isClearlySmaller, isHarm, isLevel, isTrouble } from './thresholds.ts';

type Summary = Pick<Story, 'headline' | 'emphasis' | 'detail' | 'fix'>;

export const joinSentences = (...sentences: readonly (string | false | undefined)[]): string | undefined =>
  sentences.filter(Boolean).join(' ') || undefined;

/** It claims no more than the findings hold. */
export function summarize(replays: Replays, findings: Findings): Summary {
  const { violation } = findings;
  if (findings.kind === 'survival' && violation) {
    const emphasis = `violated the guarantee “${violation.title}”`;
    const detail = withDisplayNames(replays.run.world, violation.because);
    return { headline: `This run ${emphasis}.`, emphasis, detail, fix: undefined };
  }
  if (findings.kind === 'survival') return summarizeSurvival(replays, findings);
  const summary = findings.kind === 'harm' ? summarizeHarm(replays, findings) : summarizePrevention(replays, findings);
  const violated = violation && `The guarantee “${violation.title}” was violated.`;
  return { ...summary, detail: joinSentences(summary.detail, violated) };
}

function summarizeHarm(replays: Replays, findings: HarmFindings): Summary {
  const { outcome, cause, shares, attempts } = findings;
  // The line about the fix names its cost.
  const [attempt] = attempts;
  const toldCost = attempt && namesCost(attempt, outcome) ? attempt.cost : undefined;
  const otherHarms = findings.otherHarms.filter((harm) => harm.outcome !== toldCost?.outcome);
  const getAmount = (replay: Replay) => replays.measure(outcome, replay).amount;
  const amount = getAmount(replays.actual);
  const isBare = cause.kind === 'raised' && !(isLevel(outcome) && outcome.unit === undefined);
  const emphasis = isBare
    ? formatOutcome(outcome, amount)
    : (cause.kind === 'raised' ? describeAmount : describeHarm)(outcome, amount);
  const names = capitalize(nameActions(replays, cause.actions));
  const isCounted = cause.actions.length > 0 && findNames(replays, cause.actions) === undefined;
  const headline = {
    caused: `${names} ${isCounted ? 'added up to' : 'caused'} ${emphasis}.`,
    raised: `${names} raised ${nameFigure(outcome)} from ${cause.replay && formatOutcome(outcome, getAmount(cause.replay))} to ${emphasis}.`,
    setup: `This run had ${emphasis}.`,
    unknown: `This run had ${emphasis}.`,
  }[cause.kind];
  const [largest] = shares;
  const isLargestClear = largest && isClearlySmaller(outcome, getAmount(largest.replay), getAmount(replays.actual));
  return {
    headline,
    emphasis,
    detail: joinSentences(
      isCounted &&
        isLargestClear &&
        `Without ${nameAction(replays, largest.action)}, there would have been ${describeHarm(outcome, getAmount(largest.replay))}.`,
      cause.kind === 'setup' && describeBaseline(replays, outcome, cause.replay),
      hasRecovered(replays, findings) && 'The system recovered, and nothing was lost.',
      describeOtherHarms(replays, findings, otherHarms),
    ),
    fix: describeFixes(replays, findings),
  };
}

function describeBaseline(replays: Replays, outcome: Outcome, replay: Replay): string | undefined {
  const { world, scenario } = replays.run;
  if (toKernelScript(scenario, world).length === 0) return 'Nothing was changed while it ran.';
  if (replay.omitted.length === 0) return undefined;
  const figure = describeHarm(outcome, replays.measure(outcome, replay).amount);
  return `Even without ${nameActions(replays, replay.omitted)}, there would have been ${figure}.`;
}

function describeOtherHarms(replays: Replays, findings: Findings, harms: readonly Harm[]): string | undefined {
  const [first, ...others] = harms;
  if (first === undefined) return undefined;
  const { otherCause, otherHarms, kind } = findings;
  const names = otherCause && first === otherHarms[0] ? findNames(replays, otherCause.actions) : undefined;
  const also = kind === 'prevention' ? 'still' : 'also';
  if (names === undefined) return `The run ${also} had ${describeHarms(harms)}.`;
  const rest = others.length > 0 && `The run also had ${describeHarms(others)}.`;
  return joinSentences(`${capitalize(names)} ${also} led to ${describeHarms([first])}.`, rest);
}

/** Downtime that has ended, and was the run's only harm. */
function hasRecovered(replays: Replays, { outcome, continues, violation }: HarmFindings): boolean {
  if (violation) return false;
  const counts = replays.run.playground.outcomes.filter((harm) => isHarm(harm) && !isLevel(harm) && harm !== outcome);
  const isDowntime = isHarm(outcome) && outcome.unit === 'ms' && !isLevel(outcome);
  return (
    isDowntime && continues === false && counts.every((harm) => replays.measure(harm, replays.actual).amount === 0)
  );
}

/** What was tried, when, and with what result. Unless that helped, the best fix follows. */
function describeFixes(replays: Replays, findings: HarmFindings): string | undefined {
  const [attempt] = findings.attempts;
  if (attempt === undefined) return describeCure(replays, findings);
  const { action } = attempt;
  const name = capitalize(nameFix(replays, action));
  const when = formatMoment(action.atMicros);
  const end = findReplacement(replays.actions, action);
  const period = end ? `in use from ${when} to ${formatMoment(end.atMicros)}` : `added at ${when}`;
  const subject = action.row ? `${name}, ${period},` : name.endsWith(when) ? name : `${name} at ${when}`;
  const tried = `${subject} ${describeEffect(replays, findings, attempt)}.`;
  return joinSentences(tried, !hasHelped(attempt) && describeCure(replays, findings));
}

const namesCost = (attempt: Attempt, outcome: Outcome): boolean =>
  attempt.verdict === 'cleared'
    ? attempt.evidence.outcome === outcome
    : ['reduced', 'unclear'].includes(attempt.verdict);

const describeCost = ({ cost }: Pick<Effect, 'cost'>): string => (cost ? `. The cost: ${describeContrast(cost)}` : '');

/** It follows the fix's name. */
function describeEffect(
  replays: Replays,
  { outcome, continues, isEndedByFix }: HarmFindings,
  attempt: Attempt,
): string {
  const { action, replay } = attempt;
  const [amount, other] = [replays.actual, replay].map((of) => replays.measure(outcome, of).amount) as [number, number];
  const { series, peakMicros } = replays.measure(outcome, replays.actual);
  const { row, replaced } = action;
  const otherwise = row && replaced && !isSwitch(row) ? `with “${replaced.label}”` : 'without it';
  const without = `${otherwise}, there would have been ${describeHarm(outcome, other)}`;
  const harm = nameHarm(outcome, amount);
  const isAfterOnset = isTrouble(outcome, series[replays.times.indexOf(action.atMicros - 1)] ?? 0);
  const isMisaimed = action.row !== undefined && !isAimedAt(replays, action.option, outcome);
  const purpose = isMisaimed ? `. It’s meant ${describeAim(replays, action)}` : '';
  switch (attempt.verdict) {
    case 'prevented':
    case 'reduced': {
      const hasEnded = isEndedByFix && isAfterOnset && !isLevel(outcome);
      const ended = `put an end to ${harm}${peakMicros > action.atMicros ? ` by ${formatMoment(peakMicros)}` : ''}`;
      const isInUse = findReplacement(replays.actions, action) === undefined;
      const partly = continues && isInUse && !isLevel(outcome) ? `helped, but didn’t stop ${harm}` : `limited ${harm}`;
      return `${hasEnded ? ended : partly}: ${without}${describeCost(attempt)}`;
    }
    case 'cleared': {
      const { outcome: cleared, amount: left, other: otherLeft } = attempt.evidence;
      const ending = `the run ${replays.isOngoing ? 'now has' : 'ends with'} ${describeAmount(cleared, left)} instead of ${formatOutcome(cleared, otherLeft)}`;
      if (cleared === outcome) return `worked: ${ending}${describeCost(attempt)}`;
      return `didn’t clearly reduce ${harm}, but it did help: ${ending}`;
    }
    case 'postponed':
      return `mostly postponed ${harm}: ${without}, but ${describeDisplacement(attempt.evidence)}`;
    case 'moved':
      return `only moved the problem: ${without}, but ${describeDisplacement(attempt.evidence)}`;
    case 'late':
      return isLevel(outcome) ? 'came too late, after the peak' : `came too late, after ${harm}`;
    case 'worsened':
      if (attempt.relief === undefined) return `made this ${other === 0 ? 'possible' : 'worse'}: ${without}${purpose}`;
      return `was a trade-off: ${without}, but ${describeHarm(attempt.relief.outcome, attempt.relief.other)}`;
    case 'pending':
    case 'unclear':
      return `${amount === other ? `didn’t reduce ${harm}` : `made only a small difference: ${without}`}${attempt.cost ? `. It brought ${describeContrast(attempt.cost)}` : purpose}`;
  }
}

/** The counted harm that a fix is meant for, or else its control's problem. */
function describeAim({ run }: Replays, { row, option }: Action): string {
  const aim = run.playground.outcomes.find(
    (harm) => isHarm(harm) && !isLevel(harm) && option?.improves?.[0] === harm.id,
  );
  return aim ? `to prevent ${nameTrouble(aim)}` : `for ${row!.against}`;
}

function describeCure(replays: Replays, findings: HarmFindings): string | undefined {
  const { outcome, cause, shares, attempts, cures, falseCure, isComplete } = findings;
  const own = replays.measure(outcome, replays.actual);
  const harm = nameHarm(outcome, own.amount);
  const [cure] = cures;
  if (cure) {
    const { move, replay } = cure;
    const { amount, end } = replays.measure(outcome, replay);
    const isSame = move.setting !== undefined && move.setting.option === attempts[0]?.action.option;
    const subject = isSame
      ? findReplacement(replays.actions, attempts[0]!.action)
        ? 'For the whole run, it'
        : 'From the start, it'
      : `${attempts.length > 0 ? '' : 'The fix '}${nameMove(move)}`;
    if (cure.verdict === 'pending') return `${subject} would pay off in the next ${formatMoment(replays.aheadMicros)}.`;
    const lowered = amount === 0 ? `prevented ${harm}` : `cut ${harm} to ${formatOutcome(outcome, amount)}`;
    const result = cure.verdict === 'cleared' ? `left ${describeAmount(outcome, end)} at the end` : lowered;
    return `${subject} would have ${result}${describeCost(cure)}.`;
  }
  const choice = shares.find(({ action }) => action.replaced && cause.actions.some((blamed) => blamed === action));
  const rest = choice && replays.measure(outcome, choice.replay).amount;
  if (choice && isClearlySmaller(outcome, rest!, own.amount)) {
    const { row, replaced } = choice.action;
    const setting = isSwitch(row!) ? replaced!.id : `at “${replaced!.label}”`;
    return `With “${row!.label}” left ${setting}, there would have been ${describeHarm(outcome, rest!)}${describeCost(judgeFix(replays, outcome, choice.replay, replays.actual, replaced))}.`;
  }
  const { cleanupButton } = replays.run.playground;
  const cleanup = cleanupButton && outcome.describeRemaining && own.end > 0 && attempts.length === 0 && cleanupButton;
  return joinSentences(
    falseCure
      ? `${nameMove(falseCure.move)} would mostly have ${falseCure.verdict === 'moved' ? 'moved the problem' : `postponed ${harm}`}.`
      : isComplete &&
          (attempts.length > 0
            ? 'No other fix clearly helps either.'
            : `We replayed the run with each fix, and none clearly reduces ${harm}.`),
    cleanup && `“${cleanup.label}” ${uncapitalize(cleanup.sentence)}`,
  );
}

function summarizePrevention(replays: Replays, findings: PreventionFindings): Summary {
  const { outcome, fixes, replay, cause, otherHarms } = findings;
  const names = [...new Set(fixes.map((fix) => nameFix(replays, fix)))];
  const faults = cause.actions.length > 0 ? findNames(replays, cause.actions) : undefined;
  const emphasis = `no ${nameTrouble(outcome).replace(/^a /, '')}`;
  const subject = faults ? `${capitalize(faults)} caused` : 'This run had';
  const without = describeHarm(outcome, replays.measure(outcome, replay).amount);
  const added =
    fixes.length === 1
      ? `The fix was added at ${formatMoment(fixes[0]!.atMicros)}. Without it,`
      : 'Without those fixes,';
  return {
    headline: `${subject} ${emphasis}, thanks to ${names.length > 2 ? `${names.length} fixes` : formatList(names)}.`,
    emphasis,
    detail: describeOtherHarms(replays, findings, otherHarms),
    fix: `${added} there would have been ${without}${describeCost(findings)}.`,
  };
}

function summarizeSurvival(replays: Replays, findings: SurvivalFindings): Summary {
  const { outcome, faults, replay, isSlowed, harmAhead } = findings;
  const done = describeAmount(outcome, replays.measure(outcome, replays.actual).amount);
  const warning = harmAhead && `But it won’t last: ${nameTrouble(harmAhead)} would follow if nothing changed.`;
  if (faults.length === 0)
    return {
      headline: 'Nothing went wrong in this run.',
      emphasis: 'Nothing went wrong',
      detail: joinSentences(`It had ${done}.`, warning),
      fix: undefined,
    };
  const names = nameActions(replays, faults);
  const other = replay && formatOther(outcome, replays.measure(outcome, replay).amount);
  if (isSlowed)
    return {
      headline: `After ${names}, the run had ${done} instead of ${other}.`,
      emphasis: done,
      detail: joinSentences('No other meter shows any trouble so far.', warning),
      fix: undefined,
    };
  return {
    headline: `${harmAhead ? 'So far, the system has' : 'The system'} survived ${names}.`,
    emphasis: 'survived',
    detail: warning ?? explainSurvival(replays, faults)?.text,
    fix: undefined,
  };
}
