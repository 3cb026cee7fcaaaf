import { formatTime } from '../../format/format.ts';

/** Formats the playback clock: to the millisecond in slow motion, otherwise to a tenth of a second. */
export function formatPlaybackClock(micros: number, speed: number): string {
  const digits = speed < 1 ? 3 : 1;
  if (micros >= 60_000_000) return formatTime(micros).slice(0, digits - 3 || undefined);
  const unit = 10 ** (6 - digits);
  return `${((Math.floor(micros / unit) * unit) / 1_000_000).toFixed(digits)} s`;
}
