import { msToMicros } from '../simulation/kernel/time.ts';
import type { Micros } from '../simulation/kernel/types.ts';
import type { Stop } from '../simulation/scenarios/types.ts';
import { hasShown } from './hasShown.ts';
import type { SessionState } from './types.ts';

type TimedStop = { readonly stop: Stop; readonly atMicros: Micros };

/** The stops of a run as it plays: each is made once. */
export class Stopping {
  private made = new Set<Stop>();

  /** The earliest timed stop after `from` and not after `to` that has not been made yet. */
  between(stops: readonly Stop[], from: Micros, to: Micros): TimedStop | undefined {
    return timed(stops)
      .filter(({ stop, atMicros }) => atMicros > from && atMicros <= to && !this.made.has(stop))
      .sort((a, b) => a.atMicros - b.atMicros)[0];
  }

  /** The stops for something that the run shows now and that have not been made yet. */
  shown(state: SessionState): readonly Stop[] {
    return state.stops.filter((stop) => !('atMs' in stop.when) && !this.made.has(stop) && hasShown(stop.when, state));
  }

  /** These are not made any more. */
  pass(stops: readonly Stop[]): void {
    for (const stop of stops) this.made.add(stop);
  }

  /** Nor are those until an instant. */
  passUntil(stops: readonly Stop[], micros: Micros): void {
    this.pass(timed(stops).flatMap(({ stop, atMicros }) => (atMicros <= micros ? [stop] : [])));
  }

  startAgain(): void {
    this.made = new Set();
  }
}

const timed = (stops: readonly Stop[]): readonly TimedStop[] =>
  stops.flatMap((stop) => ('atMs' in stop.when ? [{ stop, atMicros: msToMicros(stop.when.atMs) }] : []));
