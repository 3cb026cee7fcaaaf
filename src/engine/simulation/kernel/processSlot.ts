import { parseAddress } from './addresses.ts';
import type { Link } from './links.ts';
import { TRUE_CLOCK } from './processClock.ts';
import type { KernelEntryData, KernelEntryKind } from './trace.ts';
import type {
  Address,
  Clock,
  Effect,
  Env,
  InFlight,
  Json,
  KernelWorld,
  Micros,
  Process,
  ProcessDefinition,
  ProcessEvent,
  ProcessStatus,
  ProcessView,
  RunningTimer,
  StopKind,
  Termination,
} from './types.ts';

/** The version that processes run until the first deploy. */
export const FIRST_VERSION = 1;

/** An entry in the event queue. */
export type ScheduledEvent = { readonly at: Micros; readonly seq: number } & (
  | { readonly what: 'delivery'; readonly flight: InFlight }
  | Timer
  | { readonly what: 'sync'; readonly address: Address }
  | {
      readonly what: 'resume' | 'endSlowdown' | 'kill' | 'restart';
      readonly address: Address;
      readonly causeId: number;
    }
  | { readonly what: 'continueDeploy' }
);

/**
 * A running timer is either in the event queue itself or represented there by its `placeholder`. Any other timer entry
 * in the queue was cancelled.
 */
export type Timer = RunningTimer & {
  readonly at: Micros;
  readonly seq: number;
  readonly what: 'timer';
  readonly address: Address;
  readonly causeId: number;
  /**
   * Avoids a queue insertion each time a timer is restarted (an election timer, say). The replaced timer stays in the
   * queue as a placeholder, provided that it is due no later.
   */
  readonly placeholder: Timer | undefined;
};

/**
 * An event that waits while the process is paused. Items are added when due, so a mailbox is ordered by (at, lane,
 * seq).
 */
export type MailboxItem =
  | { readonly what: 'message'; readonly flightSeq: number; readonly flight: InFlight }
  | { readonly what: 'timer'; readonly timer: Timer }
  | { readonly what: 'synced'; readonly syncedId: number; readonly then: readonly Effect[] }
  | {
      readonly what: 'event';
      readonly event: ProcessEvent;
      readonly entryKind: KernelEntryKind;
      readonly causeId: number;
      readonly data: KernelEntryData[KernelEntryKind];
    };

/** A disk write in progress. */
export type PendingSync = {
  readonly seq: number;
  readonly due: Micros;
  readonly disk: unknown;
  /** Effects to run when the write is durable. */
  readonly then: readonly Effect[];
  readonly causeId: number;
};

/** A process with its runtime state: disk, clock, timers and mailbox. Only the kernel mutates it; snapshots copy it. */
export type ProcessSlot = {
  readonly address: Address;
  /** Parsed from the address. */
  readonly kind: string;
  readonly program: string;
  readonly process: Process;
  state: unknown;
  disk: unknown;
  status: ProcessStatus;
  statusSinceMicros: Micros;
  /** The name of the latest state. It survives a crash, for display. */
  stateName: string;
  clock: Clock;
  slowFactor: number;
  /** The sequence number of the event that ends the slowdown, or 0 if none is scheduled. */
  slowdownEndSeq: number;
  pausedUntilMicros: Micros | undefined;
  /** The sequence number of the event that ends the pause, or 0 if none is scheduled. */
  resumeSeq: number;
  /** The process is no longer in the world's process list, and leaves once it has finished its work. */
  leaving: boolean;
  termination: Termination | undefined;
  /** The sequence number of the event that ends the grace period, or 0 if none is scheduled. */
  killSeq: number;
  stop: StopKind | undefined;
  refusesConnections: boolean;
  restartAtMicros: Micros | undefined;
  /** The sequence number of the event that restarts it, or 0 if none is scheduled. */
  restartSeq: number;
  /** The run's version when it last booted. */
  version: number;
  timers: Map<string, Timer>;
  mailbox: MailboxItem[];
  syncs: PendingSync[];
  /** `env`, `links` and `diskRandom` are caches, and are not copied. */
  env: Env | undefined;
  links: Map<Address, Link> | undefined;
  diskRandom: (() => number) | undefined;
};

export function createProcessSlot(
  { address, process, program }: ProcessDefinition,
  nowMicros: Micros,
  disk?: unknown,
): ProcessSlot {
  const { kind } = parseAddress(address);
  return {
    address,
    kind,
    program: program ?? kind,
    process,
    state: undefined,
    disk,
    status: 'up',
    statusSinceMicros: nowMicros,
    stateName: '',
    clock: TRUE_CLOCK,
    slowFactor: 1,
    slowdownEndSeq: 0,
    pausedUntilMicros: undefined,
    resumeSeq: 0,
    leaving: false,
    termination: undefined,
    killSeq: 0,
    stop: undefined,
    refusesConnections: false,
    restartAtMicros: undefined,
    restartSeq: 0,
    version: FIRST_VERSION,
    timers: new Map(),
    mailbox: [],
    syncs: [],
    env: undefined,
    links: undefined,
    diskRandom: undefined,
  };
}

export function setStatus(slot: ProcessSlot, status: ProcessStatus, nowMicros: Micros): void {
  slot.status = status;
  slot.statusSinceMicros = nowMicros;
  slot.pausedUntilMicros = undefined;
  slot.resumeSeq = 0;
}

/** A copy that shares all immutable parts. */
export function copyProcessSlot(slot: ProcessSlot): ProcessSlot {
  const { timers, mailbox, syncs } = slot;
  return {
    ...slot,
    timers: new Map(timers),
    mailbox: mailbox.slice(),
    syncs: syncs.slice(),
    env: undefined,
    links: undefined,
    diskRandom: undefined,
  };
}

/** A live, read-only view of a process slot. */
export class ProcessSlotView implements ProcessView {
  constructor(
    private readonly slot: ProcessSlot,
    private readonly run: { readonly version: number; readonly world: KernelWorld },
  ) {}
  get address(): Address {
    return this.slot.address;
  }
  get kind(): string {
    return this.slot.kind;
  }
  get implementation(): object {
    return this.slot.process;
  }
  get status(): ProcessStatus {
    return this.slot.status;
  }
  get state(): string {
    return this.slot.stateName;
  }
  get data(): unknown {
    // Processes that join at the same instant boot in turn, so the later ones exist but have no state yet.
    const isDown = this.slot.status === 'crashed' || this.slot.state === undefined;
    return isDown ? undefined : this.slot.process.getData(this.slot.state);
  }
  get lastTransitions(): ProcessView['lastTransitions'] {
    return this.slot.state === undefined ? undefined : this.slot.process.lastTransitions?.(this.slot.state);
  }
  get disk(): unknown {
    return this.slot.disk;
  }
  get clock(): Clock {
    return this.slot.clock;
  }
  get timers(): readonly RunningTimer[] {
    return [...this.slot.timers.values()].map(({ name, startedMicros, dueMicros, work }) => ({
      name,
      startedMicros,
      dueMicros,
      work,
    }));
  }
  get heldCount(): number {
    return this.slot.mailbox.length;
  }
  get pausedUntilMicros(): Micros | undefined {
    return this.slot.pausedUntilMicros;
  }
  get statusSinceMicros(): Micros {
    return this.slot.statusSinceMicros;
  }
  get slowFactor(): number {
    return this.slot.slowFactor;
  }
  get termination(): Termination | undefined {
    return this.slot.termination;
  }
  get stop(): StopKind | undefined {
    return this.slot.stop;
  }
  get refusesConnections(): boolean {
    return this.slot.refusesConnections;
  }
  get restartAtMicros(): Micros | undefined {
    return this.slot.restartAtMicros;
  }
  get version(): number | undefined {
    const isVersioned = this.run.version > FIRST_VERSION && this.run.world.pool?.kind === this.slot.kind;
    return isVersioned ? this.slot.version : undefined;
  }
  get isOutdated(): boolean {
    return this.version !== undefined && this.version < this.run.version;
  }
  inspect(): Json {
    return this.slot.status === 'crashed' || this.slot.state === undefined
      ? null
      : this.slot.process.inspect(this.slot.state);
  }
}
