import { parseDurationMs } from '#common/format/parseDuration.ts';
import { MAX_JOB_MS } from '#engine/simulation/scenarios/commands.ts';
import { formatDurationRange, getTypedUnitMs } from '#engine/simulation/scenarios/durationRange.ts';

/** Has neither `ms` nor `error` while the field is empty. */
export type JobTime = { readonly ms?: number; readonly error?: string };

/** A bare number is refused, because people mean seconds as often as milliseconds. */
export function readJobTime(text: string, usualMs = 0): JobTime {
  if (text.trim() === '') return {};
  const ms = /[a-z]\s*$/i.test(text) ? parseDurationMs(text) : undefined;
  if (ms === undefined) return { error: 'Enter a time with its unit, such as 400ms, 1s or 2m.' };
  if (ms < 1 || ms > MAX_JOB_MS)
    return { error: `Enter a time from ${formatDurationRange(1, MAX_JOB_MS, getTypedUnitMs(text))}.` };
  if (ms < usualMs) return { error: 'The longest job can’t be shorter than the usual one.' };
  return { ms: Math.round(ms) };
}

export const writeJobTime = (ms: number): string => (ms % 1_000 === 0 ? `${ms / 1_000}s` : `${ms}ms`);
