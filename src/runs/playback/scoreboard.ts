import { formatCounted } from '#common/format/format.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome, formatSeconds } from '#worlds/common/picture/outcome.ts';
import { getSampleMicros } from './alarms.ts';
import { getEntryMicros } from './editableScenario.ts';
import type { RunView } from './history.ts';
import { type MetricSample, readMetrics } from './metricSamples.ts';
import type { SessionState } from './types.ts';

/** What one step of each kind counts for. It orders the status line's facts, and the moves of *What would help*. */
export const WEIGHTS = { wrong: 3, failed: 2, refused: 1, done: 1, waiting: 0.25, internal: 0.01 } as const;

/** Whether a client can notice it. */
export const isFelt = ({ kind }: Outcome): boolean => kind !== 'internal';

/** The instant of every figure: the playhead of a paused run, and otherwise the last sample before it. */
export function getScoreMicros({ scenario, viewMicros, playing }: SessionState): Micros {
  const stepMicros = getSampleMicros(scenario);
  return playing ? Math.max(0, Math.ceil(viewMicros / stepMicros) - 1) * stepMicros : viewMicros;
}

/** The meters count from here. The first election is no harm, but whatever follows an action is. */
export function getOpeningMicros(scenario: Scenario, nowMicros: Micros): Micros {
  const opensMicros = isPlaygroundPreset(scenario) ? msToMicros(scenario.opensAtMs ?? 0) : 0;
  const firstActionMicros = scenario.script[0] ? getEntryMicros(scenario.script[0]) - 1 : nowMicros;
  return Math.max(0, Math.min(nowMicros, opensMicros, firstActionMicros));
}

/** The metrics by id, and the outcomes by label. */
export function takeSample(world: World, outcomes: readonly Outcome[], run: RunView): MetricSample {
  const values = new Map(readMetrics(world, run));
  const moment = { view: run.view, fold: <S>(id: string) => run.foldState<S>(id) };
  for (const outcome of outcomes) values.set(outcome.label, outcome.read?.(moment) ?? values.get(outcome.id) ?? 0);
  return { atMicros: run.nowMicros, values };
}

export const readValue = ({ label }: Outcome, { values }: MetricSample): number => values.get(label)!;

/** For an outcome with a gauge. */
export const readFailingPercent = ({ gauge }: Outcome, { values }: MetricSample): number =>
  100 * (1 - values.get(gauge!.metricId)!);

export type Period = { readonly from: MetricSample; readonly to: MetricSample };

/** A total's rise, or a level at the end. */
export const readAmount = (outcome: Outcome, { from, to }: Period): number =>
  readValue(outcome, to) - (outcome.limit === undefined ? readValue(outcome, from) : 0);

/** The outcomes that have gone wrong in a period, the worst first. */
export const listTroubles = (outcomes: readonly Outcome[], period: Period): readonly Outcome[] =>
  outcomes
    .filter((outcome) => outcome.describe && outcome.kind !== 'done')
    .filter((outcome) => readAmount(outcome, period) >= (outcome.limit ?? 1))
    .sort((a, b) => WEIGHTS[b.kind] - WEIGHTS[a.kind]);

/** A meter's figure. The period begins at the opening. */
export const readFigure = (outcome: Outcome, period: Period): number =>
  outcome.countsFromStart ? readValue(outcome, period.to) : Math.max(0, readAmount(outcome, period));

/** "3 lost jobs", "a wait of 3 s", "300 ms of downtime". */
export function describeFigure(outcome: Outcome, amount: number): string {
  const { noun, plural, unit, limit } = outcome;
  if (unit === undefined) return formatCounted(amount, noun, plural);
  const figure = formatOutcome(outcome, amount);
  return limit === undefined ? `${figure} of ${noun}` : `a ${noun} of ${figure}`;
}

/** "lost jobs", "wait", "downtime". */
export const getOutcomeName = ({ noun, plural = `${noun}s`, unit }: Outcome): string => (unit ? noun : plural);

export const describeWindow = ({ from, to }: Period): string =>
  from.atMicros === 0 ? 'so far' : `in the last ${formatSeconds(Math.round((to.atMicros - from.atMicros) / 1_000))}`;
