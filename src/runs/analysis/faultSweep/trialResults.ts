import type { FaultInterval } from './faultIntervals.ts';
import type { FaultViolation } from './faultTrial.ts';

/** The trial results so far, with nearest-neighbour predictions for untested intervals. */
export class TrialResults {
  private readonly violations = new Map<FaultInterval, FaultViolation | undefined>();
  /** The tested intervals, by situation. */
  private readonly bySituation = new Map<string, FaultInterval[]>();

  get size(): number {
    return this.violations.size;
  }

  has(interval: FaultInterval): boolean {
    return this.violations.has(interval);
  }

  violationAt(interval: FaultInterval): FaultViolation | undefined {
    return this.violations.get(interval);
  }

  add(interval: FaultInterval, violation: FaultViolation | undefined): void {
    this.violations.set(interval, violation);
    const similar = this.bySituation.get(interval.situation);
    if (similar === undefined) this.bySituation.set(interval.situation, [interval]);
    else similar.push(interval);
  }

  /**
   * The invariant that a fault in this interval violates: as tested, or else as in the nearest tested interval with the
   * same situation.
   */
  predictViolation(interval: FaultInterval): string | undefined {
    const distance = (other: FaultInterval) => Math.abs(other.fromMicros - interval.fromMicros);
    const nearest = this.has(interval)
      ? interval
      : this.bySituation
          .get(interval.situation)
          ?.reduce((best, other) => (distance(other) < distance(best) ? other : best));
    return nearest && this.violations.get(nearest)?.invariantId;
  }
}
