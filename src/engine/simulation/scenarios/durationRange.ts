import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { parseDurationMs } from '#common/format/parseDuration.ts';
import { describeValue } from './validation.ts';

/* The wording of refused durations. Limits are never rounded, so that typing one is always accepted. */

export const DURATION_HINT = 'in milliseconds or with a unit (45s, 5m, 2h)';

const UNIT_SYMBOLS: { readonly [unitMs: number]: string | undefined } = {
  1: 'ms',
  1000: 's',
  60000: 'min',
  3600000: 'h',
};

/** A value where milliseconds are expected: "4500000 (1 h 15 min)". */
export function describeMs(value: unknown): string {
  const isRound = typeof value === 'number' && value >= 1_000 && parseDurationMs(formatMs(value)) === value;
  return isRound ? `${value} (${formatMs(value)})` : describeValue(value);
}

/** The last unit of a typed duration, in milliseconds. Undefined for a bare number, and for text that is no duration. */
export function getTypedUnitMs(text: string): number | undefined {
  const unit = /[a-z]+(?=\s*$)/i.exec(text)?.[0];
  return unit === undefined || parseDurationMs(text) === undefined ? undefined : parseDurationMs(`1${unit}`);
}

/** "1 ms to 12 h", and also in the unit that was typed, if that is another: "1 ms to 12 h (720 min)". */
export function formatDurationRange(minMs: number, maxMs: number, typedUnitMs?: number): string {
  const [min, max] = [minMs, maxMs].map(formatExactMs);
  const range = `${min} to ${max}`;
  if (typedUnitMs === undefined || maxMs % typedUnitMs !== 0) return range;
  const symbol = UNIT_SYMBOLS[typedUnitMs];
  const maxAsTyped = `${maxMs / typedUnitMs} ${symbol}`;
  return symbol === undefined || maxAsTyped === max ? range : `${range} (${maxAsTyped})`;
}
