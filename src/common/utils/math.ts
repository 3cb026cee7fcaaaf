/** If `min` exceeds `max`, `min` wins, as in CSS. */
export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value));

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

export const sumBy = <T>(items: readonly T[], getValue: (item: T) => number): number =>
  items.reduce((total, item) => total + getValue(item), 0);

/** The greatest value, or 0 if there is none. Unlike a spread into `Math.max`, it takes lists of any length. */
export const maxOf = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), 0);

/** Rounds to one decimal place. */
export const round1 = (value: number): number => Math.round(value * 10) / 10;
