import { formatMoment } from '#common/format/clock.ts';
import { capitalize } from '#common/utils/text.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import { getOutcomeName, readFailingPercent } from '../playback/scoreboard.ts';
import { getBriefEvent, nameFix } from './actionPhrases.ts';
import type { Action } from './actions.ts';
import { helps, isPartial } from './effects.ts';
import { getFigureTitle } from './figurePhrases.ts';
import type { Findings, SurvivalFindings } from './findings.ts';
import { isDowntime, isLevel, listGaps } from './harms.ts';
import { nameCure } from './help.ts';
import type { Figures, Replay, Replays } from './replays.ts';
import type { Chart, ChartLine, ChartMark } from './story.ts';

const MAX_MARKS = 3;

type ChartedFindings = Exclude<Findings, SurvivalFindings>;

/** The run that the chart sets beside the actual one. `fixed` is whichever of the two has the fix. */
function findCounterpart(replays: Replays, findings: ChartedFindings) {
  if (findings.kind === 'outage') return undefined;
  const applied = findings.kind === 'prevention' ? findings : findings.attempts.find(helps);
  if (applied) return { ...applied, fixed: replays.actual, label: 'without the fix' };
  const cure = findings.kind === 'harm' ? findings.failure?.cures.find(helps) : undefined;
  if (cure && isPartial(replays, cure)) return undefined;
  return cure && { ...cure, fixed: cure.replay, label: `with ${nameCure(replays, cure)}` };
}

/** A line before it's drawn. Its figures are at the chart's times. */
export type Series = Pick<ChartLine, 'kind' | 'label'> & Pick<Figures, 'series' | 'amount'>;

type CostLine = Pick<Figures, 'series' | 'amount'> & { readonly outcome: Outcome };

/** The harm over time, beside the same run with the fix or without it. */
export function drawStoryChart(replays: Replays, findings: ChartedFindings): Chart {
  const { outcome } = findings;
  const measure = (replay: Replay) => measureForChart(replays, outcome, replay);
  const lines: Series[] = [{ kind: 'actual', label: 'this run', ...measure(replays.actual) }];
  const marks = listMarks(replays, findings);
  const { actions, replay: calm } = findings.cause;
  if (findings.kind === 'outage' && actions.length > 0)
    lines.push({ kind: 'withoutFault', label: 'without that', ...measure(calm!) });
  const counterpart = findCounterpart(replays, findings);
  if (counterpart === undefined) return drawChart(replays, outcome, lines, marks);
  const { replay, fixed, label, cost } = counterpart;
  lines.push({ kind: replay === fixed ? 'withFix' : 'withoutFix', label, ...measure(replay) });
  const costLine = cost && { ...replays.measure(cost.outcome, fixed), outcome: cost.outcome };
  return drawChart(replays, outcome, lines, marks, costLine);
}

/** A total with a gauge lags behind the picture, so its line is the share of attempts that fail. */
function measureForChart(replays: Replays, outcome: Outcome, replay: Replay): Pick<Figures, 'series' | 'amount'> {
  const { series, amount } = replays.measure(outcome, replay);
  return {
    amount,
    series: outcome.gauge ? replay.samples.map((sample) => readFailingPercent(outcome, sample)) : series,
  };
}

/** It draws the fix's `cost` only if that has the harm's unit. */
export function drawChart(
  source: Pick<Replays, 'run' | 'times'>,
  outcome: Outcome,
  harmLines: readonly Series[],
  marks: readonly ChartMark[],
  cost?: CostLine,
): Chart {
  const { times } = source;
  const costLines: Series[] =
    cost && hasSameUnit(cost.outcome, outcome)
      ? [{ ...cost, kind: 'cost', label: `cost: ${getFigureTitle(cost.outcome).toLowerCase()}` }]
      : [];
  const lines = [...harmLines, ...costLines].map(({ kind, label, series, amount }) => ({
    kind,
    label,
    values: series,
    figure: formatOutcome(outcome, amount),
    ...(isDowntime(outcome) && { gaps: listGaps(times, series) }),
  }));
  const title = getFigureTitle(outcome);
  const events = marks.map(({ atMicros, label }) => `At ${formatMoment(atMicros)}, ${label}.`);
  const figures = lines.map(
    ({ label, figure }) => `${capitalize(label)}: ${figure}${isLevel(outcome) ? ' at the peak' : ''}.`,
  );
  const description = [`${title}, up to ${formatMoment(times.at(-1)!)}.`, ...events, ...figures].join(' ');
  const chart = { title: isLevel(outcome) ? `${title} (peak on the right)` : title, times, lines, marks, description };
  if (outcome.gauge === undefined) return chart;
  return { ...chart, isShare: true, title: `Share of attempts that fail (right: ${getOutcomeName(outcome)})` };
}

const hasSameUnit = (a: Outcome, b: Outcome): boolean =>
  [a, b].every((outcome) => outcome.unit === undefined && !isLevel(outcome) && !outcome.gauge);

/** The blamed faults, the fix that helped, and the end of a fault, as far as there is room. */
function listMarks(replays: Replays, findings: ChartedFindings): readonly ChartMark[] {
  const toMark = (kind: ChartMark['kind'], action: Action): ChartMark => ({
    kind,
    atMicros: action.atMicros,
    label: kind === 'fix' && action.row ? `${nameFix(replays, action)} came on` : getBriefEvent(replays, action),
  });
  const causes: readonly Action[] = findings.cause.actions;
  const attempts = findings.kind === 'harm' ? findings.attempts : [];
  const fixes = findings.kind === 'prevention' ? findings.fixes : attempts.filter(helps).map(({ action }) => action);
  const repairs = findings.kind === 'harm' ? findings.repairs : [];
  const timedEnds = causes.flatMap(({ atMicros, entries }): ChartMark[] => {
    const endMicros = atMicros + msToMicros(Number(entries.at(-1)!.forMs));
    const label = entries.at(-1)!.do === 'pause' ? 'it woke up' : 'it recovered';
    return endMicros < replays.endMicros ? [{ kind: 'repair', atMicros: endMicros, label }] : [];
  });
  const [first, ...others] = causes.map((action) => toMark('fault', action));
  const marks = [
    ...(first ? [first] : []),
    ...fixes.slice(0, 1).map((action) => toMark('fix', action)),
    ...others,
    ...repairs.map((action) => toMark('repair', action)),
    ...(causes.length === 1 ? timedEnds : []),
  ];
  return marks.slice(0, MAX_MARKS).sort((a, b) => a.atMicros - b.atMicros);
}
