import { parseDurationMs } from '#common/format/parseDuration.ts';

/* .NET's TimeSpan, as a configuration writes it: `00:00:30`, `00:00:01.5`, or with days `1.12:00:00`. */

/** Excludes the forms that .NET reads differently than people do: `30` and `24:00:00` are days, `01:30` is 90 minutes. */
const TIME_SPAN = /^(?:(\d+)\.)?([01]?\d|2[0-3]):([0-5]?\d):([0-5]?\d(?:\.\d{1,7})?)$/;

export function parseTimeSpanMs(text: string): number | undefined {
  const match = TIME_SPAN.exec(text);
  if (match === null) return undefined;
  const [, days = '0', hours, minutes, seconds] = match;
  return parseDurationMs(`${days}d${hours}h${minutes}m${seconds}s`);
}

export function formatTimeSpan(ms: number): string {
  const pad = (value: number, digits = 2) => String(Math.floor(value)).padStart(digits, '0');
  const days = Math.floor(ms / 86_400_000);
  const clock = `${pad((ms / 3_600_000) % 24)}:${pad((ms / 60_000) % 60)}:${pad((ms / 1_000) % 60)}`;
  const fraction = ms % 1_000 === 0 ? '' : `.${pad(ms % 1_000, 3)}`;
  return days === 0 ? `${clock}${fraction}` : `${days}.${clock}${fraction}`;
}
