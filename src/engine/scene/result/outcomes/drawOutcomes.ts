import { max } from 'd3-array';
import { formatDuration } from '#common/format/duration.ts';
import { clamp } from '#common/utils/math.ts';
import type { ViolationWindow } from '../../../simulation/invariants/checker.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { getLinePath, getValueScale, layoutTimeAxis, type TimeAxis } from '../../charts/charts.ts';
import type { Box, Point, Size } from '../../parts/box.ts';
import { fitText } from '../../parts/text.ts';
import type { Mark } from '../../scene.ts';
import { AXIS_HEIGHT, getRoundedPeriod, type Scale } from '../axis.ts';
import { FONT, getLineColour, LINE, measure, Sheet } from '../sheet.ts';
import { ACTION_ROW_HEIGHT, drawActionMarks } from './actionMarks.ts';
import type { OutcomeHistory, OutcomeSeries } from './outcomeHistory.ts';

export type OutcomeDrawing = {
  readonly marks: readonly Mark[];
  /** The cursor and the figures at one of the history's times. They are apart, so that hovering draws no chart again. */
  drawCursor(index: number): readonly Mark[];
  /** Undefined over the charts' names. */
  findMicros(xPx: number): Micros | undefined;
};

/** A stage larger than this, in units, shows the same composition scaled up. */
const FULL_SIZE: Size = { width: 800, height: 400 };
const GAP = 6;
const SWATCH = 20;
const HEADER_HEIGHT = LINE + GAP;
const ONE_LINE_HEIGHT = LINE + 2;
const TWO_LINE_HEIGHT = 2 * LINE + 3;
const ACTION_ROWS = { min: 2, max: 3 };
/** A value axis is rounded up to about this many whole steps. */
const VALUE_STEPS = 5;
const MIN_VIOLATION_WIDTH = 3;
const COUNTERFACTUAL_COLOUR = 'var(--text-muted)';
const STRONG = { isStrong: true } as const;
const SOFT = { tone: 'soft' } as const;

type Layout = {
  readonly band: Box;
  /** All charts together. */
  readonly plot: Box;
  readonly rows: readonly Row[];
};

type Row = {
  readonly series: OutcomeSeries;
  readonly box: Box;
  readonly y: Scale;
  readonly labelAt: Point;
  readonly figureAt: Point;
  readonly counterfactualAt: Point;
};

/** One small chart for each outcome, on a shared time axis. */
export function drawOutcomes(history: OutcomeHistory, size: Size, minFontPx: number): OutcomeDrawing {
  const { times, playheadIndex, actions } = history;
  const scale = getScale(history, size, minFontPx);
  const createSheet = () => new Sheet({ width: size.width / scale, height: size.height / scale }, scale);
  const sheet = createSheet();
  const { band, plot, rows } = layOut(history, sheet.size);
  const [, untilMicros] = getRoundedPeriod([0, history.untilMicros]);
  const axis = layoutTimeAxis({ ...plot, untilMicros });
  const getX = (micros: Micros) => plot.x + axis.x(micros);
  const bottom = plot.y + plot.height;

  writeLegend(sheet, history.counterfactualLabels);
  for (const { value } of axis.xTicks)
    sheet.writeNear(formatDuration(value), { x: getX(value), y: bottom + AXIS_HEIGHT / 2 }, SOFT);
  if (history.violation) drawViolation(sheet, history.violation, plot, getX);
  for (const row of rows) drawChart(sheet, row, times, axis);
  const playheadX = getX(times[playheadIndex]!);
  const future = { ...plot, x: playheadX, width: getX(times.at(-1)!) - playheadX };
  sheet.rect(future, { fill: 'var(--surface)', opacity: 0.5 });
  const placed = actions.map((action) => ({ ...action, x: getX(action.atMicros) }));
  const writeKey = drawActionMarks(sheet, placed, band, bottom, times);

  return {
    marks: sheet.marks,
    drawCursor(index) {
      const cursor = createSheet();
      const micros = times[index]!;
      const x = getX(micros);
      cursor.write(`At ${history.formatTime(micros)}`, { x: GAP, y: HEADER_HEIGHT / 2 }, STRONG);
      cursor.rect({ ...plot, x: x - 0.5, width: 1 }, { fill: 'var(--text)' });
      for (const row of rows) drawFigures(cursor, row, index, x);
      writeKey?.(cursor, index);
      return cursor.marks;
    },
    findMicros: (xPx) => (xPx / scale < plot.x - GAP ? undefined : axis.microsAt(xPx / scale - plot.x)),
  };
}

/** The time axis, and below it a line for a violation's label. */
const getFootHeight = ({ violation }: OutcomeHistory): number => AXIS_HEIGHT + (violation ? ONE_LINE_HEIGHT : 0);

/** In pixels per unit. Text goes below its smallest size only if a chart would otherwise be left out. */
function getScale(history: OutcomeHistory, { width, height }: Size, minFontPx: number): number {
  const { series } = history;
  const minHeight =
    HEADER_HEIGHT + ACTION_ROWS.min * ACTION_ROW_HEIGHT + series.length * ONE_LINE_HEIGHT + getFootHeight(history);
  const wanted = Math.max(minFontPx / FONT, Math.min(width / FULL_SIZE.width, height / FULL_SIZE.height));
  return Math.min(wanted, Math.max(1, height) / minHeight);
}

function layOut(history: OutcomeHistory, { width, height }: Size): Layout {
  const { series, actions, counterfactualLabels } = history;
  const freeHeight = height - HEADER_HEIGHT - getFootHeight(history);
  const spareRows = Math.floor((freeHeight - series.length * TWO_LINE_HEIGHT) / ACTION_ROW_HEIGHT);
  const actionRows = actions.length === 0 ? 0 : clamp(spareRows, ACTION_ROWS.min, ACTION_ROWS.max);
  const band = { x: GAP, y: HEADER_HEIGHT, width: width - 2 * GAP, height: actionRows * ACTION_ROW_HEIGHT };
  const rowHeight = (freeHeight - band.height) / series.length;
  const padding = rowHeight / 8;
  const chartHeight = rowHeight - 2 * padding;
  const scales = series.map(({ values, counterfactualValues, minTop }) =>
    getValueScale([minTop, ...values, ...counterfactualValues], chartHeight, VALUE_STEPS),
  );

  const labelWidth = max(series, ({ label }) => measure(label))! + GAP;
  const tops = series.map(({ format }, index) => format(scales[index]!.domain()[1]!));
  // A duration can be wider than its axis's top.
  const figureWidth = max(['888 ms', ...tops], (text) => measure(text, STRONG))! + GAP / 2;
  const figuresWidth = counterfactualLabels.length === 0 ? figureWidth : 2 * figureWidth + measure('()');
  const hasTwoLines = rowHeight >= TWO_LINE_HEIGHT;
  const figureX = hasTwoLines ? GAP : GAP + labelWidth;
  const left = Math.max(GAP + labelWidth, figureX + figuresWidth);
  const right = width - max(tops, (top) => measure(`0–${top}`))! - GAP - 1;
  const plot = { x: left, y: band.y + band.height, width: Math.max(1, right - left), height: freeHeight - band.height };

  const rows = series.map((line, index): Row => {
    const middle = plot.y + (index + 0.5) * rowHeight;
    const offset = hasTwoLines ? LINE / 2 : 0;
    return {
      series: line,
      box: { ...plot, y: middle - chartHeight / 2, height: chartHeight },
      y: scales[index]!,
      labelAt: { x: GAP, y: middle - offset },
      figureAt: { x: figureX, y: middle + offset },
      counterfactualAt: { x: figureX + figureWidth, y: middle + offset },
    };
  });
  return { band, plot, rows };
}

/** The counterfactual's name is in brackets, as its figures are. */
function writeLegend(sheet: Sheet, labels: readonly string[]): void {
  if (labels.length === 0) return;
  const at = { x: GAP + measure('At 88:88.888', STRONG) + GAP, y: HEADER_HEIGHT / 2 };
  const textX = at.x + SWATCH + GAP;
  const texts = labels.map((label) => `(${label})`);
  sheet.line([at, { ...at, x: at.x + SWATCH }], COUNTERFACTUAL_COLOUR, { width: 1.5, isDashed: true });
  sheet.write(fitText(texts, sheet.size.width - textX, FONT) ?? '', { ...at, x: textX }, SOFT);
}

/** A band behind all charts, with its label below the time axis. */
function drawViolation(sheet: Sheet, violation: ViolationWindow, plot: Box, getX: (micros: Micros) => number): void {
  const left = getX(violation.fromMicros);
  const width = Math.max(MIN_VIOLATION_WIDTH, getX(violation.toMicros) - left);
  const y = plot.y + plot.height + AXIS_HEIGHT;
  const colour = getLineColour('failed');
  sheet.rect({ x: left, y: plot.y, width, height: y - plot.y }, { fill: colour, opacity: 0.2 });
  sheet.line(
    [
      { x: left, y },
      { x: left + width, y },
    ],
    colour,
    { width: 2 },
  );
  sheet.writeNear(violation.label, { x: left + width / 2, y: y + ONE_LINE_HEIGHT / 2 }, { ...STRONG, tone: 'failed' });
}

function drawChart(sheet: Sheet, { series, box, y, labelAt }: Row, times: readonly Micros[], { x }: TimeAxis): void {
  const { label, tone, values, counterfactualValues, format } = series;
  const toPath = (line: OutcomeSeries['counterfactualValues']) => getLinePath(line, (index) => x(times[index]!), y);
  sheet.rect(box, { fill: 'var(--state-waiting-fill)', opacity: 0.12 });
  sheet.path(toPath(counterfactualValues), box, COUNTERFACTUAL_COLOUR, { width: 1.5, isDashed: true });
  sheet.path(toPath(values), box, getLineColour(tone), { width: 1.75 });
  sheet.write(label, labelAt);
  sheet.write(`0–${format(y.domain()[1]!)}`, { x: box.x + box.width + GAP, y: box.y + box.height / 2 }, SOFT);
}

function drawFigures(
  sheet: Sheet,
  { series, box, y, figureAt, counterfactualAt }: Row,
  index: number,
  x: number,
): void {
  const [value, counterfactualValue] = [series.values[index]!, series.counterfactualValues[index]];
  sheet.write(series.format(value), figureAt, STRONG);
  if (counterfactualValue !== undefined) {
    sheet.write(`(${series.format(counterfactualValue)})`, counterfactualAt, SOFT);
    sheet.dot({ x, y: box.y + y(counterfactualValue) }, 2.5, COUNTERFACTUAL_COLOUR);
  }
  sheet.dot({ x, y: box.y + y(value) }, 3, getLineColour(series.tone));
}
