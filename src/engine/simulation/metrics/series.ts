import type { ChunkedVector } from '../kernel/chunkedVector.ts';
import { MICROS_PER_SECOND, microsToMs } from '../kernel/time.ts';
import type { Micros } from '../kernel/types.ts';
import type { ChartSeries, MetricUnit, SeriesTone } from './metric.ts';

/** A chart of the values at the end of each bucket. */
export type Chart<Bucket> = {
  /** The question that the chart answers. */
  readonly title: string;
  readonly unit: MetricUnit;
  readonly lines: readonly Line<Bucket>[];
};

type Line<Bucket> = { readonly id: string; readonly label: string; readonly tone?: SeriesTone } & (
  | { readonly at: (bucket: Bucket) => number | undefined }
  /** A cumulative total, charted as a rate per second. */
  | { readonly rateOf: (bucket: Bucket) => number }
);

/** Returns a function from the closed buckets to chart series, memoised until another bucket closes. */
export function createSeriesSelector<Bucket>(
  /** Rates are averaged over `rateBuckets` buckets. */
  { stepMicros, rateBuckets }: { readonly stepMicros: Micros; readonly rateBuckets: number },
  getCharts: (buckets: readonly Bucket[]) => readonly Chart<Bucket>[],
): (closed: ChunkedVector<Bucket>) => readonly ChartSeries[] {
  const cache = new WeakMap<object, readonly ChartSeries[]>();
  const rateSeconds = (rateBuckets * stepMicros) / MICROS_PER_SECOND;
  return (closed) => {
    const cached = cache.get(closed);
    if (cached !== undefined) return cached;
    const buckets = closed.toArray();
    const series = getCharts(buckets).flatMap(({ title, unit, lines }) =>
      lines.map((line): ChartSeries => {
        const { id, label, tone = 'neutral' } = line;
        const values = buckets.map((bucket, k) => {
          if ('at' in line) return line.at(bucket);
          const before = buckets[k - rateBuckets];
          return (line.rateOf(bucket) - (before === undefined ? 0 : line.rateOf(before))) / rateSeconds;
        });
        return { chart: title, id, label, tone, unit, stepMicros, values };
      }),
    );
    cache.set(closed, series);
    return series;
  };
}

export function optionalMicrosToMs(micros: Micros | undefined): number | undefined {
  return micros === undefined ? undefined : microsToMs(micros);
}
