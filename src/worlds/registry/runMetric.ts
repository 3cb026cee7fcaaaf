import type { RunResult } from '#engine/simulation/scenarios/runResult.ts';
import type { MetricId } from './metricIds.ts';

/** A metric over the whole run; NaN if it is missing, so that another world's id never passes a check. */
export function getRunMetric(result: RunResult, id: MetricId): number {
  const value = result.measures[id];
  if (typeof value === 'number') return value;
  return (typeof value === 'object' ? value?.run : undefined) ?? Number.NaN;
}
