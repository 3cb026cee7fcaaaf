import type { DareCondition, DareStage } from '../worlds/shared/picture/dare.ts';
import { type DareProgress, isWithin } from './judge.ts';

export type ConditionLine = { readonly label: string; readonly value: string; readonly isMet: boolean };

/** All that a stage needs, such as "Dead letters: 1 of 2". */
export function describeConditions(
  { when, forMs }: DareStage,
  { values, heldMs }: DareProgress,
): readonly ConditionLine[] {
  const lines = when.map((condition, index) => ({
    label: condition.label,
    value: describeValue(condition, values[index]!),
    isMet: isWithin(values[index]!, condition),
  }));
  if (forMs === undefined) return lines;
  const [unit, unitMs] = forMs > 1_000 ? ['s', 1_000] : ['ms', 1];
  const time = `${Math.floor(heldMs / unitMs)} of ${forMs / unitMs} ${unit}`;
  return [...lines, { label: 'Time', value: time, isMet: heldMs >= forMs }];
}

/** A weighted count can be fractional or negative. */
const formatCount = (count: number): string => String(Math.max(0, Math.floor(count)));

function describeValue(condition: DareCondition, value: number): string {
  const { min = 0, max = Infinity, format = formatCount } = condition;
  const shown = format(value);
  if (isWithin(value, condition)) return shown;
  if (value > max && min < max) return `${shown}, at most ${format(max)}`;
  const isTally = condition.format === undefined && min < max;
  return isTally ? `${shown} of ${min}` : `${shown}, needs ${format(min)}`;
}
