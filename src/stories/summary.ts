import { formatMoment } from '../format/clock.ts';
import { formatOutcome } from '../playback/scoreboard.ts';
import { capitalize, formatList, uncapitalize } from '../utils/text.ts';
import { findNames, nameAction, nameActions, nameFix } from './actionPhrases.ts';
import {
  describeAmount,
  describeContrast,
  describeDisplacement,
  describeHarm,
  describeHarms,
  formatOther,
  nameHarm,
  nameTrouble,
} from './figurePhrases.ts';
import type { Findings, HarmFindings, PreventionFindings, SurvivalFindings } from './findings.ts';
import { type Attempt, type Effect, hasHelped, isAimedAt } from './fixes.ts';
import type { Replay, Replays } from './replays.ts';
import type { Story } from './story.ts';
import { explainSurvival } from './survival.ts';
import { isClearlySmaller, isHarm, isLevel } from './thresholds.ts';

type Summary = Pick<Story, 'headline' | 'emphasis' | 'detail' | 'fix'>;

export const joinSentences = (...sentences: readonly (string | false | undefined)[]): string | undefined =>
  sentences.filter(Boolean).join(' ') || undefined;

/** It claims no more than the findings hold. */
export function summarize(replays: Replays, findings: Findings): Summary {
  if (findings.kind === 'harm') return summarizeHarm(replays, findings);
  return findings.kind === 'prevention' ? summarizePrevention(replays, findings) : summarizeSurvival(replays, findings);
}

function summarizeHarm(replays: Replays, findings: HarmFindings): Summary {
  const { outcome, cause, shares, attempts } = findings;
  // The line about the fix names its cost.
  const [attempt] = attempts;
  const toldCost = attempt && ['reduced', 'unclear'].includes(attempt.verdict) ? attempt.cost : undefined;
  const otherHarms = findings.otherHarms.filter((harm) => harm.outcome !== toldCost?.outcome);
  const getAmount = (replay: Replay) => replays.measure(outcome, replay).amount;
  const emphasis = describeHarm(outcome, getAmount(replays.actual));
  const names = capitalize(nameActions(replays, cause.actions));
  const isCounted = cause.actions.length > 0 && findNames(replays, cause.actions) === undefined;
  const rest = cause.replay && formatOther(outcome, getAmount(cause.replay));
  const headline = {
    caused: `${names} ${isCounted ? 'added up to' : 'caused'} ${emphasis}.`,
    raised: `${names} led to ${emphasis}, against ${rest} without ${cause.actions.length > 1 ? 'them' : 'that'}.`,
    setup: `This run had ${emphasis}, and it didn’t take a fault.`,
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
        `Without ${nameAction(replays, largest.action)}, the run has ${describeHarm(outcome, getAmount(largest.replay))}.`,
      hasRecovered(replays, findings) && 'The system then had a working leader again, and nothing was lost.',
      otherHarms.length > 0 && `The run also had ${describeHarms(otherHarms)}.`,
    ),
    fix: describeFixes(replays, findings),
  };
}

/** Downtime that has ended, and was the run's only harm. */
function hasRecovered(replays: Replays, { outcome, continues }: HarmFindings): boolean {
  const counts = replays.run.playground.outcomes.filter((harm) => isHarm(harm) && !isLevel(harm) && harm !== outcome);
  const isDowntime = outcome.unit === 'ms' && !isLevel(outcome);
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
  const subject = action.row ? `${name}, added at ${when},` : name.endsWith(when) ? name : `${name} at ${when}`;
  const tried = `${subject} ${describeEffect(replays, findings, attempt)}.`;
  return joinSentences(tried, !hasHelped(attempt) && describeCure(replays, findings));
}

const describeCost = ({ cost }: Pick<Effect, 'cost'>): string => (cost ? `. The cost: ${describeContrast(cost)}` : '');

/** It follows the fix's name. */
function describeEffect(
  replays: Replays,
  { outcome, continues, isEndedByFix }: HarmFindings,
  attempt: Attempt,
): string {
  const { action, replay } = attempt;
  const [amount, other] = [replays.actual, replay].map((of) => replays.measure(outcome, of).amount) as [number, number];
  const without = `the run has ${describeHarm(outcome, other)} without it`;
  const harm = nameHarm(outcome, amount);
  const isMisaimed = action.row !== undefined && !isAimedAt(replays, action.option, outcome);
  const purpose = isMisaimed ? `. It’s meant for ${action.row.against}` : '';
  switch (attempt.verdict) {
    case 'prevented':
    case 'reduced': {
      const partly = continues && !isLevel(outcome) ? `helped, but didn’t stop ${harm}` : 'helped';
      return `${isEndedByFix ? `put an end to ${harm}` : partly}: ${without}${describeCost(attempt)}`;
    }
    case 'cleared': {
      const { outcome: cleared, amount: left, other: otherLeft } = attempt.evidence;
      const ending = `the run ends with ${describeAmount(cleared, left)} instead of ${formatOutcome(cleared, otherLeft)}`;
      if (cleared === outcome) return `worked: ${ending}${describeCost(attempt)}`;
      return `barely changed ${harm}, but it cleared ${nameHarm(cleared, otherLeft)}: ${ending}`;
    }
    case 'postponed':
      return `mostly postponed ${harm}: ${without}, but ${describeDisplacement(attempt.evidence)}`;
    case 'moved':
      return `only moved the problem: ${without}, but ${describeDisplacement(attempt.evidence)}`;
    case 'late':
      return isLevel(outcome) ? 'came too late, after the peak' : `came too late, after ${harm}`;
    case 'worsened':
      if (attempt.relief === undefined) return `made this worse: ${without}${purpose}`;
      return `was a trade-off: without it, the run has ${describeHarm(outcome, other)}, but ${describeHarm(attempt.relief.outcome, attempt.relief.other)}`;
    case 'unclear':
      return `${amount === other ? `didn’t reduce ${harm}` : `made no clear difference: ${without}`}${attempt.cost ? `. It brought ${describeContrast(attempt.cost)}` : purpose}`;
  }
}

function describeCure(replays: Replays, findings: HarmFindings): string | undefined {
  const { outcome, cause, attempts, cures, falseCure, isComplete } = findings;
  const own = replays.measure(outcome, replays.actual);
  const harm = nameHarm(outcome, own.amount);
  const [cure] = cures;
  if (cure) {
    const { move, replay } = cure;
    const { amount, end } = replays.measure(outcome, replay);
    const isSame = move.setting !== undefined && move.setting.option === attempts[0]?.action.option;
    const subject = isSame ? 'From the start, it' : `${attempts.length > 0 ? '' : 'The fix '}“${move.name}”`;
    const lowered = amount === 0 ? `prevented ${harm}` : `cut ${harm} to ${formatOutcome(outcome, amount)}`;
    const result = cure.verdict === 'cleared' ? `left ${describeAmount(outcome, end)} at the end` : lowered;
    return `${subject} would have ${result}${describeCost(cure)}.`;
  }
  const { row, replaced } = cause.actions.length === 1 ? cause.actions[0]! : {};
  if (row && replaced) return `Before that change, “${row.label}” was “${replaced.label}”.`;
  const { cleanupButton } = replays.run.playground;
  const cleanup = cleanupButton && outcome.describeRemaining && own.end > 0 && cleanupButton;
  return joinSentences(
    falseCure
      ? `“${falseCure.move.name}” would mostly have ${falseCure.verdict === 'moved' ? 'moved the problem' : `postponed ${harm}`}.`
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
    detail: otherHarms.length > 0 ? `The run still had ${describeHarms(otherHarms)}.` : undefined,
    fix: `${added} the run has ${without}${describeCost(findings)}.`,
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
