import { clamp } from '#common/utils/math.ts';

/** The number of decimal places: 0.05 → 2, 1 → 0. */
function countDecimals(step: number): number {
  const text = String(step);
  const exponent = text.indexOf('e-');
  if (exponent >= 0) return Number(text.slice(exponent + 2)) + (text.slice(0, exponent).split('.')[1]?.length ?? 0);
  return text.split('.')[1]?.length ?? 0;
}

/** Rounds to the nearest step and clamps to the range, removing floating-point noise. */
export function snap(
  value: number,
  range: { readonly min: number; readonly max: number; readonly step: number },
): number {
  const { min, max, step } = range;
  const stepped = min + Math.round((value - min) / step) * step;
  const rounded = Number(stepped.toFixed(Math.max(countDecimals(step), countDecimals(min))));
  return clamp(rounded, min, max);
}

/** Parses user input, accepting "0,5" as well as "0.5". Undefined if it isn't a number. */
export function parseNumber(text: string): number | undefined {
  const trimmed = text.trim().replace(',', '.').replace('−', '-');
  if (trimmed === '' || !/^-?\d*\.?\d*(e-?\d+)?$/i.test(trimmed)) return undefined;
  const value = Number(trimmed);
  return Number.isFinite(value) ? value : undefined;
}
