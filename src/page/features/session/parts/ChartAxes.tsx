import type { ChartLayout } from '#engine/scene/charts/charts.ts';
import type { MetricUnit } from '#engine/simulation/metrics/metric.ts';
import { formatDuration, formatNumber, formatShare } from '../../../ui/index.ts';
import styles from './ChartAxes.module.css';

export type ChartAxesProps = {
  readonly chart: ChartLayout;
  readonly unit: MetricUnit;
  /** The size of the plot. The labels are drawn outside it, on the left and below. */
  readonly width: number;
  readonly height: number;
};

/** A chart's grid lines, value labels and time labels. */
export function ChartAxes({ chart, unit, width, height }: ChartAxesProps) {
  return (
    <>
      {chart.yTicks.map(({ at, value }) => (
        <g key={value} transform={`translate(0 ${at})`}>
          <line x2={width} className={styles.grid} />
          <text x={-6} dy="0.32em" className={styles.tick} textAnchor="end">
            {formatChartValue(value, unit)}
          </text>
        </g>
      ))}
      {chart.xTicks.map(({ at, value }) => (
        <text key={value} x={at} y={height} dy="1.25em" className={styles.tick} textAnchor="middle">
          {formatDuration(value)}
        </text>
      ))}
    </>
  );
}

export function formatChartValue(value: number | undefined, unit: MetricUnit): string {
  if (value === undefined) return '–';
  if (unit === 'ms') return formatDuration(value * 1000);
  return unit === 'share' ? formatShare(value) : formatNumber(value);
}
