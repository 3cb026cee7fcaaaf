/* How long something takes. For a point in time or a counter on screen, see `clock.ts`. */

import { formatCounted } from './format.ts';

const SECOND_MS = 1_000;
const MINUTE_MS = 60 * SECOND_MS;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** For a value that must not be rounded, such as a setting, a limit or a term of a sum: "1.234 s", "12 min 0.2 s". */
export function formatExactMs(ms: number): string {
  if (ms < 0) return `−${formatExactMs(-ms)}`;
  const micros = Math.round(ms * 1_000);
  if (micros === 0) return '0 s';
  if (micros < 1_000) return `${micros} µs`;
  if (micros < 1_000_000) return `${micros / 1_000} ms`;
  if (ms % DAY_MS === 0) return formatCounted(ms / DAY_MS, 'day');
  const minutes = Math.floor(micros / 60_000_000);
  const parts = { h: Math.floor(minutes / 60), min: minutes % 60, s: (micros % 60_000_000) / 1_000_000 };
  return Object.entries(parts)
    .filter(([, count]) => count > 0)
    .map(([unit, count]) => `${count} ${unit}`)
    .join(' ');
}

/** Three significant digits below a minute, whole seconds below an hour, and then whole minutes. */
function roundForReading(ms: number): number {
  const magnitude = Math.abs(ms);
  if (magnitude < MINUTE_MS) return Number(ms.toPrecision(3));
  const stepMs = magnitude < HOUR_MS ? SECOND_MS : MINUTE_MS;
  return Math.round(ms / stepMs) * stepMs;
}

/** For microseconds, where fractions of a millisecond matter, as for a message or an axis: "40 µs", "12.5 ms". */
export const formatDuration = (micros: number): string => formatExactMs(roundForReading(micros / 1_000));

/** For every other duration in a text, so that it reads the same in all views: "13 ms", "4.84 s", "2 min 5 s". */
export const formatMs = (ms: number): string => formatExactMs(roundForReading(Math.round(ms)));

/** For two durations that a sentence compares: both are exact if rounding would make them look equal. */
export function formatMsPair(firstMs: number, secondMs: number): readonly [string, string] {
  const format = firstMs !== secondMs && formatMs(firstMs) === formatMs(secondMs) ? formatExactMs : formatMs;
  return [format(firstMs), format(secondMs)];
}

/** For a setting in a question or a lesson, which are read aloud: "250 ms", "90 seconds", "3 minutes". */
export function formatMsInWords(ms: number): string {
  if (ms > 0 && ms < SECOND_MS) return formatExactMs(ms);
  if (ms > MINUTE_MS && ms % MINUTE_MS === 0) return `${ms / MINUTE_MS} minutes`;
  return ms === SECOND_MS ? '1 second' : `${Math.round(ms) / SECOND_MS} seconds`;
}
