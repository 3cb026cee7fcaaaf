import type { Address, Json, Micros } from './values.ts';

/** A transition between two states, named by their paths. `event` is empty for an eventless (`always`) transition. */
export type StateTransition = {
  readonly from: string;
  readonly to: string;
  readonly event: string;
  readonly description: string | undefined;
};

export type ProcessStatus = 'up' | 'paused' | 'crashed';

export type TerminationReason = 'terminate' | 'deploy' | 'scaleIn' | 'unhealthy';

/** A planned stop in progress: the process has been sent SIGTERM, and still runs. */
export type Termination = {
  readonly reason: TerminationReason;
  readonly sinceMicros: Micros;
  /** When it will be killed. Undefined if the grace period has no limit. */
  readonly deadlineMicros: Micros | undefined;
};

/** How a planned stop ended: the process exited, or it was killed at the end of the grace period. */
export type StopKind = 'exited' | 'killed';

/**
 * A clock's wall and monotonic readings at the true instant `anchorMicros`. Both then advance at `ratePpm`, in parts
 * per million (1,000,000 = no drift). Setting the clock changes only the wall reading.
 */
export type Clock = {
  readonly anchorMicros: Micros;
  readonly readingMicros: Micros;
  readonly elapsedMicros: Micros;
  readonly ratePpm: number;
};

/** All instants are in true simulated time. */
export type RunningTimer = {
  readonly name: string;
  readonly startedMicros: Micros;
  readonly dueMicros: Micros;
  readonly work: boolean;
};

/** A read-only view of a process. */
export type ProcessOfKind<Kind = string, Data = unknown, Disk = unknown> = {
  readonly address: Address;
  /** The kind of process, such as `worker` or `broker`. */
  readonly kind: Kind;
  readonly status: ProcessStatus;
  /** The `Process` that runs here. `getMachineProcess` finds its state machine. */
  readonly implementation?: object;
  /** The state's name, e.g. `processing`; the last one before the crash while crashed. */
  readonly state: string;
  /** Undefined while it is crashed. */
  readonly data: Data | undefined;
  /** Undefined until its first write. */
  readonly disk: Disk | undefined;
  /** The transitions that its latest event took. */
  readonly lastTransitions?: readonly StateTransition[] | undefined;
  readonly clock: Clock;
  readonly timers: readonly RunningTimer[];
  /** Messages and timers that wait because it is paused. */
  readonly heldCount: number;
  readonly pausedUntilMicros: Micros | undefined;
  /** When its status last changed. */
  readonly statusSinceMicros: Micros;
  readonly slowFactor: number;
  readonly termination?: Termination | undefined;
  /** Set while it is down after a planned stop, or after its program has returned. */
  readonly stop?: StopKind | undefined;
  /** Only the process has crashed, and its machine is up. */
  readonly refusesConnections?: boolean;
  /** When the platform is due to restart it. */
  readonly restartAtMicros?: Micros | undefined;
  /** The version that it runs, from 1. Only in the pool, and only once a deploy has started. */
  readonly version?: number | undefined;
  /** Whether the latest deploy has yet to replace it. */
  readonly isOutdated?: boolean;
  inspect(): Json;
};
