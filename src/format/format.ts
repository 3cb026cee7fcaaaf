/* Number formatting. It avoids `Intl` and locales, so the output is the same on every machine. */

/** A number with at most `digits` significant digits and no trailing zeros: 1.25, 40, 0.3. */
function significant(value: number, digits: number): string {
  return String(Number(value.toPrecision(digits)));
}

const sign = (value: number) => (value < 0 ? '−' : '');

/** Formats microseconds in a suitable unit: "40 µs", "250 ms", "1.25 s", "2 min 5 s", "1 h 3 min". */
export function formatDuration(micros: number): string {
  const magnitude = Math.abs(micros);
  const prefix = sign(micros);
  if (magnitude === 0) return '0 s';
  if (magnitude < 1_000) return `${prefix}${significant(magnitude, 3)} µs`;
  // Round before choosing the unit, so that 999.9 ms becomes "1 s" and not "1000 ms".
  const millis = Number((magnitude / 1_000).toPrecision(3));
  if (millis < 1_000) return `${prefix}${millis} ms`;
  const seconds = Number((magnitude / 1_000_000).toPrecision(3));
  if (seconds < 60) return `${prefix}${seconds} s`;
  const whole = Math.round(magnitude / 1_000_000);
  if (whole < 3_600) return `${prefix}${formatTwoUnits(Math.floor(whole / 60), 'min', whole % 60, 's')}`;
  const minutes = Math.round(whole / 60);
  return `${prefix}${formatTwoUnits(Math.floor(minutes / 60), 'h', minutes % 60, 'min')}`;
}

/** Like `formatDuration`, but takes milliseconds and counts whole days: "5 min", "7 days". */
export function formatLongDurationMs(ms: number): string {
  const days = ms / 86_400_000;
  return days >= 1 && Number.isInteger(days) ? formatCounted(days, 'day') : formatDuration(ms * 1_000);
}

const formatTwoUnits = (large: number, largeUnit: string, small: number, smallUnit: string) =>
  small === 0 ? `${large} ${largeUnit}` : `${large} ${largeUnit} ${small} ${smallUnit}`;

/** Formats a playback position: "0:12.345", "1:02:03.004". Truncates, so it never shows a time not yet reached. */
export function formatTime(micros: number): string {
  const millis = Math.floor(Math.abs(micros) / 1_000);
  const pad = (value: number, width: number) => String(value).padStart(width, '0');
  const seconds = `${pad(Math.floor(millis / 1_000) % 60, 2)}.${pad(millis % 1_000, 3)}`;
  const minutes = Math.floor(millis / 60_000);
  const hours = Math.floor(minutes / 60);
  const head = hours > 0 ? `${hours}:${pad(minutes % 60, 2)}` : String(minutes);
  return `${micros < 0 && millis > 0 ? '−' : ''}${head}:${seconds}`;
}

/** A whole number, in groups of three: "12,345". Fractions are rounded. */
export function formatCount(count: number): string {
  const whole = Math.round(Math.abs(count));
  return `${whole === 0 ? '' : sign(count)}${String(whole).replace(/\B(?=(\d{3})+$)/g, ',')}`;
}

/** "1 job", "3 jobs". */
export const formatCounted = (count: number, singular: string, plural = `${singular}s`): string =>
  `${formatCount(count)} ${count === 1 ? singular : plural}`;

/** A rate with its unit: "2.5 per second", "120 per second". Three significant digits. */
export function formatRate(perSecond: number): string {
  return `${formatNumber(perSecond)} per second`;
}

/** Formats a fraction as a percentage: 0.125 → "12.5%". Only 0 gives "0%", and only 1 gives "100%". */
export function formatShare(share: number): string {
  if (share > 0 && share < 0.001) return '<0.1%';
  if (share > 0.999 && share < 1) return '>99.9%';
  return `${Number((share * 100).toFixed(1))}%`.replace('-', '−');
}

/** A plain number with at most three significant digits, grouped where it is long: "0.333", "12.5", "1,240". */
export function formatNumber(value: number): string {
  if (!Number.isFinite(value)) return '–';
  if (Math.abs(value) >= 1_000) return formatCount(value);
  return significant(value, 3).replace('-', '−');
}

/** A time that counts up or down on screen, always with tenths so that its width is steady: "0.4 s", "3.0 s". */
export const formatRunningSeconds = (micros: number): string => `${(micros / 1_000_000).toFixed(1)} s`;
