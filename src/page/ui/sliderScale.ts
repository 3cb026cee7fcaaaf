import { clamp } from '#common/utils/math.ts';
import { snap } from './decimals.ts';

/** The track's resolution, regardless of the value range. */
export const SLIDER_POSITIONS = 1000;

export type Range = {
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly scale: 'linear' | 'log';
};

/**
 * The first value on a log scale. A range that starts at zero reserves the first `ZERO_POSITIONS` of the track for
 * zero.
 */
const getLogMin = (range: Range) => (range.min > 0 ? range.min : range.step);
const ZERO_POSITIONS = 20;

/** Converts a value to a track position, from 0 to `SLIDER_POSITIONS`. */
export function valueToPosition(value: number, range: Range): number {
  const { min, max, scale } = range;
  if (max <= min) return 0;
  if (value >= max) return SLIDER_POSITIONS;
  if (scale === 'linear') return ((value - min) / (max - min)) * SLIDER_POSITIONS;
  const first = getLogMin(range);
  const offset = min > 0 ? 0 : ZERO_POSITIONS;
  if (value < first) return 0;
  return offset + (Math.log(value / first) / Math.log(max / first)) * (SLIDER_POSITIONS - offset);
}

/** Converts a track position to a value. On a log scale it is rounded to two significant digits. */
export function positionToValue(position: number, range: Range): number {
  const { min, max, scale } = range;
  if (scale === 'linear') return snap(min + (position / SLIDER_POSITIONS) * (max - min), range);
  const first = getLogMin(range);
  const offset = min > 0 ? 0 : ZERO_POSITIONS;
  if (position < offset / 2) return min;
  const fraction = Math.max(0, (position - offset) / (SLIDER_POSITIONS - offset));
  if (fraction >= 1) return max;
  return snap(Number((first * Math.exp(fraction * Math.log(max / first))).toPrecision(2)), range);
}

/** The value after keyboard steps. On a log scale, each step moves to the next distinct value. */
export function stepFrom(value: number, steps: number, range: Range): number {
  // A typed value can lie beyond the track. A step up must not lower it.
  if (value > range.max) return steps > 0 ? value : range.max;
  if (range.scale === 'linear') return snap(value + steps * range.step, range);
  const direction = Math.sign(steps);
  let remaining = Math.abs(steps);
  let position = valueToPosition(value, range);
  let current = value;
  while (remaining > 0 && position >= 0 && position <= SLIDER_POSITIONS) {
    position += direction * (SLIDER_POSITIONS / 200);
    const next = positionToValue(clamp(position, 0, SLIDER_POSITIONS), range);
    if (Math.sign(next - current) === direction) {
      current = next;
      remaining -= 1;
    }
  }
  return current;
}
