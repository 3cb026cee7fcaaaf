import { tickStep } from 'd3-array';
import type { ScaleLinear } from 'd3-scale';
import { formatDuration } from '#common/format/duration.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { Box } from '../parts/box.ts';
import type { ResultFact } from './fact.ts';
import { type FactSelection, getEnd } from './selection.ts';
import { getLineColour, LINE, type Sheet } from './sheet.ts';

/* The time axis of lanes and charts, and what lies on it behind everything else. */

export type AxisRange = readonly [from: Micros, to: Micros];
export type Scale = ScaleLinear<number, number>;

export const AXIS_HEIGHT = 20;
const MIN_TICK_SPACING = 64;
const MAX_LABELS_OF_A_MOMENT = 2;
const MINUTE_MICROS = 60_000_000;

/** The period at a verdict: what is needed, and little more. */
export function getRoundedPeriod([from, to]: AxisRange): AxisRange {
  const step = tickStep(from, to, 30);
  return [Math.floor(from / step) * step, Math.ceil(to / step) * step];
}

/** The period while a run plays. It doubles when it is full, so that the drawing seldom moves. */
export function getPlayingPeriod([from, to]: AxisRange, typicalSpan: Micros): AxisRange {
  const step = typicalSpan / 4;
  const start = Math.floor(from / step) * step;
  let span = typicalSpan;
  while (start + span < to) span *= 2;
  return [start, start + span];
}

function getUnit([from, to]: AxisRange): readonly [micros: Micros, name: string] {
  if (to - from >= 10 * MINUTE_MICROS) return [MINUTE_MICROS, 'min'];
  return to < 1_000_000 ? [1_000, 'ms'] : [1_000_000, 's'];
}

export function drawAxis(sheet: Sheet, x: Scale, period: AxisRange, y: number): void {
  const [left, right] = [x(period[0]), x(period[1])];
  const count = Math.max(2, Math.floor((right - left) / MIN_TICK_SPACING));
  const [micros, unit] = getUnit(period);
  sheet.line(
    [left, right].map((at) => ({ x: at, y })),
    'var(--line-strong)',
  );
  const inUnits = x.copy().domain(period.map((at) => at / micros));
  for (const tick of inUnits.ticks(count)) {
    sheet.line(
      [y, y + 3].map((at) => ({ x: inUnits(tick), y: at })),
      'var(--line-strong)',
    );
    sheet.writeNear(tick === 0 ? '0' : `${tick} ${unit}`, { x: inUnits(tick), y: y + 4 + LINE / 2 }, { tone: 'soft' });
  }
}

export function describeTime({ fromMicros, toMicros }: ResultFact, zeroMicros = 0): string {
  const from = formatDuration(fromMicros - zeroMicros);
  return toMicros === undefined ? `at ${from}` : `from ${from} to ${formatDuration(toMicros - zeroMicros)}`;
}

/** Periods that concern every row are grey bands behind them, with a top edge in their colour. Such moments are vertical lines. */
export function drawBands(sheet: Sheet, bands: readonly ResultFact[], run: FactSelection, box: Box, x: Scale): void {
  const getPriority = (fact: ResultFact) => (fact === run.focus ? 2 : run.highlighted.has(fact) ? 1 : 0);
  const ordered = [...bands].sort((a, b) => getPriority(a) - getPriority(b));
  for (const fact of ordered) {
    const left = x(fact.fromMicros);
    const area = { ...box, x: left, width: Math.max(2, x(getEnd(fact)) - left) };
    if (run.highlighted.has(fact)) sheet.highlight(area, { isArea: true });
    else if (fact.toMicros !== undefined) {
      sheet.rect(area, { fill: 'var(--state-waiting-fill)', opacity: 0.16 });
      const topEdge = [left, left + area.width].map((at) => ({ x: at, y: box.y }));
      sheet.line(topEdge, getLineColour(fact.tone), { width: 1.5 });
    } else
      sheet.line(
        [box.y + LINE, box.y + box.height].map((y) => ({ x: left, y })),
        getLineColour(fact.tone),
        { isDashed: true },
      );
  }
  const written = new Set<string>();
  for (const fact of ordered.reverse()) {
    const at = { x: (x(fact.fromMicros) + x(getEnd(fact))) / 2, y: box.y + 1 + LINE / 2 };
    const style = { isStrong: true, ...(!run.highlighted.has(fact) && { tone: fact.tone }) };
    if (fact.toMicros === undefined) {
      if (bands.filter(({ label }) => label === fact.label).indexOf(fact) >= MAX_LABELS_OF_A_MOMENT) continue;
      const writeBeside = (text: string) =>
        sheet.write(text, { ...at, x: at.x - 3 }, style) ||
        sheet.write(text, { ...at, x: at.x + 3 }, { ...style, anchor: 'end' });
      [fact.label, fact.shortLabel ?? ''].some(writeBeside);
      continue;
    }
    if (written.has(fact.label)) continue;
    // Another band's label may have taken the middle.
    const write = (text: string) =>
      sheet.writeNear(text, at, style) || sheet.writeNear(text, { ...at, x: x(fact.fromMicros) }, style);
    if ([fact.label, fact.shortLabel ?? ''].some(write)) written.add(fact.label);
  }
}
