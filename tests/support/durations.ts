import { parseDurationMs } from '#common/format/parseDuration.ts';

/** Matches a duration in a text, such as "146 ms", "4.84 s" or "9 min 42 s". It has no groups. */
export const DURATION_PATTERN = String.raw`(?:\d+ (?:h|min) )*\d+(?:\.\d+)? (?:ms|s|min|h|days?)\b`;

/** Half of the last digit that a text shows. */
function getToleranceMs(ms: number): number {
  if (ms < 1_000) return 0.5;
  if (ms < 10_000) return 5;
  if (ms < 60_000) return 50;
  return ms < 3_600_000 ? 500 : 30_000;
}

/** Whether the text is a rounding of `ms`, which may have been rounded to whole milliseconds first. */
export function isRoundingOf(text: string, ms: number): boolean {
  const slackMs = ms < 1_000 ? 0.01 : 0.51;
  return Math.abs((parseDurationMs(text) ?? Number.NaN) - ms) <= getToleranceMs(ms) + slackMs;
}
