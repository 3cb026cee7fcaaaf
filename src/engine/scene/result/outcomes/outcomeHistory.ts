import { bisectCenter } from 'd3-array';
import type { ViolationWindow } from '../../../simulation/invariants/checker.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Tone } from '../../scene.ts';

/** One meter's figures, at each of the history's `times`. */
export type OutcomeSeries = {
  readonly label: string;
  readonly tone: Tone;
  readonly values: readonly number[];
  /** Undefined before the counterfactual begins, and after it ends. */
  readonly counterfactualValues: readonly (number | undefined)[];
  /** The value axis reaches at least this far, so that normal noise looks small. */
  readonly minTop: number;
  format(value: number): string;
};

export type MarkedAction = { readonly atMicros: Micros; readonly label: string };

/** A run's outcomes over all that has been played, which may reach beyond the playhead. */
export type OutcomeHistory = {
  /** In ascending order, from 0. */
  readonly times: readonly Micros[];
  readonly playheadIndex: number;
  /** The time axis reaches at least this far. */
  readonly untilMicros: Micros;
  readonly series: readonly OutcomeSeries[];
  readonly actions: readonly MarkedAction[];
  readonly violation?: ViolationWindow | undefined;
  /** Ever shorter names for the dashed lines. Empty without a counterfactual. */
  readonly counterfactualLabels: readonly string[];
  /** As the playback clock does. */
  formatTime(micros: Micros): string;
};

export const findNearestIndex = ({ times }: OutcomeHistory, micros: Micros): number => bisectCenter(times, micros);

/** "At 31.0 s: Done 20, Lost 8. Without “Retries: Backoff”: Done 14, Lost 17." */
export function describeMoment(
  { times, series, counterfactualLabels, formatTime }: OutcomeHistory,
  index: number,
): string {
  const list = (key: 'values' | 'counterfactualValues') =>
    series.map((line) => `${line.label} ${line.format(line[key][index]!)}`).join(', ');
  const own = `At ${formatTime(times[index]!)}: ${list('values')}.`;
  return series[0]?.counterfactualValues[index] === undefined
    ? own
    : `${own} ${counterfactualLabels[0]}: ${list('counterfactualValues')}.`;
}
