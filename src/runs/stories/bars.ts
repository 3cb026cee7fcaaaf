import { formatMoment } from '#common/format/clock.ts';
import { capitalize, formatList, getFirstSentence, joinLabel, uncapitalize } from '#common/utils/text.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { findKnownCost } from '../forks/help/describeHelp.ts';
import { viewingToMicros } from '../playback/playground.ts';
import { findNames, nameAction, nameActions, nameFix, nameMove } from './actionPhrases.ts';
import type { Action } from './actions.ts';
import {
  describeAmount,
  describeContrast,
  describeDisplacement,
  describeHarm,
  formatOther,
  getFigureTitle,
  joinSentences,
} from './figurePhrases.ts';
import type { Findings, HarmFindings } from './findings.ts';
import { type Attempt, type Cure, hasHelped } from './fixes.ts';
import { LEAD_IN_MS, type Replay, type Replays } from './replays.ts';
import type { Bar, Comparison } from './story.ts';

const POSTPONED = 'The fix mostly postpones the problem until after the end of the run.';

/** A bar, with the replay that it measures. */
export type ReplayBar = Omit<Bar, 'amount' | 'figure'> & { readonly replay: Replay };

/** One bar for each replay that the findings rest on. */
export function listBars(replays: Replays, findings: Findings): readonly ReplayBar[] {
  const actual: ReplayBar = { kind: 'actual', label: 'As it happened', replay: replays.actual };
  if (findings.kind === 'survival') {
    const { faults, replay } = findings;
    return replay ? [actual, { kind: 'withoutFault', label: labelWithout(replays, faults), replay }] : [actual];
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
    ...findings.cures.map((cure) => toCureBar(replays, cure, troubleMicros)),
    ...(findings.falseCure ? [toFalseCureBar(findings.falseCure)] : []),
  ];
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

const toAttemptBar = (replays: Replays, attempt: Attempt): ReplayBar => ({
  kind: 'withoutFix',
  label: `Without ${nameFix(replays, attempt.action)}`,
  replay: attempt.replay,
  note: describeHiddenEffect(attempt),
});

/** What a tried fix did that its bar doesn't show. */
function describeHiddenEffect(attempt: Attempt): string | undefined {
  if (attempt.verdict === 'cleared') {
    const { outcome, amount, other } = attempt.evidence;
    return `That run ends with ${describeAmount(outcome, other)} instead of ${formatOther(outcome, amount)}.`;
  }
  if ('evidence' in attempt) return `But ${describeDisplacement(attempt.evidence)}.`;
  if (attempt.verdict === 'postponed') return POSTPONED;
  const relief = attempt.verdict === 'worsened' ? attempt.relief : undefined;
  if (relief) return `But that run has ${describeHarm(relief.outcome, relief.other)}.`;
  return attempt.cost && `With it, the run has ${describeContrast(attempt.cost)}.`;
}

const toFalseCureBar = (cure: Cure): ReplayBar => ({
  kind: 'falseCure',
  label: `With ${nameMove(cure.move)} from the start`,
  replay: cure.replay,
  note:
    'evidence' in cure
      ? `That mostly ${cure.verdict === 'moved' ? 'moves' : 'postpones'} the problem, and ${describeDisplacement(cure.evidence)}.`
      : POSTPONED,
});

function toCureBar(replays: Replays, cure: Cure, troubleMicros: number): ReplayBar {
  const { move, replay, cost } = cure;
  const { run, fixMicros } = replays;
  const known = move.slider ? `more ${uncapitalize(move.slider.label)} to pay for.` : findKnownCost(move, run.world.id);
  const purpose = move.setting?.option.purpose ?? move.slider?.purpose;
  const price = cost ? `${describeContrast(cost)}.` : known;
  const ending =
    cure.verdict === 'cleared' && `The run ends with ${describeAmount(cure.evidence.outcome, cure.evidence.amount)}.`;
  return {
    kind: 'cure',
    label: `With ${nameMove(move)} from the start`,
    replay,
    note: joinSentences(
      purpose && getFirstSentence(purpose),
      ending,
      cure.verdict === 'pending' && `Its gain would show in the next ${formatMoment(replays.aheadMicros)}.`,
      price && joinLabel('The cost', price),
    ),
    trial: {
      script: replay.script,
      rowId: move.setting?.row.id,
      atMicros: fixMicros,
      watchMicros: Math.max(fixMicros, troubleMicros - viewingToMicros(run.scenario, LEAD_IN_MS)),
      fixIds: move.setting?.option.fixIds ?? [],
    },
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
function describeOmissions(
  replays: Replays,
  { bystanders, attempts, cures, falseCure, tried, isComplete }: HarmFindings,
) {
  const names = findNames(replays, bystanders) ?? `the ${bystanders.length} other faults`;
  const controls = tried
    .filter((move) => move !== falseCure?.move)
    .map(({ setting, slider }) => `“${(setting?.row ?? slider)!.label}”`);
  const isHelpless = cures.length === 0 && !attempts.some(hasHelped) && controls.length > 0;
  return joinSentences(
    bystanders.length > 0 && `${capitalize(names)} made little or no difference to this figure.`,
    isHelpless &&
      `We also tried ${formatList([...new Set(controls)])} from the start. None of that clearly lowers this figure.`,
    !isComplete && 'This run is too long for us to replay it with every fix.',
  );
}
