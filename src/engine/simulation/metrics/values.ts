import type { Micros } from '../kernel/types.ts';
import type { MetricUnit, MetricValue } from './metric.ts';
import { optionalMicrosToMs } from './series.ts';
import { type Durations, slideWindow } from './slidingWindow.ts';

/* These keep each id as a literal type, so that `MetricIdOf` can derive a world's ids from its `getValues`. */

type MetricWindow = MetricValue['window'];

export const metricValue = <Id extends string>(
  id: Id,
  label: string,
  unit: MetricUnit,
  value: number | undefined,
  window: MetricWindow = 'run',
): MetricValue<Id> => ({ id, label, unit, value, window });

export const count = <Id extends string>(id: Id, label: string, value: number | undefined, window?: MetricWindow) =>
  metricValue(id, label, 'count', value, window);

export const rareCount = <Id extends string>(id: Id, label: string, value: number): MetricValue<Id> => ({
  ...count(id, label, value),
  isRare: true,
});

export const isWorthListing = ({ isRare, value }: MetricValue): boolean => !isRare || value !== 0;

/** A duration, reported in milliseconds. */
export const duration = <Id extends string>(id: Id, label: string, micros: Micros | undefined, window?: MetricWindow) =>
  metricValue(id, label, 'ms', optionalMicrosToMs(micros), window);

/** The windows of a metric that is reported twice, and the suffix of its id in each. */
export const WINDOWS = [
  { window: 'run', suffix: '' },
  { window: 'sliding', suffix: 'Sliding' },
] as const;

/** The words for the mean, and the percentiles to report with the words for each. */
type Statistics<Percentile extends number> = {
  readonly mean: string;
  readonly percentiles: readonly (readonly [Percentile, string])[];
};

/** The mean and the percentiles of some durations, over the run and over the sliding window. */
export function durationStats<Id extends string, Percentile extends number>(
  id: Id,
  label: string,
  durations: Durations,
  { mean, percentiles }: Statistics<Percentile>,
  nowMicros: Micros,
): MetricValue<`${Id}${'Mean' | `P${Percentile}`}Ms${'' | 'Sliding'}`>[] {
  const current = slideWindow(durations, nowMicros);
  return WINDOWS.flatMap(({ window, suffix }) => [
    duration(`${id}MeanMs${suffix}`, `${label}, ${mean}`, current[window].mean, window),
    ...percentiles.map(([percentile, name]) => {
      const micros = current[window].quantile(percentile / 100);
      return duration(`${id}P${percentile}Ms${suffix}`, `${label}, ${name}`, micros, window);
    }),
  ]);
}
