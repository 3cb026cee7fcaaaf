import { msToMicros } from './time.ts';
import type { Clock, Micros } from './types.ts';

/** The rate of a clock without drift, in parts per million. */
export const TRUE_RATE_PPM = 1_000_000;

export const TRUE_CLOCK: Clock = { anchorMicros: 0, readingMicros: 0, elapsedMicros: 0, ratePpm: TRUE_RATE_PPM };

/** What this clock reads at a true instant. */
export function readClock(clock: Clock, trueMicros: Micros): Micros {
  return clock.readingMicros + toLocalDuration(clock, trueMicros - clock.anchorMicros);
}

/** The monotonic clock's reading at a true instant. */
export function readElapsed(clock: Clock, trueMicros: Micros): Micros {
  return clock.elapsedMicros + toLocalDuration(clock, trueMicros - clock.anchorMicros);
}

/** The true instant at which the clock reads `readingMicros`, unless it is adjusted first. */
export function toTrueTime(clock: Clock, readingMicros: Micros): Micros {
  return clock.anchorMicros + toTrueDuration(clock, readingMicros - clock.readingMicros);
}

/** Converts a duration on this clock to true time. Rounds up, so that a timer never fires early. */
export function toTrueDuration(clock: Clock, localMicros: Micros): Micros {
  if (clock.ratePpm === TRUE_RATE_PPM) return localMicros;
  return Math.ceil((localMicros * TRUE_RATE_PPM) / clock.ratePpm);
}

/** Converts a true duration to this clock's time. */
export function toLocalDuration(clock: Clock, trueMicros: Micros): Micros {
  if (clock.ratePpm === TRUE_RATE_PPM) return trueMicros;
  return Math.floor((trueMicros * clock.ratePpm) / TRUE_RATE_PPM);
}

/**
 * Applies a `skew` command. `offsetMs` sets the current offset from true time, and `ratePpm` the rate from now on. An
 * undefined argument leaves that property unchanged.
 */
export function skewClock(
  clock: Clock,
  nowMicros: Micros,
  offsetMs: number | undefined,
  ratePpm: number | undefined,
): Clock {
  return {
    anchorMicros: nowMicros,
    readingMicros: offsetMs === undefined ? readClock(clock, nowMicros) : nowMicros + msToMicros(offsetMs),
    elapsedMicros: readElapsed(clock, nowMicros),
    ratePpm: ratePpm ?? clock.ratePpm,
  };
}
