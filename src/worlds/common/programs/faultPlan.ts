import type { Json, Micros } from '#engine/simulation/kernel/types.ts';

/** One run of a search, as plain data. It has no message ids or absolute times, so it can be played against any code. */
export type FaultPlan<Move = Json> = {
  /** Seeds the run's own randomness: timeouts, jitter and loss. */
  readonly seed: number;
  /** Parameters of the world. */
  readonly settings: { readonly [name: string]: number };
  readonly moves: readonly Move[];
};

/** A step on the way to a harm, in plain words. */
export type FaultStep = {
  /** A `condition` holds for the whole run, and an `event` is what the program did by itself. */
  readonly kind: 'condition' | 'action' | 'wait' | 'event';
  /** Undefined for a condition. */
  readonly atMicros: Micros | undefined;
  readonly text: string;
};
