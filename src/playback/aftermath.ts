import { microsToMs } from '../simulation/kernel/time.ts';
import type { Micros, WorldView } from '../simulation/kernel/types.ts';

/**
 * How long a run has to go on after an action, in milliseconds of its time, so that its result can be seen: until every timer
 * that runs now has run out and something came of it, and half of the run's own length at least. Never longer than that length.
 */
export function aftermathMs(view: WorldView, ownLengthMs: number): number {
  const due: readonly Micros[] = view
    .addresses()
    .flatMap((address) => view.process(address)?.timers.map(({ dueMicros }) => dueMicros) ?? []);
  const longestMs = microsToMs(Math.max(0, ...due.map((micros) => micros - view.nowMicros)));
  return Math.min(ownLengthMs, Math.max(ownLengthMs / 2, longestMs + ownLengthMs / 4));
}

/** The next round number of milliseconds, as a link writes it briefly: exact to a tenth of the run or less. */
export function roundedUpMs(ms: number, ownLengthMs: number): number {
  let step = 1;
  while (100 * step <= ownLengthMs) step *= 10;
  return Math.ceil(ms / step) * step;
}
