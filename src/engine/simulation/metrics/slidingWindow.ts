import type { ChunkedVector } from '../kernel/chunkedVector.ts';
import { emptyHistogram, type Histogram } from '../kernel/histogram.ts';
import { emptyDeque, type PersistentDeque } from '../kernel/persistentDeque.ts';
import { MICROS_PER_SECOND } from '../kernel/time.ts';
import type { Micros } from '../kernel/types.ts';

/** The length of the sliding window. */
const WINDOW_MICROS: Micros = 10 * MICROS_PER_SECOND;

/** Durations over the whole run and over the sliding window. */
export type Durations = {
  readonly run: Histogram;
  readonly sliding: Histogram;
  /** The durations in the sliding window, the oldest first. */
  readonly recent: PersistentDeque<{ readonly atMicros: Micros; readonly micros: Micros }>;
};

export function emptyDurations(): Durations {
  return { run: emptyHistogram(), sliding: emptyHistogram(), recent: emptyDeque() };
}

export function addDuration(durations: Durations, atMicros: Micros, micros: Micros): Durations {
  return {
    run: durations.run.add(micros),
    sliding: durations.sliding.add(micros),
    recent: durations.recent.pushBack({ atMicros, micros }),
  };
}

/** Removes the durations that are no longer in the window at `nowMicros`. */
export function slideWindow(durations: Durations, nowMicros: Micros): Durations {
  let { sliding, recent } = durations;
  for (;;) {
    const oldest = recent.front;
    if (oldest === undefined || oldest.atMicros > nowMicros - WINDOW_MICROS) break;
    sliding = sliding.remove(oldest.micros);
    recent = recent.popFront()![1];
  }
  return recent === durations.recent ? durations : { run: durations.run, sliding, recent };
}

/**
 * The start of the sliding window, and the values at that time: undefined while the window covers the whole run. It
 * starts at the end of a bucket, so it can be up to one bucket longer than `WINDOW_MICROS`.
 */
export function findWindowStart<Sample>(
  buckets: Pick<ChunkedVector<NoInfer<Sample>>, 'get'>,
  stepMicros: Micros,
  nowMicros: Micros,
  current: Sample,
): { readonly before: Sample | undefined; readonly startMicros: Micros } {
  const ended = Math.floor(nowMicros / stepMicros) - WINDOW_MICROS / stepMicros;
  if (ended <= 0) return { before: undefined, startMicros: 0 };
  // Only a later entry closes a bucket. If there was none, the current values have held since.
  return { before: buckets.get(ended - 1) ?? current, startMicros: ended * stepMicros };
}
