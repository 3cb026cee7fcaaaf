/* Points in a run's time, and counters on screen. For how long something takes, see `duration.ts`. */

import { formatExactMs } from './duration.ts';

/** For a time that a sentence links to, finer in the first three seconds: "0.851 s", "13.6 s", "2 min 42.5 s". */
export function formatMoment(micros: number): string {
  const ms = micros / 1_000;
  if (ms < 3_000) return `${Number((ms / 1_000).toFixed(3))} s`;
  const tenths = Math.round(ms / 100);
  return tenths < 1_200 ? `${tenths / 10} s` : formatExactMs(tenths * 100);
}

/** For a position in a list or on the timeline, truncated so that it has been reached: "0:12.345", "1:02:03.004". */
export function formatTime(micros: number): string {
  const millis = Math.floor(Math.abs(micros) / 1_000);
  const pad = (value: number, width: number) => String(value).padStart(width, '0');
  const seconds = `${pad(Math.floor(millis / 1_000) % 60, 2)}.${pad(millis % 1_000, 3)}`;
  const minutes = Math.floor(millis / 60_000);
  const hours = Math.floor(minutes / 60);
  const head = hours > 0 ? `${hours}:${pad(minutes % 60, 2)}` : String(minutes);
  return `${micros < 0 && millis > 0 ? '−' : ''}${head}:${seconds}`;
}

/** For the playback clock: to the millisecond in slow motion, otherwise to a tenth of a second. */
export function formatPlaybackClock(micros: number, speed: number): string {
  const digits = speed < 1 ? 3 : 1;
  if (micros >= 60_000_000) return formatTime(micros).slice(0, digits - 3 || undefined);
  const unit = speed < 1 ? 1_000 : 100_000;
  return `${((Math.floor(micros / unit) * unit) / 1_000_000).toFixed(digits)} s`;
}

/** For a time that counts up or down on screen, always with tenths so that its width is steady: "0.4 s", "3.0 s". */
export const formatRunningSeconds = (micros: number): string => `${(micros / 1_000_000).toFixed(1)} s`;
