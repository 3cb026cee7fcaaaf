/* Number formatting. It avoids `Intl` and locales, so the output is the same on every machine. */

/** A number with at most `digits` significant digits and no trailing zeros: 1.25, 40, 0.3. */
function significant(value: number, digits: number): string {
  return String(Number(value.toPrecision(digits)));
}

const sign = (value: number) => (value < 0 ? '−' : '');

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
