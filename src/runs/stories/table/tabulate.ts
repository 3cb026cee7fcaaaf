import { greatest } from 'd3-array';
import { maxOf } from '#common/utils/math.ts';
import { formatList, getFirstSentence, uncapitalize } from '#common/utils/text.ts';
import {
  getSettingCommands,
  getSettingName,
  isSwitch,
  listOtherSettings,
} from '#engine/simulation/scenarios/fixRows.ts';
import { checkChange } from '#engine/simulation/scenarios/scriptValidation.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';
import { formatOutcome, type Outcome } from '#worlds/common/picture/outcome.ts';
import { toChanges, withChanges } from '../../analysis/fixes/changes.ts';
import { getSetupParameters } from '../../analysis/fixes/suitableSettings.ts';
import { type Difference, type FixAims, isClearlySmaller } from '../../forks/comparison.ts';
import { viewingToMicros } from '../../playback/playground.ts';
import { WEIGHTS } from '../../playback/scoreboard.ts';
import { compareReplays, type FixEffect, type FixPair, helps, isPartial, judgeFix } from '../effects.ts';
import { describeEndlessWait, getFigureTitle, joinSentences, nameHarm } from '../figurePhrases.ts';
import type { Findings } from '../findings.ts';
import { getSeverity, isGrave, isHarm, isLevel, isTrouble } from '../harms.ts';
import { getFixText } from '../help.ts';
import { LEAD_IN_MS, MAX_BUDGET, type Replay, type Replays } from '../replays.ts';
import { hasStopped } from '../stoppage.ts';
import type { Cell, FixTable, Row, RowRun } from './fixTable.ts';
import { planRows, type RowPlan } from './rowPlans.ts';

const MAIN_HARMS = 2;

type Options = { readonly budget?: number | undefined; onProgress?(share: number): void };

/** A row with its replay. A fix's `effect` is that on the story's harm. */
type PlayedRow = RowPlan & {
  readonly replay: Replay;
  readonly differences: { readonly [key in Meter['reading']]: readonly Difference[] };
  readonly effect: FixEffect | undefined;
  readonly isStopped: boolean;
};

/** A column's outcome, and which of its figures the column shows. */
type Meter = { readonly outcome: Outcome; readonly reading: 'amount' | 'end' };

/** Replays the table's rows. It renews the budget of `replays`, so draft the story first. */
export function tabulate(replays: Replays, findings: Findings, options: Options = {}): FixTable {
  const { budget = MAX_BUDGET, onProgress } = options;
  const { world } = replays.run;
  const reword = (text: string) => applyTerms(world, text);
  const plans = planRows(replays, findings);
  const played = new Map<RowPlan, PlayedRow | undefined>();
  function play(plan: RowPlan): void {
    played.set(plan, findProblem(replays, plan) ? undefined : playRow(replays, findings, plan));
    onProgress?.(played.size / plans.length);
  }
  // An author's rows are what the table is for, so the budget of each allows a replay. The fixes come next.
  for (const plan of plans.filter(({ kind }) => kind === 'own')) {
    replays.renewBudget(Math.max(budget, replays.cost));
    play(plan);
  }
  replays.renewBudget(budget);
  for (const plan of plans.toReversed()) if (!played.has(plan)) play(plan);
  const rows = plans.flatMap((plan) => played.get(plan) ?? []);
  const meters = listMeters(replays, findings, rows);
  const main = selectMainMeters(replays, findings, rows, meters);
  return {
    endMicros: replays.endMicros,
    columns: meters.map((meter) => ({
      outcomeId: meter.outcome.id,
      label: reword(labelMeter(replays, rows, meter)),
      isMain: main.includes(meter),
    })),
    rows: rows.map((row): Row => {
      const note = describeRow(replays, row);
      const cells = meters.map((meter) => toCell(replays, row, meter));
      const { id, kind, label, fixId } = row;
      return {
        id,
        kind,
        label: reword(label),
        note: note && reword(note),
        fixId,
        cells,
        run: toRun(replays, findings, row),
      };
    }),
    skipped: plans
      .filter((plan) => played.get(plan) === undefined)
      .map((plan) => ({
        id: plan.id,
        kind: plan.kind,
        label: reword(plan.label),
        problem: findProblem(replays, plan),
      })),
    offers: listOffers(replays, plans).map((offer) => ({ ...offer, name: reword(offer.name) })),
  };
}

/** Settings that are valid one by one can break a limit together. */
function findProblem({ run }: Replays, { kind, changes }: RowPlan): string | undefined {
  const checked = kind === 'own' ? checkChange(run.world, withChanges(run.scenario, changes!)) : undefined;
  return checked?.ok === false ? checked.problem.sentence : undefined;
}

function playRow(replays: Replays, findings: Findings, plan: RowPlan): PlayedRow | undefined {
  const { kind, changes, omitted } = plan;
  // An author's row is the run that `run --set` gives.
  const replay = plan.replay ?? (changes ? replays.withFix(changes, kind === 'own') : replays.without(omitted!));
  if (replay === undefined) return undefined;
  const pair: FixPair = { fixed: replay, unfixed: replays.actual, aims: getAims(findings, plan) };
  const isJudged = changes !== undefined && findings.kind === 'harm';
  return {
    ...plan,
    replay,
    differences: { amount: compareReplays(replays, pair, 'total')!, end: compareReplays(replays, pair, 'end')! },
    effect: isJudged ? judgeFix(replays, findings.outcome, pair) : undefined,
    isStopped: changes !== undefined && hasStopped(replays, replay),
  };
}

/** Leaving out a fault is like repairing it, so it has no aims. Any other row must expect to be judged by the story's harm. */
function getAims({ outcome }: Findings, { omitted, setting }: RowPlan): FixAims | undefined {
  if (omitted?.every(({ kind }) => kind === 'fault')) return undefined;
  const { improves = [], ...aims }: FixAims = setting?.option ?? {};
  return { ...aims, improves: omitted ? [] : [outcome.id, ...improves] };
}

const read = (replays: Replays, { replay }: PlayedRow, { outcome, reading }: Meter): number =>
  replays.measure(outcome, replay)[reading];

/** The work done, the story's own harm, and every other harm that any row has, the gravest first. */
function listMeters(replays: Replays, findings: Findings, rows: readonly PlayedRow[]): readonly Meter[] {
  const { outcomes } = replays.run.playground;
  const findWorst = (outcome: Outcome) =>
    greatest(
      rows.map(({ replay }) => replays.measure(outcome, replay)),
      ({ amount }) => amount,
    )!;
  const isSubject = (outcome: Outcome) => outcome === findings.outcome;
  const troubles = outcomes.filter((outcome) => isHarm(outcome) && isTrouble(outcome, findWorst(outcome).amount));
  const hasBacklog = troubles.some((outcome) => isLevel(outcome) && outcome.unit === undefined);
  // A wait says nothing new beside a backlog.
  const others = troubles.filter((outcome) => !isSubject(outcome) && !(hasBacklog && isLevel(outcome) && outcome.unit));
  const shown = new Set([
    ...outcomes.filter(({ kind }) => kind === 'done'),
    findings.outcome,
    ...others.sort((a, b) => WEIGHTS[b.kind] - WEIGHTS[a.kind]),
  ]);
  // What is still there at the end adds up with the work done. The story's own harm has the headline's figure.
  function showsEnd(outcome: Outcome): boolean {
    const { amount, end } = replays.measure(outcome, replays.actual);
    const hasCleared = isTrouble(outcome, amount) && 2 * end < amount;
    return !isSubject(outcome) && !hasCleared && isTrouble(outcome, findWorst(outcome).end);
  }
  return [...shown].map((outcome) => ({ outcome, reading: showsEnd(outcome) ? 'end' : 'amount' }));
}

/** The first kind of work, the story's own harm, and the other harm that is worst in any row. */
function selectMainMeters(replays: Replays, findings: Findings, rows: readonly PlayedRow[], meters: readonly Meter[]) {
  const weigh = (meter: Meter) =>
    meter.outcome === findings.outcome
      ? Number.MAX_VALUE
      : maxOf(rows.map((row) => getSeverity({ outcome: meter.outcome, amount: read(replays, row, meter) })));
  const harms = meters.filter(({ outcome }) => outcome.kind !== 'done');
  return [meters[0]!, ...harms.sort((a, b) => weigh(b) - weigh(a)).slice(0, MAIN_HARMS)];
}

function labelMeter(replays: Replays, rows: readonly PlayedRow[], meter: Meter): string {
  const { outcome, reading } = meter;
  // The label of a meter with a gauge names what works, and not what fails.
  const label = outcome.gauge ? getFigureTitle(outcome) : outcome.label;
  const hasPeak = rows.some(({ replay }) => {
    const { amount, end } = replays.measure(outcome, replay);
    return amount !== end;
  });
  return hasPeak ? `${label} (${reading === 'end' ? 'at the end' : 'peak'})` : label;
}

function toCell(replays: Replays, row: PlayedRow, meter: Meter): Cell {
  const amount = read(replays, row, meter);
  return { amount, figure: formatOutcome(meter.outcome, amount), mark: findMark(replays, row, meter) };
}

function findMark(
  replays: Replays,
  { differences, effect, replay }: PlayedRow,
  { outcome, reading }: Meter,
): Cell['mark'] {
  const difference = differences[reading].find((candidate) => candidate.outcome === outcome)!;
  if (difference.verdict === 'worsened') return 'worse';
  if (effect?.evidence.outcome !== outcome) return helps(difference) ? 'better' : undefined;
  // The story's own harm has been followed beyond the story's end.
  const isCured = helps(effect) && !effect.paysOffLater && !isPartial(replays, { ...effect, replay });
  return isCured && isClearlySmaller(outcome, difference.amount, difference.other) ? 'better' : undefined;
}

function describeRow(replays: Replays, row: PlayedRow): string | undefined {
  const { fixId, changes, values, replay, effect, isStopped } = row;
  const text = fixId === undefined ? undefined : getFixText(replays, fixId);
  // A run may lack the fault with which a fix loses work.
  const mayDoHarm = replays.run.playground.outcomes.some(
    (outcome) =>
      isGrave(outcome) &&
      row.setting?.option.worsens?.includes(outcome.id) &&
      replays.measure(outcome, replay).amount === 0,
  );
  const isReplaced = ({ name }: ParameterDescription) =>
    name in (changes ?? {}) &&
    replay.omitted.some(({ entries }) => entries.some(({ parameter }) => parameter === name));
  const replaced = replays.run.world.parameters.filter(isReplaced).map(({ label }) => `“${label}”`);
  return joinSentences(
    text && `${text.phrase ?? text.name}${text.term ? ` (“${text.term}”)` : ''}.`,
    values && `${values}.`,
    text && mayDoHarm && `The cost: ${uncapitalize(getFirstSentence(text.price).replaceAll('`', ''))}`,
    replaced.length > 0 && `This replaces the run’s own change of ${formatList(replaced)}.`,
    isStopped && 'The work stays stopped.',
    effect && describeDoubt(effect),
    effect && describeEndlessWait(replays, effect),
  );
}

/** Why a lower figure has no mark. */
function describeDoubt({ verdict, paysOffLater, evidence: { outcome, other } }: FixEffect): string | undefined {
  const harm = nameHarm(outcome, other);
  if (paysOffLater) return `In this period, it only postpones ${harm}, but it pays off later.`;
  if (verdict === 'postponed') return `It only postpones ${harm}.`;
  return verdict === 'moved' ? 'It only moves the problem.' : undefined;
}

function toRun(replays: Replays, findings: Findings, { replay, changes, setting }: PlayedRow): RowRun {
  const { run, actions, fixMicros } = replays;
  const [trouble = actions[0]] = findings.kind === 'survival' ? findings.faults : findings.cause.actions;
  const isRestart = replay.parameters !== run.scenario.parameters;
  const firstMicros = Math.min(trouble?.atMicros ?? 0, ...replay.omitted.map(({ atMicros }) => atMicros));
  return {
    parameters: isRestart ? replay.parameters : undefined,
    script: replay.script,
    fixMicros: changes && !isRestart ? fixMicros : undefined,
    controlId: setting?.row.id,
    watchMicros: Math.max(fixMicros, firstMicros - viewingToMicros(run.scenario, LEAD_IN_MS)),
  };
}

/** A fix has only the values in which it differs from its setup, so that it leaves an author's other numbers alone. */
function listOffers(replays: Replays, plans: readonly RowPlan[]): FixTable['offers'] {
  const { run } = replays;
  const usual = getSetupParameters(run);
  const settings = listOtherSettings(run.playground.fixes, run.world, run.scenario.parameters);
  const offers = settings.flatMap((setting) => {
    const { row, option } = setting;
    const all = Object.entries(toChanges(getSettingCommands(setting, run.scenario.parameters)));
    const values = all.filter(([name, value]) => typeof value !== 'number' || value !== usual[name]);
    // A name such as “Twice the workers” is true only of the setup's numbers.
    const isCapacity = run.world.parameters.some(({ name, role }) => role === 'capacity' && name in option.values);
    if (option.fixIds === undefined || values.length === 0 || isCapacity) return [];
    // The label of such an option names values that the author is about to change.
    const hasNumbers = !isSwitch(row) && values.some(([, value]) => typeof value === 'number');
    const name = hasNumbers ? getFixText(replays, option.fixIds[0]!).name : getSettingName(setting);
    const drafted = hasNumbers ? plans.find(({ fixId }) => fixId === option.fixIds![0]) : undefined;
    return { name, changes: drafted?.changes ?? Object.fromEntries(values) };
  });
  return offers.filter(({ name }, index) => index === offers.findIndex((other) => other.name === name));
}
