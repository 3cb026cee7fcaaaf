import { microsToMs } from '../simulation/kernel/time.ts';
import type { Micros, WorldView } from '../simulation/kernel/types.ts';

/**
 * How long the run must continue after an action for its effects to show, in simulated milliseconds: until every
 * pending timer has fired plus a quarter of the original length. Clamped to between half and all of the original
 * length.
 */
export function getRunExtensionMs(view: WorldView, originalLengthMs: number): number {
  const dueTimes: readonly Micros[] = view
    .addresses()
    .flatMap((address) => view.process(address)?.timers.map(({ dueMicros }) => dueMicros) ?? []);
  const longestMs = microsToMs(Math.max(0, ...dueTimes.map((micros) => micros - view.nowMicros)));
  return Math.min(originalLengthMs, Math.max(originalLengthMs / 2, longestMs + originalLengthMs / 4));
}

/** Rounds up to a power of ten that is at most a tenth of the run's length, which keeps links short. */
export function roundUpRunMs(ms: number, originalLengthMs: number): number {
  let step = 1;
  while (100 * step <= originalLengthMs) step *= 10;
  return Math.ceil(ms / step) * step;
}
