import { max } from 'd3-array';
import { type ScaleLinear, scaleLinear } from 'd3-scale';
import { line } from 'd3-shape';
import { clamp, round1 } from '#common/utils/math.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { MetricUnit, Series } from '../../simulation/metrics/metric.ts';

/** A chart line as SVG path data, in pixels. `baseline` is the same series in the counterpart run, if there is one. */
type ChartLine = {
  readonly id: string;
  readonly label: string;
  readonly unit: MetricUnit;
  readonly path: string;
  readonly baseline: string | undefined;
};

/** An axis tick: its position in pixels, and its value. */
type Tick = { readonly at: number; readonly value: number };

export type ChartLayout = TimeAxis & { readonly lines: readonly ChartLine[]; readonly yTicks: readonly Tick[] };

export type TimeAxis = {
  readonly xTicks: readonly Tick[];
  /** Converts simulated time to an x position; `microsAt` is the inverse. */
  readonly x: (micros: Micros) => number;
  readonly microsAt: (x: number) => Micros;
};

export type ChartBox = { readonly width: number; readonly height: number; readonly untilMicros: Micros };

/** Target spacing of ticks, so that their labels stay legible. */
const X_TICK_PX = 80;
const Y_TICK_PX = 34;

const MINUTE_MICROS = 60_000_000;
const HOUR_MICROS = 60 * MINUTE_MICROS;

/** Lays out a chart against simulated time, on the same axis as the scrub bar: from 0 to the end of the run. */
export function layoutChart(series: readonly Series[], baselines: readonly Series[], box: ChartBox): ChartLayout {
  const axis = layoutTimeAxis(box);
  const y = getValueScale(
    [...series, ...baselines].flatMap(({ values }) => values),
    box.height,
    Math.max(2, box.height / Y_TICK_PX),
  );
  // Sample k is plotted at the end of its bucket.
  const toPath = ({ values, stepMicros }: Series) => getLinePath(values, (k) => axis.x((k + 1) * stepMicros), y);
  // A flat chart has room only for its lowest and highest label.
  const yValues = box.height < 2 * Y_TICK_PX ? y.domain() : y.ticks(box.height / Y_TICK_PX);
  return {
    lines: series.map((line) => {
      const baseline = baselines.find(({ id }) => id === line.id);
      return {
        id: line.id,
        label: line.label,
        unit: line.unit,
        path: toPath(line),
        baseline: baseline && toPath(baseline),
      };
    }),
    yTicks: yValues.map((value) => ({ at: y(value), value })),
    ...axis,
  };
}

/** From 0 to a round number at or above the highest value. */
export function getValueScale(
  values: Series['values'],
  height: number,
  tickCount: number,
): ScaleLinear<number, number> {
  const maxValue = max(values, (value) => value) ?? 0;
  return scaleLinear([0, maxValue > 0 ? maxValue : 1], [height, 0]).nice(tickCount);
}

export function layoutTimeAxis(box: ChartBox): TimeAxis {
  const x = scaleLinear([0, Math.max(1, box.untilMicros)], [0, box.width]);
  return {
    xTicks: getTimeTickValues(box).map((value) => ({ at: x(value), value })),
    x: (micros) => x(micros),
    microsAt: (place) => clamp(Math.round(x.invert(place)), 0, box.untilMicros),
  };
}

/** Long runs count in minutes or hours: 10,000 s is no round time. */
function getTimeTickValues({ untilMicros, width }: ChartBox): readonly Micros[] {
  const unit = untilMicros > 3 * HOUR_MICROS ? HOUR_MICROS : untilMicros >= 10 * MINUTE_MICROS ? MINUTE_MICROS : 1;
  const scale = scaleLinear([0, Math.max(1, untilMicros) / unit], [0, 1]);
  return scale.ticks(Math.max(2, width / X_TICK_PX)).map((value) => value * unit);
}

/** A line with more samples than this is thinned. A day has over 100,000. */
const MAX_DRAWN_SAMPLES = 2_000;

/** Of each group of samples, keeps the lowest and the highest, so that a short spike stays visible. */
function getDrawnIndexes(values: Series['values']): readonly number[] {
  if (values.length <= MAX_DRAWN_SAMPLES) return [...values.keys()];
  const groupSize = Math.ceil((2 * values.length) / MAX_DRAWN_SAMPLES);
  const indexes: number[] = [];
  for (let start = 0; start < values.length; start += groupSize) {
    let [low, high] = [start, start];
    for (let k = start; k < Math.min(values.length, start + groupSize); k++) {
      const value = values[k];
      if (value === undefined) continue;
      if (value < (values[low] ?? Number.POSITIVE_INFINITY)) low = k;
      if (value >= (values[high] ?? value)) high = k;
    }
    indexes.push(Math.min(low, high), Math.max(low, high));
  }
  return indexes;
}

/** A line as SVG path data. Missing values leave a gap. */
export function getLinePath(
  values: Series['values'],
  getX: (index: number) => number,
  y: (value: number) => number,
): string {
  const draw = line<number>()
    .defined((index) => values[index] !== undefined)
    .x((index) => round1(getX(index)))
    .y((index) => round1(y(values[index]!)));
  return draw(getDrawnIndexes(values)) ?? '';
}

/**
 * The value of the last bucket completed by `micros`. Undefined before the first bucket ends, and for a missing sample.
 */
export function valueAt(series: Series, micros: Micros): number | undefined {
  const place = Math.floor(micros / series.stepMicros) - 1;
  return place < 0 ? undefined : series.values[Math.min(place, series.values.length - 1)];
}
