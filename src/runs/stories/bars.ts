import { formatMoment } from '#common/format/clock.ts';
import { capitalize, formatList, getFirstSentence, joinLabel } from '#common/utils/text.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { viewingToMicros } from '../playback/playground.ts';
import { findNames, nameAction, nameActions, nameFix } from './actionPhrases.ts';
import type { Action } from './actions.ts';
import type { Attempt } from './attempts.ts';
import { type FixEffect, helps, isPartial } from './effects.ts';
import type { Cure } from './failure.ts';
import {
  describeAmount,
  describeContrast,
  describeEndlessWait,
  describeHarm,
  formatOther,
  getFigureTitle,
  joinSentences,
} from './figurePhrases.ts';
import type { Findings, HarmFindings } from './findings.ts';
import { labelCure } from './help.ts';
import { LEAD_IN_MS, type Replay, type Replays } from './replays.ts';
import { hasStopped } from './stoppage.ts';
import type { Bar, Comparison } from './story.ts';

const MAX_CURES = 3;

/** A bar, with the replay that it measures. */
export type ReplayBar = Omit<Bar, 'amount' | 'figure'> & { readonly replay: Replay };

/** One bar for each replay that the findings rest on. */
export function listBars(replays: Replays, findings: Findings): readonly ReplayBar[] {
  const actual: ReplayBar = { kind: 'actual', label: 'As it happened', replay: replays.actual };
  if (findings.kind === 'survival') {
    const { faults, replay } = findings;
    return replay ? [actual, { kind: 'withoutFault', label: labelWithout(replays, faults), replay }] : [actual];
  }
  if (findings.kind === 'outage') {
    const { actions, replay } = findings.cause;
    return actions.length > 0
      ? [actual, { kind: 'withoutFault', label: labelWithout(replays, actions), replay: replay! }]
      : [actual];
  }
  if (findings.kind === 'prevention') {
    const { fixes, replay, cost, cause } = findings;
    const names = formatList([...new Set(fixes.map((fix) => nameFix(replays, fix)))]);
    const neither = cause.actions.length > 0 && `Without ${names}, and without ${nameActions(replays, cause.actions)}`;
    return [
      { ...actual, note: cost && `The cost: ${describeContrast(cost)}.` },
      { kind: 'withoutFix', label: `Without ${names}`, replay },
      ...(neither ? [{ kind: 'withoutFault' as const, label: neither, replay: cause.replay! }] : []),
    ];
  }
  const troubleMicros = findings.cause.actions[0]?.atMicros ?? 0;
  const { outcome } = findings;
  const { amount, end } = replays.measure(outcome, replays.actual);
  const isCleared = outcome.describeRemaining !== undefined && end < amount;
  return [
    { ...actual, note: isCleared ? `At the end, the run had ${describeAmount(outcome, end)}.` : undefined },
    ...listFaultBars(replays, findings),
    ...findings.attempts.map((attempt) => toAttemptBar(replays, attempt)),
    ...selectCures(findings).map((cure) => toCureBar(replays, cure, troubleMicros)),
  ];
}

/** Those that help, or else one that lowers the figure without helping. */
function selectCures({ failure }: HarmFindings): readonly Cure[] {
  const cures = failure?.cures ?? [];
  if (cures.some(helps)) return cures.filter(helps).slice(0, MAX_CURES);
  return cures.filter(({ verdict }) => verdict === 'postponed' || verdict === 'moved').slice(0, 1);
}

const labelWithout = (replays: Replays, actions: readonly Action[]): string =>
  `Without ${nameActions(replays, actions).replace(/^\d/, 'all $&')}`;

function listFaultBars(replays: Replays, { outcome, cause, shares }: HarmFindings): readonly ReplayBar[] {
  const { amount } = replays.measure(outcome, replays.actual);
  const singles = shares.map(({ action, replay }) => ({
    label: `Without ${nameAction(replays, action)}`,
    replay,
    note: replays.measure(outcome, replay).amount >= amount ? 'The other faults are enough on their own.' : undefined,
  }));
  const rest = cause.replay && replays.measure(outcome, cause.replay).amount;
  const isNews =
    rest !== undefined &&
    cause.replay !== replays.actual &&
    shares.every(({ replay }) => replays.measure(outcome, replay).amount > rest);
  const isPair = cause.actions.length === 2 && shares.length === 2;
  const label =
    cause.kind === 'setup'
      ? labelWithout(replays, cause.replay.omitted)
      : isPair
        ? 'Without both'
        : labelWithout(replays, cause.actions);
  return [...singles, ...(isNews ? [{ label, replay: cause.replay! }] : [])].map((bar) => ({
    kind: 'withoutFault',
    ...bar,
  }));
}

function toAttemptBar(replays: Replays, attempt: Attempt): ReplayBar {
  const { action, replay, verdict, relief, cost } = attempt;
  const tradeOff =
    verdict === 'worsened' && relief && `But that run has ${describeHarm(relief.outcome, relief.other)}.`;
  const note =
    tradeOff || describeHiddenEffect(replays, attempt) || (cost && `With it, the run has ${describeContrast(cost)}.`);
  return { kind: 'withoutFix', label: `Without ${nameFix(replays, action)}`, replay, note };
}

/** What a fix does that its bar doesn't show. */
function describeHiddenEffect(replays: Replays, { verdict, horizon, evidence }: FixEffect): string | undefined {
  const { outcome, amount, other, movedTo } = evidence;
  const figures = `${describeAmount(outcome, amount)} instead of ${formatOther(outcome, other)}`;
  if (movedTo) return `The fix only moves the problem, because it brings ${describeContrast(movedTo)}.`;
  if (verdict === 'postponed') return 'The fix mostly postpones the problem until after the end of the run.';
  if (horizon === 'end') return `With the fix, the run ends with ${figures}.`;
  if (horizon === 'ahead') return `Another ${formatMoment(replays.aheadMicros)} later, the fix leaves ${figures}.`;
  return horizon === 'repaired'
    ? `If the fault ends at ${formatMoment(replays.endMicros)}, the fix leaves ${figures}.`
    : undefined;
}

function toCureBar(replays: Replays, cure: Cure, troubleMicros: number): ReplayBar {
  const { fix, replay, cost } = cure;
  const { run, fixMicros } = replays;
  const label = `With ${labelCure(replays, cure)} from the start`;
  if (!helps(cure)) return { kind: 'falseCure', label, replay, note: describeHiddenEffect(replays, cure) };
  const { name, phrase = name, price } = getExplanations(run.world.id).fixTexts[fix.id]!;
  const toldCost = cost ? `${describeContrast(cost)}.` : getFirstSentence(price).replaceAll('`', '');
  const trial = {
    script: replay.script,
    rowId: fix.setting?.row.id,
    atMicros: fixMicros,
    watchMicros: Math.max(fixMicros, troubleMicros - viewingToMicros(run.scenario, LEAD_IN_MS)),
  };
  return {
    kind: 'cure',
    label,
    fixId: fix.id,
    isPartial: isPartial(replays, cure),
    replay,
    note: joinSentences(
      `${phrase}.`,
      hasStopped(replays, replay) && 'The work stays stopped.',
      describeHiddenEffect(replays, cure),
      describeEndlessWait(replays, cure),
      joinLabel('The cost', toldCost),
    ),
    // *Try it* edits only the script.
    ...(replay.parameters === run.scenario.parameters && { trial }),
  };
}

export function compareReplays(replays: Replays, findings: Findings): Comparison {
  const { outcome } = findings;
  const measured = listBars(replays, findings).map(({ replay, ...bar }) => ({
    bar,
    ...replays.measure(outcome, replay),
  }));
  return {
    title: getFigureTitle(outcome, outcome.limit !== undefined || measured.some(({ amount, end }) => amount !== end)),
    bars: measured.map(({ bar, amount }) => ({ ...bar, amount, figure: formatOutcome(outcome, amount) })),
    note: findings.kind === 'harm' ? describeOmissions(replays, findings) : undefined,
  };
}

/** What has no bar, and why. */
function describeOmissions(replays: Replays, findings: HarmFindings) {
  const { bystanders, attempts, failure } = findings;
  const names = findNames(replays, bystanders) ?? `the ${bystanders.length} other faults`;
  const shown = selectCures(findings);
  const useless = failure?.cures.filter((cure) => !shown.includes(cure)) ?? [];
  const isHelpless = !shown.some(helps) && !attempts.some(helps) && useless.length > 0;
  return joinSentences(
    bystanders.length > 0 && `${capitalize(names)} made little or no difference to this figure.`,
    isHelpless &&
      `We also tried ${formatList(useless.map((cure) => labelCure(replays, cure)))} from the start. None of that clearly lowers this figure.`,
    failure && failure.untried.length > 0 && 'This run is too long for us to replay it with every fix.',
  );
}
