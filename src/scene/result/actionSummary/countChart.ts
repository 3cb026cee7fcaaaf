import { max } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { formatDuration } from '../../../format/duration.ts';
import { formatCount } from '../../../format/format.ts';
import { clamp } from '../../../utils/math.ts';
import type { Box } from '../../parts/box.ts';
import { fitText } from '../../parts/text.ts';
import type { Tone } from '../../scene.ts';
import { AXIS_HEIGHT, type AxisRange, describeTime, drawAxis, getSummaryAxis, type Scale } from '../axis.ts';
import { drawValueAxis, getStepPoints, getTopValue } from '../chart.ts';
import type { ResultFact } from '../fact.ts';
import { isFaultOf } from '../faultFacts.ts';
import { describeFact, type FormInput, NAME_STYLE, writeRowName } from '../form.ts';
import { drawShapes, type Lane, writeLabels } from '../lane.ts';
import { isInPeriod } from '../laneRows.ts';
import { getEnd } from '../selection.ts';
import { getLineColour, LINE, measure, type Sheet } from '../sheet.ts';
import { type Emphasis, stackMarks } from '../stacks.ts';
import type { ActionSummary, CountSample, HarmCount } from './actionSummary.ts';

type Row = { readonly name: string; readonly facts: readonly ResultFact[] };
type Line = {
  readonly samples: readonly CountSample[];
  readonly total: number;
  /** Names the side of a comparison. */
  readonly label: string | undefined;
  readonly tone: Tone;
  readonly isDashed: boolean;
};

const BAR_HEIGHT = 18;
/** A line of labels above the bars. */
const ROW_HEIGHT = BAR_HEIGHT + LINE + 2;
const LOW_ROW_HEIGHT = BAR_HEIGHT + 4;
const MAX_LANES_SHARE = 0.45;
const MAX_NAMES_SHARE = 0.35;
const GAP = 8;
const SWATCH = 16;
const MAX_FACTS_READ_OUT = 12;
const NO_EMPHASIS: Emphasis = { highlighted: new Set(), focus: undefined };
const OUTCOME_TONES = { lost: 'failed', failed: 'failed', duplicate: 'duplicate' } as const;

/** The lanes of the user's actions, and below them the worst harm as it adds up. Returns the text form. */
export function drawCountChart(input: FormInput, summary: ActionSummary, count: Required<HarmCount>): string[] {
  const { sheet, box, world } = input;
  const period = getSummaryAxis(summary.period, world);
  const maxLanesHeight = box.height * MAX_LANES_SHARE;
  const rows = getRows(input, summary, period).slice(-Math.max(1, Math.floor(maxLanesHeight / LOW_ROW_HEIGHT)));
  const rowHeight = rows.length * ROW_HEIGHT <= maxLanesHeight ? ROW_HEIGHT : LOW_ROW_HEIGHT;
  const lines = getLines(input, count);
  const top = getTopValue(max(lines, ({ samples }) => max(samples, (sample) => sample.count))!, 4);
  const namesWidth = Math.min(box.width * MAX_NAMES_SHARE, max(rows, ({ name }) => measure(name, NAME_STYLE)) ?? 0);
  const left = box.x + Math.max(namesWidth, measure(String(top))) + GAP;
  const right = box.x + box.width - measure(formatCount(top), NAME_STYLE) - GAP;
  const x = scaleLinear(period, [left, right]).clamp(true);
  const bottom = box.y + box.height - AXIS_HEIGHT;
  const lanesBottom = box.y + rows.length * rowHeight;

  drawAxis(sheet, x, period, bottom + 1);
  const legendBottom = writeLegend(sheet, count.chart.title, lines, { ...box, y: lanesBottom + GAP });
  const y = scaleLinear([0, top], [bottom, legendBottom + LINE / 2 + 4]);
  drawValueAxis(sheet, x, y, period, bottom - legendBottom > 8 * LINE ? 4 : 2);
  if (summary.latestAction !== undefined) {
    const at = x(summary.latestAction.atMicros);
    const points = [y(top), bottom].map((height) => ({ x: at, y: height }));
    sheet.line(points, 'var(--line-strong)', { isDashed: true });
  }
  drawRows(sheet, rows, { ...box, height: rowHeight }, x, period);
  drawLines(sheet, lines, x, y, summary.period[1]);

  const describe = (fact: ResultFact) => `${describeFact(fact)} ${describeTime(fact)}`;
  return [
    ...rows.map(({ name, facts }) => {
      const described = facts.slice(-MAX_FACTS_READ_OUT).map(describe).join('; ');
      return `${name}: ${described || 'nothing in this period'}`;
    }),
    count.chart.title,
    ...lines.map(describeLine),
  ];
}

/** One row for each subject. If its sides differ, as when only one restarts a worker, each side has a row. */
function getRows({ runs }: FormInput, { lanes }: ActionSummary, period: AxisRange): Row[] {
  const sides = runs.map((run, index) =>
    lanes[index]!.map(({ key, name, process, facts }) => {
      const faults = run.facts.filter((fact) => isFaultOf(process, fact));
      // No work is drawn here, so a bracket that would leave room for it becomes a bar.
      const bars = facts.map((fact): ResultFact => (fact.shape === 'bracket' ? { ...fact, shape: 'dashed' } : fact));
      const all = [...bars, ...faults].filter((fact) => isInPeriod(fact, period));
      return { key, name, facts: all, side: run.label };
    }),
  );
  const keys = [...new Set(sides.flat().map(({ key }) => key))];
  return keys.flatMap((key): Row | Row[] => {
    const rows = sides.flat().filter((row) => row.key === key);
    const isShared = rows.length === runs.length && new Set(rows.map(({ facts }) => JSON.stringify(facts))).size === 1;
    if (isShared) return rows[0]!;
    return rows.map(({ name, facts, side }) => ({
      name,
      facts: facts.map((fact) => ({ ...fact, label: `${fact.label} (${side})`, shortLabel: side })),
    }));
  });
}

/** The worse side has the harm's colour. The second side is dashed, as in the other charts of a comparison. */
function getLines({ runs }: FormInput, { harm, totals, chart }: Required<HarmCount>): Line[] {
  const tone = harm.outcome === undefined ? 'neutral' : OUTCOME_TONES[harm.outcome];
  return runs.map(({ label }, index) => ({
    samples: chart.lines[index]!,
    total: totals[index]!,
    label: runs.length > 1 ? label : undefined,
    tone: totals[index] === max(totals) ? tone : 'waiting',
    isDashed: index > 0,
  }));
}

/** The chart's title, and the name of each side's line. Wraps on a narrow stage, and returns its lower edge. */
function writeLegend(sheet: Sheet, title: string, lines: readonly Line[], box: Box): number {
  let y = box.y + LINE / 2;
  sheet.write(title, { x: box.x, y }, NAME_STYLE);
  let x = box.x + measure(title, NAME_STYLE) + 2 * GAP;
  for (const { label, tone, isDashed } of lines) {
    if (label === undefined) continue;
    const text = fitText([label], box.width - SWATCH - GAP, NAME_STYLE.size) ?? '';
    const width = SWATCH + 4 + measure(text);
    if (x + width > box.x + box.width) [x, y] = [box.x, y + LINE + 2];
    const swatch = [x, x + SWATCH].map((at) => ({ x: at, y }));
    sheet.line(swatch, getLineColour(tone), { width: 2, isDashed });
    sheet.write(text, { x: x + SWATCH + 4, y });
    x += width + 2 * GAP;
  }
  return y + LINE / 2;
}

/** `first` is the box of the first row. */
function drawRows(sheet: Sheet, rows: readonly Row[], first: Box, x: Scale, period: AxisRange): void {
  const lanes = rows.map(({ name, facts }, index): Lane => {
    const y = first.y + (index + 1) * first.height - BAR_HEIGHT / 2 - 2;
    const placed = facts.map((fact) => ({ fact, left: x(fact.fromMicros), right: x(getEnd(fact)) }));
    const lane: Lane = {
      y,
      barHeight: BAR_HEIGHT,
      labelRoom: first.height === ROW_HEIGHT ? 'above' : 'beside',
      ...stackMarks(placed, BAR_HEIGHT, NO_EMPHASIS),
    };
    writeRowName(sheet, name, { ...first, y: y - first.height / 2, width: x(period[0]) - GAP - first.x });
    sheet.line(
      period.map((at) => ({ x: x(at), y })),
      'var(--line)',
    );
    drawShapes(sheet, lane);
    return lane;
  });
  writeLabels(sheet, lanes, NO_EMPHASIS);
}

/** Each line ends in its count. A count that would cover the other one moves away from it. */
function drawLines(sheet: Sheet, lines: readonly Line[], x: Scale, y: Scale, untilMicros: number): void {
  const [bottom, top] = y.range() as [number, number];
  let ceiling = top;
  for (const [index, { samples, total, tone, isDashed }] of lines.toSorted((a, b) => b.total - a.total).entries()) {
    const right = x(untilMicros);
    const levels = samples.map(({ atMicros, count }) => ({ fromMicros: atMicros, value: count }));
    sheet.line(getStepPoints(levels, x, y, right), getLineColour(tone), { width: 2, isDashed });
    if (index > 0 && total === max(lines, (line) => line.total)) continue;
    const floor = bottom - (lines.length - 1 - index) * (LINE + 2);
    const at = clamp(y(total), ceiling, floor);
    sheet.write(formatCount(total), { x: right + 5, y: at }, { ...NAME_STYLE, tone });
    ceiling = at + LINE + 2;
  }
}

function describeLine({ samples, total, label }: Line): string {
  const first = samples[0]!;
  const end = `${formatCount(total)} at ${formatDuration(samples.at(-1)!.atMicros)}`;
  return `${label === undefined ? '' : `${label}: `}${formatCount(first.count)} at ${formatDuration(first.atMicros)}, and ${end}`;
}
