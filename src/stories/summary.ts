import { formatMoment } from '../format/clock.ts';
import { formatOutcome, getOutcomeName } from '../playback/scoreboard.ts';
import { capitalize, formatList } from '../utils/text.ts';
import type { Outcome } from '../worlds/shared/picture/outcome.ts';
import { findNames, nameAction, nameActions, nameFix } from './actionPhrases.ts';
import { describeAmount, describeContrast, describeHarm, describeHarms, formatOther } from './figurePhrases.ts';
import type { Findings, HarmFindings, PreventionFindings, SurvivalFindings } from './findings.ts';
import { type Attempt, type Cure, type Effect, hasHelped, isAimedAt } from './fixes.ts';
import type { Replay, Replays } from './replays.ts';
import type { Story } from './story.ts';
import { explainSurvival } from './survival.ts';
import { isLevel } from './thresholds.ts';

type Summary = Pick<Story, 'headline' | 'emphasis' | 'detail' | 'fix'>;

export const joinSentences = (...sentences: readonly (string | false | undefined)[]): string | undefined =>
  sentences.filter(Boolean).join(' ') || undefined;

/** It claims no more than the findings hold. */
export function summarize(replays: Replays, findings: Findings): Summary {
  if (findings.kind === 'harm') return summarizeHarm(replays, findings);
  return findings.kind === 'prevention' ? summarizePrevention(replays, findings) : summarizeSurvival(replays, findings);
}

function summarizeHarm(replays: Replays, findings: HarmFindings): Summary {
  const { outcome, cause, shares, otherHarms, attempts, cures, isComplete } = findings;
  const getAmount = (replay: Replay) => replays.measure(outcome, replay).amount;
  const emphasis = describeHarm(outcome, getAmount(replays.actual));
  const names = capitalize(nameActions(replays, cause.actions));
  const isCounted = cause.actions.length > 0 && findNames(replays, cause.actions) === undefined;
  const rest = cause.replay && formatOther(outcome, getAmount(cause.replay));
  const headline = {
    caused: `${names} ${isCounted ? 'added up to' : 'caused'} ${emphasis}.`,
    raised: `${names} led to ${emphasis}, instead of ${rest}.`,
    setup: `Even without a fault, this system has ${getOutcomeName(outcome)}: this run had ${emphasis}.`,
    unknown: `This run had ${emphasis}.`,
  }[cause.kind];
  const [largest] = shares;
  const [attempt] = attempts;
  const needsCure = attempt === undefined || !hasHelped(attempt);
  return {
    headline,
    emphasis,
    detail: joinSentences(
      isCounted &&
        largest &&
        getAmount(largest.replay) < getAmount(replays.actual) &&
        `Without ${nameAction(replays, largest.action)}, it would have been ${formatOther(outcome, getAmount(largest.replay))}.`,
      otherHarms.length > 0 && `The run also had ${describeHarms(otherHarms)}.`,
    ),
    fix: joinSentences(
      attempt &&
        `${capitalize(nameFix(replays, attempt.action))}${attempt.action.row ? `, added at ${formatMoment(attempt.action.atMicros)},` : ''} ${describeEffect(replays, outcome, attempt)}.`,
      needsCure && cures[0] && describeCure(replays, outcome, cures[0], attempt),
      needsCure && !cures[0] && isComplete && 'None of this playground’s fixes would clearly have helped on its own.',
    ),
  };
}

const describeCost = ({ cost }: Pick<Effect, 'cost'>): string => (cost ? `. The cost: ${describeContrast(cost)}` : '');

/** What a tried fix did. It follows the fix's name, or "that". */
export function describeEffect(replays: Replays, outcome: Outcome, attempt: Attempt): string {
  const { action, replay } = attempt;
  const [amount, other] = [replays.actual, replay].map((of) => replays.measure(outcome, of).amount) as [number, number];
  const without = `without it, the run has ${isLevel(outcome) ? describeHarm(outcome, other) : describeAmount(outcome, other)}`;
  const name = isLevel(outcome) ? `the peak` : `the ${getOutcomeName(outcome)}`;
  switch (attempt.verdict) {
    case 'prevented':
    case 'reduced':
      return `helped: ${without}${describeCost(attempt)}`;
    case 'cleared': {
      const { evidence } = attempt;
      const ending = `the run ends with ${describeAmount(evidence.outcome, evidence.amount)} instead of ${formatOutcome(evidence.outcome, evidence.other)}`;
      if (evidence.outcome === outcome) return `worked: ${ending}${describeCost(attempt)}`;
      return `barely changed that figure, but it cleared the backlog: ${ending}${describeCost(attempt)}`;
    }
    case 'postponed':
      return `mostly postponed ${name}: ${without}, but with it there are ${describeContrast(attempt.evidence)}`;
    case 'moved':
      return `only moved the problem: ${without}, but it brings ${describeContrast(attempt.evidence)}`;
    case 'late':
      return `came too late, because ${isLevel(outcome) ? 'the peak had passed' : `${name} had already happened`}`;
    case 'worsened':
      return `made it worse: ${without}`;
    case 'unclear': {
      const purpose = action.row && !isAimedAt(action.option, outcome) ? `. It’s meant for ${action.row.against}` : '';
      return `${amount === other ? 'didn’t change that figure' : `made no clear difference: ${without}`}${purpose}`;
    }
  }
}

function describeCure(replays: Replays, outcome: Outcome, cure: Cure, attempt: Attempt | undefined): string {
  const { move, replay } = cure;
  const { amount, end } = replays.measure(outcome, replay);
  const isSame = move.setting !== undefined && move.setting.option === attempt?.action.option;
  const subject = isSame ? 'From the start, it' : `The fix “${move.name}”`;
  const lowered = amount === 0 ? 'prevented that' : `cut that to ${formatOutcome(outcome, amount)}`;
  const result = cure.verdict === 'cleared' ? `left ${describeAmount(outcome, end)} at the end` : lowered;
  return `${subject} would have ${result}${describeCost(cure)}.`;
}

function summarizePrevention(replays: Replays, findings: PreventionFindings): Summary {
  const { outcome, fixes, replay, cause, otherHarms } = findings;
  const [amount, other] = [replays.actual, replay].map((of) => replays.measure(outcome, of).amount) as [number, number];
  const fixNames = [...new Set(fixes.map((fix) => nameFix(replays, fix)))];
  const subject = fixNames.length > 2 ? `${fixNames.length} fixes` : capitalize(formatList(fixNames));
  const emphasis = `prevented ${describeHarm(outcome, other)}`;
  const faults = cause.kind === 'caused' || cause.kind === 'raised' ? findNames(replays, cause.actions) : undefined;
  const added =
    fixes.length === 1 ? `The fix was added at ${formatMoment(fixes[0]!.atMicros)}, and with it` : 'With the fixes,';
  return {
    headline: `${subject} ${emphasis}${faults ? ` after ${faults}` : ''}.`,
    emphasis,
    detail: otherHarms.length > 0 ? `The run still had ${describeHarms(otherHarms)}.` : undefined,
    fix: `${added} the run had ${describeHarm(outcome, amount)}${describeCost(findings)}.`,
  };
}

function summarizeSurvival(replays: Replays, findings: SurvivalFindings): Summary {
  const { outcome, faults, replay, isSlowed, harmAhead } = findings;
  const done = describeAmount(outcome, replays.measure(outcome, replays.actual).amount);
  const warning = harmAhead && `But if nothing changes, the next moments would bring ${describeHarmAhead(harmAhead)}.`;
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
      detail: joinSentences('Nothing has failed or been lost so far.', warning),
      fix: undefined,
    };
  return {
    headline: `${harmAhead ? 'So far, the system has' : 'The system'} survived ${names}.`,
    emphasis: 'survived',
    detail: warning ?? explainSurvival(replays, faults)?.text,
    fix: undefined,
  };
}

/** "timeouts", "a backlog". */
export function describeHarmAhead(outcome: Outcome): string {
  if (!isLevel(outcome)) return getOutcomeName(outcome);
  return outcome.unit ? `long ${outcome.noun}s` : 'a backlog';
}
