import type { Harm } from './faultTrial.ts';
import type { Station } from './stations.ts';

/** The trial results so far, with nearest-neighbour predictions for untested intervals. */
export class Findings {
  private readonly harms = new Map<Station, Harm | undefined>();
  /** The tested intervals, by situation. */
  private readonly alike = new Map<string, Station[]>();

  get size(): number {
    return this.harms.size;
  }

  has(interval: Station): boolean {
    return this.harms.has(interval);
  }

  harmAt(interval: Station): Harm | undefined {
    return this.harms.get(interval);
  }

  add(interval: Station, violation: Harm | undefined): void {
    this.harms.set(interval, violation);
    const similar = this.alike.get(interval.situation);
    if (similar === undefined) this.alike.set(interval.situation, [interval]);
    else similar.push(interval);
  }

  /**
   * The invariant that a fault in this interval violates: as tested, or else as in the nearest tested interval with the
   * same situation.
   */
  likelyAt(interval: Station): string | undefined {
    const distance = (other: Station) => Math.abs(other.fromMicros - interval.fromMicros);
    const nearest = this.has(interval)
      ? interval
      : this.alike.get(interval.situation)?.reduce((best, other) => (distance(other) < distance(best) ? other : best));
    return nearest && this.harms.get(nearest)?.promise;
  }
}
