import type { Json, StopKind } from '../kernel/types.ts';
import type { Scenario } from './types.ts';

/** An invariant's final verdict. `kept` is null if it is undecided, and `because` says why. */
export type InvariantResult = {
  readonly id: string;
  readonly kept: boolean | null;
  readonly brokenAtMs?: number;
  readonly because?: string;
};

/**
 * Final metric values by id. A metric with one window is a plain number (null if nothing was measured); otherwise there
 * is one number per window: `{ "run": 1.9, "sliding": 2.4 }`.
 */
export type MetricResults<MetricId extends string = string> = {
  readonly [id in MetricId]?: number | null | { readonly [window: string]: number | null };
};

/** A process at the end, as a card's raw data shows it; a crashed one shows no data. */
export type FinalProcess = {
  readonly kind: string;
  readonly status: 'up' | 'paused' | 'crashed';
  /** How a planned stop took it down. */
  readonly stop?: StopKind;
  /** Only its process has crashed, and not its machine. */
  readonly refusesConnections?: true;
  /** It has been sent SIGTERM, and is still running. */
  readonly draining?: true;
  /** Only once a deploy has started. */
  readonly version?: number;
  readonly state: string;
  readonly data: Json;
};

/** A run's result, as the CLI prints it. Times are in milliseconds. `hash` is null unless requested. */
export type RunResult<MetricId extends string = string> = {
  readonly scenario: Scenario;
  readonly endedAtMs: number;
  readonly events: number;
  readonly hash: string | null;
  /** Each invariant's verdict. */
  readonly promises: readonly InvariantResult[];
  /** Each metric's value. */
  readonly measures: MetricResults<MetricId>;
  readonly final: { readonly processes: { readonly [address: string]: FinalProcess } };
};
