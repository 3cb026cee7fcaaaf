import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Stop } from '#engine/simulation/scenarios/types.ts';
import { isRunConditionMet } from './runCondition.ts';
import type { SessionState } from './types.ts';

type TimedStop = { readonly stop: Stop; readonly atMicros: Micros };

/** Tracks which stops have been passed, so that each pauses playback only once. */
export class StopTracker {
  private passed = new Set<Stop>();

  /** The earliest pending timed stop in the interval (`from`, `to`]. */
  findNextTimed(stops: readonly Stop[], from: Micros, to: Micros): TimedStop | undefined {
    return getTimedStops(stops)
      .filter(({ stop, atMicros }) => atMicros > from && atMicros <= to && !this.passed.has(stop))
      .sort((a, b) => a.atMicros - b.atMicros)[0];
  }

  /** The pending conditional stops whose condition holds now. */
  findTriggered(state: SessionState): readonly Stop[] {
    return state.stops.filter(
      (stop) => !('atMs' in stop.when) && !this.passed.has(stop) && isRunConditionMet(stop.when, state),
    );
  }

  markPassed(stops: readonly Stop[]): void {
    for (const stop of stops) this.passed.add(stop);
  }

  /** Marks the timed stops at or before `micros` as passed. */
  markPassedUntil(stops: readonly Stop[], micros: Micros): void {
    this.markPassed(getTimedStops(stops).flatMap(({ stop, atMicros }) => (atMicros <= micros ? [stop] : [])));
  }

  reset(): void {
    this.passed = new Set();
  }
}

const getTimedStops = (stops: readonly Stop[]): readonly TimedStop[] =>
  stops.flatMap((stop) => ('atMs' in stop.when ? [{ stop, atMicros: msToMicros(stop.when.atMs) }] : []));
