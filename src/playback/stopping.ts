import { msToMicros } from '../simulation/kernel/time.ts';
import type { Micros } from '../simulation/kernel/types.ts';
import type { Stop } from '../simulation/scenarios/types.ts';
import { hasShown } from './hasShown.ts';
import type { SessionState } from './types.ts';

type TimedStop = { readonly stop: Stop; readonly atMicros: Micros };

/** Tracks which stops have been passed, so that each pauses playback only once. */
export class Stopping {
  private made = new Set<Stop>();

  /** The earliest pending timed stop in the interval (`from`, `to`]. */
  between(stops: readonly Stop[], from: Micros, to: Micros): TimedStop | undefined {
    return getTimedStops(stops)
      .filter(({ stop, atMicros }) => atMicros > from && atMicros <= to && !this.made.has(stop))
      .sort((a, b) => a.atMicros - b.atMicros)[0];
  }

  /** The pending conditional stops whose condition holds now. */
  shown(state: SessionState): readonly Stop[] {
    return state.stops.filter((stop) => !('atMs' in stop.when) && !this.made.has(stop) && hasShown(stop.when, state));
  }

  pass(stops: readonly Stop[]): void {
    for (const stop of stops) this.made.add(stop);
  }

  /** Marks the timed stops at or before `micros` as passed. */
  passUntil(stops: readonly Stop[], micros: Micros): void {
    this.pass(getTimedStops(stops).flatMap(({ stop, atMicros }) => (atMicros <= micros ? [stop] : [])));
  }

  startAgain(): void {
    this.made = new Set();
  }
}

const getTimedStops = (stops: readonly Stop[]): readonly TimedStop[] =>
  stops.flatMap((stop) => ('atMs' in stop.when ? [{ stop, atMicros: msToMicros(stop.when.atMs) }] : []));
