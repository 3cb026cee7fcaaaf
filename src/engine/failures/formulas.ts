/* How the standard fixes compute their values, and how causes print them. */

export const SECOND_MS = 1_000;
export const MINUTE_MS = 60 * SECOND_MS;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** A timeout is this many times the longest duration that it must outlast. */
export const HEADROOM = 2;
/** A delay outranks one that its world lists earlier if it is this many times as long. */
export const DWARFING_FACTOR = 4;
/** Capacity is planned for this utilisation, because waits grow fast above it. */
export const TARGET_UTILISATION = 0.7;

const ROUND_STEPS = [1, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45];
const ROUND_DURATIONS_MS = [
  ...[1, 2, 5, 10, 20, 30, 50, 100, 150, 200, 300, 500],
  ...ROUND_STEPS.map((count) => count * SECOND_MS),
  ...ROUND_STEPS.map((count) => count * MINUTE_MS),
  ...[1, 1.5, 2, 3, 4, 6, 8, 12, 24].map((count) => count * HOUR_MS),
];

/** The next duration that a person would type into a configuration. */
export const roundUp = (ms: number): number =>
  ROUND_DURATIONS_MS.find((roundMs) => roundMs >= ms) ?? Math.ceil(ms / DAY_MS) * DAY_MS;

export const roundDown = (ms: number): number => ROUND_DURATIONS_MS.findLast((roundMs) => roundMs <= ms) ?? 1;

/** A timeout that outlasts a duration with headroom. */
export const timeoutFor = (ms: number): number => roundUp(HEADROOM * ms);

/** How many workers to run for a load that keeps this many busy. */
export const capacityFor = (load: number): number => Math.ceil(load / TARGET_UTILISATION);

/** The largest batch that fits into a limit with headroom, rounded down to one significant digit. */
export function batchSizeFor(limitMs: number, eachMs: number): number {
  const digits = String(Math.max(1, Math.floor(limitMs / HEADROOM / Math.max(1, eachMs))));
  return Number(digits[0]!.padEnd(digits.length, '0'));
}

/** 0 for an empty list. */
export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[(values.length - 1) >> 1] ?? 0;
