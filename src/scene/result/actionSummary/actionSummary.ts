import { greatest, max } from 'd3-array';
import { formatDuration, formatMs } from '../../../format/duration.ts';
import { formatCount } from '../../../format/format.ts';
import { MICROS_PER_MS } from '../../../simulation/kernel/time.ts';
import type { Micros, Parameters } from '../../../simulation/kernel/types.ts';
import { type Harm, SEVERITY } from '../../../simulation/scenarios/harm.ts';
import { capitalize, uncapitalize } from '../../../utils/text.ts';
import type { AxisRange } from '../axis.ts';
import { FACT_SEVERITY, type ResultFact } from '../fact.ts';
import { findWorst, getEnd, type ResultRun } from '../selection.ts';
import type { ActionLane } from './actionLanes.ts';

export type CountSample = { readonly atMicros: Micros; readonly count: number };

/** The run's worst harm that is a count. */
export type HarmCount = {
  readonly harm: Pick<Harm, 'severity' | 'unit' | 'outcome' | 'summarize'>;
  /** For each run, the count at the playhead. */
  readonly totals: readonly number[];
  /** For each run, the count just before the action that the headline names. */
  readonly before: readonly number[];
  /** It can fall, so its rise doesn't count what has happened. */
  readonly isLevel: boolean;
  /** Set if the count is drawn as a chart: its title, and for each run the counts up to the playhead. */
  readonly chart?: { readonly title: string; readonly lines: readonly (readonly CountSample[])[] };
};

/** What the user did in a run without evidence, and the harm so far. */
export type ActionSummary = {
  readonly period: AxisRange;
  /** `words` follow `actor`, which is "You" or a name. */
  readonly latestAction: { readonly actor: string; readonly words: string; readonly atMicros: Micros } | undefined;
  /** For each run. */
  readonly lanes: readonly (readonly ActionLane[])[];
  readonly count: HarmCount | undefined;
  /** For each run, the number that its scenario is about: "server 2 leads term 3 · 12 committed". */
  readonly headlines: readonly string[];
};

const SECOND_MICROS = 1_000_000;
const MAX_WHOLE_PERIOD_MICROS = 120 * SECOND_MICROS;
const LEAD_IN_MICROS = 5 * SECOND_MICROS;

/** From the opening time to the playhead. A long run starts shortly before the latest action. */
export function getSummaryPeriod(openingMicros: Micros, untilMicros: Micros, actionMicros?: Micros): AxisRange {
  // The user can rewind to before the opening time, and act there.
  const from = Math.min(openingMicros, actionMicros ?? untilMicros) < openingMicros ? 0 : openingMicros;
  if (actionMicros === undefined || untilMicros - from <= MAX_WHOLE_PERIOD_MICROS) return [from, untilMicros];
  return [Math.max(from, actionMicros - LEAD_IN_MICROS), untilMicros];
}

/** Whether jobs fail or data is wrong. Milder counts, such as retries, are how a system copes. */
export const isSerious = ({ unit, severity }: HarmCount['harm']): boolean =>
  unit === 'jobs' || severity >= SEVERITY.failedJobs;

/** The most severe count that any run has. The world's order decides between equals. */
export function findWorstCount(
  harms: readonly Harm[],
  getTotals: (harm: Harm) => readonly number[],
  parameters: Parameters,
): Harm | undefined {
  const counts = harms.filter(({ unit, isResidual }) => (unit === 'jobs' || unit === 'count') && !isResidual);
  const present = counts.filter((harm) => max(getTotals(harm))! >= (harm.getFloor?.(parameters) ?? 1));
  return greatest(present, ({ severity }) => severity);
}

/** The latest action and the harm, in a sentence each, because the one need not have caused the other. */
export function getSummaryHeadline(summary: ActionSummary, runs: readonly ResultRun[]): string | undefined {
  const { latestAction } = summary;
  const action =
    latestAction && `${latestAction.actor} ${latestAction.words} at ${formatActionTime(latestAction.atMicros)}.`;
  return [action, describeHarm(summary, runs)].filter((sentence) => sentence !== undefined).join(' ') || undefined;
}

/** An action before the first Play comes a microsecond after time 0. */
const formatActionTime = (micros: Micros): string => (micros < MICROS_PER_MS ? 'the start' : formatMs(micros / 1_000));

/** A harm's summary is written for a whole run that has the harm. A part of the run is no total, and may have none. */
function summarizePart(harm: HarmCount['harm'], amount: number): string {
  const summary = harm.summarize(amount).replace(/^In total, /, '');
  return capitalize(amount === 0 ? summary.replace(/\b0\b/, 'no') : summary);
}

function describeCountSinceAction(count: HarmCount, runs: readonly ResultRun[]): string {
  const { totals, before, isLevel } = count;
  const amounts = isLevel ? totals : totals.map((total, side) => total - before[side]!);
  const worseFirst = amounts.at(-1)! > amounts[0]! ? before.toReversed() : before;
  const earlier = max(before) === 0 ? '' : ` (${worseFirst.map((amount) => formatCount(amount)).join(' and ')} before)`;
  const summary = uncapitalize(describeCount({ ...count, totals: amounts }, runs));
  return `${isLevel ? 'Now' : 'Since then'}, ${summary}${earlier}.`;
}

function describeHarm(summary: ActionSummary, runs: readonly ResultRun[]): string | undefined {
  const { count, period, latestAction } = summary;
  const counted = count && `By ${formatDeadline(period[1])}, ${uncapitalize(describeCount(count, runs))}.`;
  if (count !== undefined && isSerious(count.harm))
    return latestAction ? describeCountSinceAction(count, runs) : counted;
  // A mild count, such as one retry, would distract from a long wait or a lost quorum.
  const otherwise = latestAction === undefined ? counted : describeHeadlines(summary, runs);
  return findHeadlineFact(summary, runs)?.sentence ?? otherwise;
}

/** The worst serious fact since the latest action. Some harms have no count, such as two leaders at once. */
export function findHeadlineFact(
  { latestAction, period }: ActionSummary,
  runs: readonly ResultRun[],
): ResultFact | undefined {
  if (runs.length > 1) return undefined;
  const worst = findWorst(runs[0]!.facts.filter((fact) => getEnd(fact) >= (latestAction?.atMicros ?? period[0])));
  return (worst?.severity ?? 0) >= FACT_SEVERITY.serious ? worst : undefined;
}

function describeHeadlines({ headlines, period }: ActionSummary, runs: readonly ResultRun[]): string {
  const parts = runs.map(({ label }, index) => {
    const headline = headlines[index]!.replaceAll(' · ', ', ');
    return runs.length > 1 ? `${headline} with “${label}”` : headline;
  });
  return `At ${formatMs(period[1] / 1_000)}: ${parts.join('; ')}.`;
}

function describeCount({ harm, totals }: HarmCount, runs: readonly ResultRun[]): string {
  const sides = runs.map(({ label }, index) => ({ label, total: totals[index]! }));
  const [worse, better] = sides.toSorted((a, b) => b.total - a.total);
  const summary = summarizePart(harm, worse!.total);
  if (better === undefined) return summary;
  if (better.total === worse!.total) return `${summary} on each side`;
  const fewer = better.total === 0 ? 'none' : formatCount(better.total);
  return `${summary} with “${worse!.label}”, and ${fewer} with “${better.label}”`;
}

/** Rounds up, so that everything that is counted has happened by the time that is named. */
function formatDeadline(micros: Micros): string {
  const steps = [
    { below: SECOND_MICROS, step: SECOND_MICROS / 1_000 },
    { below: 60 * SECOND_MICROS, step: SECOND_MICROS / 10 },
    { below: 3_600 * SECOND_MICROS, step: SECOND_MICROS },
  ];
  const step = steps.find(({ below }) => micros < below)?.step ?? 60 * SECOND_MICROS;
  return formatDuration(Math.ceil(micros / step) * step);
}
