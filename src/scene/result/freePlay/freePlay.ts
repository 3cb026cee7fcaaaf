import { greatest, max } from 'd3-array';
import { formatDuration, formatMs } from '../../../format/duration.ts';
import { formatCount } from '../../../format/format.ts';
import { MICROS_PER_MS } from '../../../simulation/kernel/time.ts';
import type { Micros, Parameters } from '../../../simulation/kernel/types.ts';
import { type Harm, SEVERITY } from '../../../simulation/scenarios/harm.ts';
import { uncapitalize } from '../../../utils/text.ts';
import type { AxisRange } from '../axis.ts';
import { FACT_SEVERITY } from '../fact.ts';
import { findWorst, type ResultRun } from '../selection.ts';
import type { ActionLane } from './actionLanes.ts';

export type CountSample = { readonly atMicros: Micros; readonly count: number };

/** The run's worst harm that is a count. */
export type HarmCount = {
  readonly harm: Pick<Harm, 'severity' | 'unit' | 'outcome' | 'summarize'>;
  /** For each run, the count at the playhead. */
  readonly totals: readonly number[];
  /** Set if the count is drawn as a chart: its title, and for each run the counts up to the playhead. */
  readonly chart?: { readonly title: string; readonly lines: readonly (readonly CountSample[])[] };
};

/** What the user did in a run without evidence, and the harm so far. */
export type FreePlay = {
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
export function getFreePlayPeriod(openingMicros: Micros, untilMicros: Micros, actionMicros?: Micros): AxisRange {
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
export function getFreePlayHeadline(freePlay: FreePlay, runs: readonly ResultRun[]): string | undefined {
  const { latestAction } = freePlay;
  const action =
    latestAction && `${latestAction.actor} ${latestAction.words} at ${formatActionTime(latestAction.atMicros)}.`;
  return [action, describeHarm(freePlay, runs)].filter((sentence) => sentence !== undefined).join(' ') || undefined;
}

/** An action before the first Play comes a microsecond after time 0. */
const formatActionTime = (micros: Micros): string => (micros < MICROS_PER_MS ? 'the start' : formatMs(micros / 1_000));

function describeHarm(freePlay: FreePlay, runs: readonly ResultRun[]): string | undefined {
  const { count, period } = freePlay;
  const counted = count && `By ${formatDeadline(period[1])}, ${uncapitalize(describeCount(count, runs))}.`;
  if (count !== undefined && isSerious(count.harm)) return counted;
  // A mild count, such as one retry, would distract from a long wait or a lost quorum.
  const otherwise = freePlay.latestAction === undefined ? counted : describeHeadlines(freePlay, runs);
  if (runs.length > 1) return otherwise;
  // No metric counts a stale read, or two leaders at once.
  const worst = findWorst(runs[0]!.facts.filter(({ fromMicros }) => fromMicros >= period[0]));
  return (worst?.severity ?? 0) >= FACT_SEVERITY.serious ? (worst?.sentence ?? otherwise) : otherwise;
}

function describeHeadlines({ headlines, period }: FreePlay, runs: readonly ResultRun[]): string {
  const parts = runs.map(({ label }, index) => {
    const headline = headlines[index]!.replaceAll(' · ', ', ');
    return runs.length > 1 ? `${headline} with “${label}”` : headline;
  });
  return `At ${formatMs(period[1] / 1_000)}: ${parts.join('; ')}.`;
}

function describeCount({ harm, totals }: HarmCount, runs: readonly ResultRun[]): string {
  const sides = runs.map(({ label }, index) => ({ label, total: totals[index]! }));
  const [worse, better] = sides.toSorted((a, b) => b.total - a.total);
  const summary = harm.summarize(worse!.total);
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
