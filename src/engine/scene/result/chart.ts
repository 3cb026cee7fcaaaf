import { group, max, min, rollup } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { formatDuration } from '#common/format/duration.ts';
import { sum } from '#common/utils/math.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { Box, Point } from '../parts/box.ts';
import {
  AXIS_HEIGHT,
  type AxisRange,
  describeTime,
  drawAxis,
  drawBands,
  getPlayingPeriod,
  getRoundedPeriod,
  type Scale,
} from './axis.ts';
import type { Evidence } from './evidence.ts';
import type { ResultFact } from './fact.ts';
import { type FormInput, getPanelBoxes, writeRunTotal } from './form.ts';
import { type FactSelection, isBackground, isTotal } from './selection.ts';
import { getLineColour, LINE, measure, type Sheet } from './sheet.ts';

type ChartEvidence = Extract<Evidence, { form: 'chart' }>;

const LEGEND_HEIGHT = LINE + 4;
const SWATCH = 9;
/** Above the plot, for the bands' labels. */
const STRIP_HEIGHT = LINE + 2;
/** Longer runs get wider steps, so that a bar stays visible. */
const MAX_STEPS = 100;

/** The facts of one label: counted in bars, or a line through their values. */
type Series = { readonly first: ResultFact; readonly facts: readonly ResultFact[] };
type Panel = { readonly run: FactSelection; readonly box: Box; readonly bars: Series[]; readonly lines: Series[] };
type Layout = { readonly x: Scale; readonly period: AxisRange; readonly stepMicros: Micros; readonly top: number };

const isData = (fact: ResultFact) => !isBackground(fact) && !isTotal(fact);

function getSeries({ facts }: FactSelection, { kinds }: ChartEvidence): Series[] {
  return [...group(facts.filter(isData), ({ label }) => label).values()]
    .map((own) => ({ first: own[0]!, facts: own }))
    .sort((a, b) => kinds.indexOf(a.first.kind) - kinds.indexOf(b.first.kind));
}

/** For each step that has facts, the count of each series. */
function getStacks(bars: readonly Series[], stepMicros: Micros): Map<number, number[]> {
  const stacks = new Map<number, number[]>();
  for (const [index, { facts }] of bars.entries()) {
    const getStep = ({ fromMicros }: ResultFact) => Math.floor(fromMicros / stepMicros);
    for (const [step, count] of rollup(facts, ({ length }) => length, getStep)) {
      const stack = stacks.get(step) ?? bars.map(() => 0);
      stacks.set(step, stack.with(index, count));
    }
  }
  return stacks;
}

/** Counts or levels over time. Two runs share both axes. Returns the text form. */
export function drawChart(input: FormInput, evidence: ChartEvidence): string[] {
  const { sheet, box, runs, world, isDecided } = input;
  const plotBox = { ...box, y: box.y + LEGEND_HEIGHT, height: box.height - LEGEND_HEIGHT - AXIS_HEIGHT };
  const boxes = getPanelBoxes(sheet, plotBox, runs);
  const panels = runs.map((run, index): Panel => {
    const series = getSeries(run, evidence);
    const isLine = ({ first }: Series) => first.value !== undefined;
    return {
      run,
      box: boxes[index]!,
      bars: series.filter((candidate) => !isLine(candidate)),
      lines: series.filter(isLine),
    };
  });
  const needed: AxisRange = [0, max(runs, ({ untilMicros }) => untilMicros)!];
  const period =
    isDecided && needed[1] > 0 ? getRoundedPeriod(needed) : getPlayingPeriod(needed, msToMicros(world.spanMs));
  const factor = Math.max(1, Math.ceil(period[1] / msToMicros(evidence.stepMs) / MAX_STEPS));
  const stepMicros = msToMicros(evidence.stepMs) * factor;
  const highest = max(panels, ({ bars, lines }) =>
    Math.max(
      max(getStacks(bars, stepMicros).values(), sum) ?? 0,
      max(lines, ({ facts }) => max(facts, ({ value }) => value)) ?? 0,
    ),
  )!;
  const top = getTopValue(highest, isDecided ? 8 : 2);
  const left = box.x + measure(String(top)) + 6;
  const layout = { x: scaleLinear(period, [left, box.x + box.width - 4]).clamp(true), period, stepMicros, top };
  const isCounting = panels.some(({ bars }) => bars.length > 0);
  const quantity = isCounting
    ? `${evidence.quantity} per ${stepMicros === 1_000_000 ? 'second' : formatDuration(stepMicros)}`
    : evidence.quantity;
  writeLegend(
    sheet,
    quantity,
    panels.flatMap(({ bars }) => bars),
    { x: box.x, y: box.y + LINE / 2 },
  );
  drawAxis(sheet, layout.x, period, plotBox.y + plotBox.height + 1);
  // The totals come first, or the label of a line that ends at zero could take the place of the next panel's.
  const totals = panels.map((panel) => writeRunTotal(input, panel.box, panel.run));
  const lines = panels.flatMap((panel, index) => drawPanel(input, panel, layout, totals[index]!));
  return lines.length === 0 ? [] : [quantity, ...lines];
}

/** A round end for the vertical axis. */
const getTopValue = (highest: number, tickCount: number): number =>
  scaleLinear([0, Math.max(4, highest)], [0, 1])
    .nice(tickCount)
    .domain()[1]!;

function drawValueAxis(sheet: Sheet, x: Scale, y: Scale, period: AxisRange, tickCount: number): void {
  const drawRule = (value: number, colour: string) =>
    sheet.line(
      period.map((at) => ({ x: x(at), y: y(value) })),
      colour,
    );
  drawRule(0, 'var(--line-strong)');
  for (const value of y.ticks(tickCount).filter((tick) => Number.isInteger(tick) && tick > 0)) {
    drawRule(value, 'var(--line)');
    sheet.write(String(value), { x: x(period[0]) - 4, y: y(value) }, { tone: 'soft', anchor: 'end' });
  }
}

/** The corners of a line that holds each level until the next one, and the last one until `right`. */
function getStepPoints(
  levels: readonly Pick<ResultFact, 'fromMicros' | 'value'>[],
  x: Scale,
  y: Scale,
  right: number,
): Point[] {
  // A long run has many values for each pixel.
  const columns = [...group(levels, ({ fromMicros }) => Math.round(x(fromMicros)))];
  return columns.flatMap(([left, own], index) => {
    const [last, end] = [own.at(-1)!.value!, columns[index + 1]?.[0] ?? right];
    return [
      { x: left, y: y(max(own, ({ value }) => value)!) },
      { x: left, y: y(last) },
      { x: end, y: y(last) },
    ];
  });
}

function writeLegend(sheet: Sheet, quantity: string, bars: readonly Series[], start: Point): void {
  sheet.write(quantity, start, { tone: 'soft' });
  let x = start.x + measure(quantity) + 10;
  for (const [label, [{ first }]] of group(bars, ({ first }) => first.label) as Map<string, [Series]>) {
    const style = { tone: first.tone, isStrong: true };
    if (!sheet.write(label, { x: x + SWATCH + 3, y: start.y }, style)) return;
    sheet.rect({ x, y: start.y - SWATCH / 2, width: SWATCH, height: SWATCH }, { fill: getLineColour(first.tone) });
    x += SWATCH + measure(label, style) + 11;
  }
}

function drawPanel(
  input: FormInput,
  { run, box, bars, lines }: Panel,
  layout: Layout,
  total: readonly string[],
): string[] {
  const { sheet, runs } = input;
  const { x, period, stepMicros, top } = layout;
  const y = scaleLinear([0, top], [box.y + box.height, box.y + STRIP_HEIGHT + (runs.length === 1 ? 4 : 0)]);
  const bands = run.facts.filter(isBackground);
  drawBands(sheet, bands, run, box, x);
  drawValueAxis(sheet, x, y, period, runs.length === 1 ? 4 : 2);
  for (const [step, counts] of getStacks(bars, stepMicros)) {
    const left = x(step * stepMicros);
    const width = Math.max(2, x((step + 1) * stepMicros) - left - 1);
    let base = 0;
    for (const [index, count] of counts.entries()) {
      const bar = { x: left, y: y(base + count), width, height: y(base) - y(base + count) };
      if (count > 0) sheet.rect(bar, { fill: getLineColour(bars[index]!.first.tone), rx: 0 });
      base += count;
    }
  }
  drawLines(sheet, { run, box, bars, lines }, x, y);
  // Beside a longer run, an empty rest of the axis would read as zero.
  if (x(period[1]) - x(run.untilMicros) > 12)
    sheet.line(
      [y(0), y(top)].map((at) => ({ x: x(run.untilMicros), y: at })),
      'var(--line-strong)',
      { isDashed: true },
    );
  const described = [
    ...total,
    ...bands.map((fact) => `${fact.label} ${describeTime(fact)}`),
    ...bars.map((series) => describeBars(series, stepMicros)),
    ...lines.map(describeLine),
  ];
  return run.label !== undefined && runs.length > 1 ? [run.label, ...described] : described;
}

/** Draws levels as steps. Those that stand out have a label at their end, and the ordinary ones share one. */
function drawLines(sheet: Sheet, { lines, bars, run }: Panel, x: Scale, y: Scale): void {
  const getLast = ({ facts }: Series) => facts.at(-1)!.value!;
  const ordered = lines.toSorted((a, b) => getLast(b) - getLast(a));
  const right = x(run.untilMicros);
  for (const { facts } of ordered.toReversed()) {
    const { tone } = facts.at(-1)!;
    sheet.line(getStepPoints(facts, x, y, right), getLineColour(tone), { width: tone === 'waiting' ? 1.3 : 2.4 });
  }
  const isOrdinary = ({ facts }: Series) => facts.at(-1)!.tone === 'waiting';
  const prominent = ordered.filter((series) => !isOrdinary(series));
  const others = prominent.length === 0 ? undefined : ordered.find(isOrdinary);
  for (const series of others ? [...prominent, others] : prominent) {
    const { facts } = series;
    const { label, tone, value } = facts.at(-1)!;
    const text = series === others ? 'the others' : label;
    const style = { isStrong: true, anchor: 'end', tone } as const;
    const width = measure(text, style);
    const end = Math.max(right, x(0) + width + 4);
    const recent = facts.filter(
      ({ fromMicros }, index) => x(facts[index + 1]?.fromMicros ?? fromMicros) >= end - width,
    );
    const above = y(max(recent, (fact) => fact.value) ?? value!) - LINE / 2 - 2;
    // The run's total may be in the way.
    const places = [
      { x: end - 2, y: above },
      { x: end - 18, y: above + LINE + 2 },
    ];
    const at = places.find((place) => sheet.write(text, place, style));
    // A plate keeps the label legible on top of bars.
    if (at !== undefined && bars.length > 0)
      sheet.rect({ x: at.x - width, y: at.y - LINE / 2, width: width + 2, height: LINE }, { fill: 'var(--surface)' });
  }
}

function describeBars({ first, facts }: Series, stepMicros: Micros): string {
  const peak = max(getStacks([{ first, facts }], stepMicros).values(), sum);
  const [from, to] = [min, max].map((find) => formatDuration(find(facts, ({ fromMicros }: ResultFact) => fromMicros)!));
  return `${first.label}: ${facts.length} from ${from} to ${to}, at most ${peak} in one step`;
}

const describeLine = ({ first, facts }: Series): string =>
  `${first.label}: at most ${max(facts, ({ value }) => value)}, and ${facts.at(-1)!.value} at the end`;
