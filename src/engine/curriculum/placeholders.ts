import { formatMs } from '#common/format/duration.ts';
import { formatCounted, formatNumber, formatShare } from '#common/format/format.ts';
import type { MetricValue } from '../simulation/metrics/metric.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { formatScenarioValue, parseValueReference, withoutLineBreak } from './scenarioValue.ts';

type Metrics = ReadonlyMap<string, MetricValue>;

/** Where placeholders get their values. */
export type ValueSource = {
  readonly scenario?: Scenario | undefined;
  readonly metrics?: Metrics | undefined;
  /** Those of a comparison's second side. */
  readonly secondMetrics?: Metrics | undefined;
  readonly getPreset: (id: string) => Scenario | undefined;
};

/** `metric.lost`, `metric.second.lost`, or `metric.lost as job`, which gives "1 job" or "7 jobs". */
const METRIC_PATTERN = /^metric\.(?<second>second\.)?(?<id>\w+)(?: as (?<noun>\w+))?$/;

/** Whether markup has a number that depends on the moment of the run. */
export const quotesMetric = (markup: string): boolean => markup.includes('{metric.');

/** The text for `{reference}`, or undefined if there is no such value. */
export function fillPlaceholder(reference: string, source: ValueSource): string | undefined {
  const { second, id, noun } = METRIC_PATTERN.exec(reference)?.groups ?? {};
  if (id !== undefined) {
    const metric = (second ? source.secondMetrics : source.metrics)?.get(id);
    if (metric?.value === undefined) return undefined;
    return noun === undefined ? formatMetric(metric.value, metric.unit) : formatCounted(metric.value, noun);
  }
  const { preset, of, as } = parseValueReference(reference);
  const scenario = preset === undefined ? source.scenario : source.getPreset(preset);
  return scenario && formatScenarioValue(scenario, of, as);
}

/** A duration reads as in the headline, and other numbers have at most one decimal. */
function formatMetric(value: number, unit: MetricValue['unit']): string {
  if (unit === 'share') return formatShare(value);
  if (unit === 'ms') return withoutLineBreak(formatMs(value));
  return formatNumber(Math.round(value * 10) / 10);
}
