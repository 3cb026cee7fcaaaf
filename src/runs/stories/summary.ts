import { formatMoment } from '#common/format/clock.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { findNames, nameAction, nameActions, nameFix } from './actionPhrases.ts';
import {
  describeAmount,
  describeHarm,
  describeHarms,
  formatOther,
  joinSentences,
  nameFigure,
  nameTrouble,
} from './figurePhrases.ts';
import type { Findings, Harm, HarmFindings, PreventionFindings, SurvivalFindings } from './findings.ts';
import { describeCost, describeFixes, findToldCost } from './fixPhrases.ts';
import type { Replays } from './replays.ts';
import type { Story } from './story.ts';
import { explainSurvival } from './survival.ts';
import { isClearlySmaller, isLevel } from './thresholds.ts';

type Summary = Pick<Story, 'headline' | 'emphasis' | 'detail'> & { readonly fix: string | undefined };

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
  const otherHarms = findings.otherHarms.filter(({ outcome }) => outcome !== findToldCost(findings)?.outcome);
  return {
    ...writeHeadline(replays, findings),
    detail: joinSentences(
      describeLargestShare(replays, findings),
      describeBaseline(replays, findings),
      findings.hasRecovered && !findings.violation && 'The system recovered, and nothing was lost.',
      describeOtherHarms(replays, findings, otherHarms),
    ),
    fix: describeFixes(replays, findings),
  };
}

function writeHeadline(replays: Replays, { outcome, cause }: HarmFindings): Pick<Summary, 'headline' | 'emphasis'> {
  const { amount } = replays.measure(outcome, replays.actual);
  const harm = describeHarm(outcome, amount);
  if (cause.kind === 'setup' || cause.kind === 'unknown') return { headline: `This run had ${harm}.`, emphasis: harm };
  const names = capitalize(nameActions(replays, cause.actions));
  const verb = findNames(replays, cause.actions) ? 'caused' : 'added up to';
  if (cause.kind === 'caused') return { headline: `${names} ${verb} ${harm}.`, emphasis: harm };
  const isBacklog = isLevel(outcome) && outcome.unit === undefined;
  const emphasis = isBacklog ? describeAmount(outcome, amount) : formatOutcome(outcome, amount);
  const rest = formatOutcome(outcome, replays.measure(outcome, cause.replay).amount);
  return { headline: `${names} increased ${nameFigure(outcome)} from ${rest} to ${emphasis}.`, emphasis };
}

/** For a headline that only counts the faults. */
function describeLargestShare(
  replays: Replays,
  { outcome, cause, shares: [largest] }: HarmFindings,
): string | undefined {
  if (largest === undefined || findNames(replays, cause.actions) !== undefined) return undefined;
  const rest = replays.measure(outcome, largest.replay).amount;
  if (!isClearlySmaller(outcome, rest, replays.measure(outcome, replays.actual).amount)) return undefined;
  return `Without ${nameAction(replays, largest.action)}, there would have been ${describeHarm(outcome, rest)}.`;
}

/** For a harm that the setup has anyway. */
function describeBaseline(replays: Replays, { outcome, cause }: HarmFindings): string | undefined {
  if (cause.kind !== 'setup') return undefined;
  const { replay } = cause;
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
    fix: joinSentences(`${added} there would have been ${without}.`, describeCost(findings)),
  };
}

function summarizeSurvival(replays: Replays, findings: SurvivalFindings): Summary {
  const { outcome, faults, replay, isSlowed, harmAhead } = findings;
  const done = describeAmount(outcome, replays.measure(outcome, replays.actual).amount);
  const warning =
    harmAhead &&
    `But if nothing changes, the next ${formatMoment(replays.aheadMicros)} would bring ${nameTrouble(harmAhead)}.`;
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
