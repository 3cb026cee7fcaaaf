import { compareAddresses } from '#engine/simulation/kernel/addresses.ts';
import { createSimulation, type Simulation, type SimulationSnapshot } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type {
  Address,
  Command,
  DurationDistribution,
  Effect,
  Env,
  Fold,
  InFlight,
  Json,
  KernelWorld,
  Message,
  Micros,
  Parameters,
  Process,
  ProcessEvent,
  ProcessView,
  Rule,
  ScriptEntry,
  StepResult,
  TraceEntry,
} from '#engine/simulation/kernel/types.ts';

/** The events that a stub process has received, and the time of each on its own clock. */
export type StubProcessState = { readonly received: readonly string[]; readonly localTimesMs: readonly number[] };

/** The effects with which a stub process responds to an event. */
type Reaction = (event: ProcessEvent, env: Env, state: StubProcessState) => readonly Effect[];

/** Optional behaviour of a stub process. */
export type StubProcessOptions = {
  readonly onBoot?: (disk: unknown, env: Env) => readonly Effect[];
  readonly on?: Reaction;
  /** Whether the process receives an event when a disk write has been synced. */
  readonly receivesDiskSynced?: boolean;
  /** Defaults to `present`. */
  readonly stateName?: (state: StubProcessState) => string;
};

function describeEvent(event: ProcessEvent): string {
  switch (event.type) {
    case 'message':
      return `message ${event.message.kind} from ${event.from}`;
    case 'timer':
      return `timer ${event.name}`;
    case 'parameterChanged':
      return `parameterChanged ${event.name}`;
    default:
      return event.type;
  }
}

/**
 * A stub process. It performs the effects passed to `tell`, records the events that it receives, and responds through
 * `options.on`.
 */
export function stubProcess(options: StubProcessOptions = {}): Process {
  const process: Process<StubProcessState> = {
    boot: (disk, env) => ({ state: { received: [], localTimesMs: [] }, effects: options.onBoot?.(disk, env) ?? [] }),
    handle(state, event, env): StepResult<StubProcessState, unknown> {
      const next = {
        received: [...state.received, describeEvent(event)],
        localTimesMs: [...state.localTimesMs, env.nowMicros / 1000],
      };
      const commanded =
        event.type === 'commanded' ? (event.command.effects as readonly Effect[] | undefined) : undefined;
      return { state: next, effects: [...(commanded ?? []), ...(options.on?.(event, env, next) ?? [])] };
    },
    stateName: (state) => options.stateName?.(state) ?? 'present',
    getData: (state) => state,
    inspect: (state) => ({ received: state.received }),
    receivesDiskSynced: options.receivesDiskSynced,
  };
  return process as Process;
}

/** The defaults are lossless links with 10 ms latency, and instant disk writes. */
export type KernelHarnessOptions = {
  readonly processes: { readonly [address: string]: Process };
  readonly seed?: number;
  readonly latency?: DurationDistribution;
  readonly lossProbability?: number;
  readonly duplicationProbability?: number;
  readonly diskSyncMs?: number;
  readonly parameters?: Parameters;
  /** [atMs, command] pairs, sorted by time. */
  readonly script?: readonly (readonly [number, Command])[];
  readonly folds?: readonly Fold[];
  readonly hash?: boolean;
  /** The initial disk contents, by address. */
  readonly start?: { readonly [address: string]: Json };
  readonly roles?: { readonly [role: string]: KernelWorld['resolveRole'] };
  /** The addresses that are notified when a parameter changes. */
  readonly parameterSubscribers?: { readonly [parameter: string]: readonly string[] };
  /** Whether a process exists under these parameters. By default all of `processes` do. */
  readonly present?: (address: Address, parameters: Parameters) => boolean;
};

/** The kind of an address: `worker` for `worker-2`. */
function getKind(address: Address): string {
  return address.replace(/-\d+$/, '');
}

function createWorld(options: KernelHarnessOptions): KernelWorld {
  const addresses = Object.keys(options.processes);
  return {
    id: 'stage',
    // Reversed on purpose: the kernel must sort the processes itself.
    processes: (parameters) =>
      addresses
        .filter((address) => options.present?.(address, parameters) ?? true)
        .sort((a, b) => compareAddresses(b, a))
        .map((address) => ({ address, kind: getKind(address), process: options.processes[address]! })),
    link: (_from, _to, parameters) => ({
      latency:
        parameters.latencyMs === undefined
          ? (options.latency ?? { kind: 'constant', micros: 10_000 })
          : { kind: 'constant', micros: msToMicros(parameters.latencyMs as number) },
      lossProbability: (parameters.lossProbability as number | undefined) ?? options.lossProbability ?? 0,
      duplicationProbability: options.duplicationProbability ?? 0,
    }),
    diskSyncMicros: (_address, parameters) =>
      msToMicros((parameters.diskSyncMs as number | undefined) ?? options.diskSyncMs ?? 0),
    startDisks: (start) => new Map(Object.entries(start as { readonly [address: string]: Json })),
    pool: { kind: 'worker', gracePeriodMicros: (parameters) => msToMicros((parameters.gracePeriodMs as number) ?? 0) },
    parameterSubscribers: (name) => options.parameterSubscribers?.[name] ?? [],
    resolveRole: (role, view, random) => options.roles?.[role]?.(role, view, random),
    perform: (command) =>
      command.do === 'tell'
        ? { deliver: [{ to: command.target as string, command }] }
        : { missed: `no such verb: ${command.do}` },
  };
}

/** A trace entry flattened for assertions: the time is in milliseconds, and the `data` fields are at the top level. */
export type FlatTraceEntry = {
  readonly atMs: number;
  readonly id: number;
  readonly causeId: number;
  readonly kind: string;
} & {
  readonly [field: string]: Json | undefined;
};

/** Creates a kernel test harness: a world of stub processes. Actions take effect at the current simulated time. */
export function createKernelHarness(options: KernelHarnessOptions): KernelHarness {
  return new KernelHarness(options);
}

/** A fluent test driver for the kernel: every action returns the harness. */
export class KernelHarness {
  readonly entries: TraceEntry[] = [];
  readonly simulation: Simulation;

  constructor(readonly options: KernelHarnessOptions) {
    this.simulation = createSimulation({
      world: createWorld(options),
      parameters: options.parameters ?? {},
      seed: options.seed ?? 1,
      script: (options.script ?? []).map(([atMs, command]) => ({ atMicros: msToMicros(atMs), command })),
      start: options.start,
      folds: options.folds,
      hash: options.hash,
      onEntry: (entry) => this.entries.push(entry),
    });
  }

  // Actions

  /** Schedules a command for the current time. It runs before the next query. */
  do(command: Command): this {
    const { simulation } = this;
    const atMicros =
      simulation.eventCount > 0 && simulation.lastEventMicros >= simulation.nowMicros
        ? simulation.lastEventMicros + 1
        : simulation.nowMicros;
    simulation.schedule({ atMicros, command });
    return this;
  }

  /** Makes a stub process perform these effects. */
  tell(target: Address, ...effects: readonly Effect[]): this {
    return this.do(tellCommand(target, ...effects));
  }
  crash(target: string): this {
    return this.do({ do: 'crash', target });
  }
  restart(target: string): this {
    return this.do({ do: 'restart', target });
  }
  pause(target: string, forMs?: number): this {
    return this.do({ do: 'pause', target, forMs });
  }
  resume(target: string): this {
    return this.do({ do: 'resume', target });
  }
  skew(target: string, by: { offsetMs?: number; ratePpm?: number }): this {
    return this.do({ do: 'skew', target, ...by });
  }
  slow(target: string, factor: number, forMs?: number): this {
    return this.do({ do: 'slow', target, factor, forMs });
  }
  wipeDisk(target: string): this {
    return this.do({ do: 'wipeDisk', target });
  }
  partition(...sides: readonly (readonly string[])[]): this {
    return this.do({ do: 'partition', sides });
  }
  heal(id?: string): this {
    return this.do({ do: 'heal', id });
  }
  cut(from: string, to: string, bothWays?: boolean): this {
    return this.do({ do: 'cut', from, to, bothWays });
  }
  restoreLink(from: string, to: string, bothWays?: boolean): this {
    return this.do({ do: 'mend', from, to, bothWays });
  }
  set(parameter: string, value: Json): this {
    return this.do({ do: 'set', parameter, value });
  }

  // Time

  runFor(ms: number): this {
    this.simulation.runUntil(Math.max(this.simulation.nowMicros, this.simulation.lastEventMicros) + msToMicros(ms));
    return this;
  }
  runUntil(ms: number): this {
    this.simulation.runUntil(msToMicros(ms));
    return this;
  }
  /** Executes the events scheduled for the current time. */
  private settled(): this {
    for (let next = this.simulation.nextAtMicros(); next !== undefined; next = this.simulation.nextAtMicros()) {
      if (next > Math.max(this.simulation.nowMicros, this.simulation.lastEventMicros + 1)) break;
      this.simulation.step();
    }
    return this;
  }

  // Queries

  getProcess(address: Address): ProcessView {
    const process = this.settled().simulation.view.process(address);
    if (process === undefined) throw new Error(`nobody is at ${address}`);
    return process;
  }
  present(): readonly Address[] {
    return this.settled().simulation.view.addresses();
  }
  /** The events that a stub process has received since it booted. */
  receivedEvents(address: Address): readonly string[] {
    return (this.getProcess(address).data as StubProcessState).received;
  }
  disk(address: Address): unknown {
    return this.getProcess(address).disk;
  }
  inFlight(): readonly InFlight[] {
    return this.settled().simulation.view.inFlight();
  }
  rules(): readonly Rule[] {
    return this.settled().simulation.view.rules();
  }
  /** The trace entries of these kinds (all by default), with times in milliseconds. */
  trace(...kinds: readonly string[]): readonly FlatTraceEntry[] {
    this.settled();
    return this.entries
      .filter((entry) => kinds.length === 0 || kinds.includes(entry.kind))
      .map(({ id, atMicros, kind, address, causeId, data }) => ({
        atMs: atMicros / 1000,
        id,
        kind,
        address,
        causeId,
        ...data,
      }));
  }
  /** The times, in milliseconds, of the entries of one kind, optionally at one address. */
  entryTimesMs(kind: string, address?: Address): readonly number[] {
    return this.trace(kind)
      .filter((entry) => address === undefined || entry.address === address)
      .map((entry) => entry.atMs);
  }
  /** The reasons of the commands that found no target. */
  misses(): readonly string[] {
    return this.trace('commandMissed').map((entry) => entry.reason as string);
  }
  snapshot(): SimulationSnapshot {
    return this.settled().simulation.snapshot();
  }
  restore(snapshot: SimulationSnapshot, script?: readonly ScriptEntry[]): this {
    this.simulation.restore(snapshot, script);
    return this;
  }
}

/** The command form of `tell`, for use in a script. */
export function tellCommand(target: Address, ...effects: readonly Effect[]): Command {
  return { do: 'tell', target, effects: effects as readonly Json[] };
}

// Effect shorthands

export function send(to: Address, kind: string, fields: { readonly [field: string]: Json | undefined } = {}): Effect {
  const message: Message = { kind, ...fields };
  return { kind: 'send', to, message };
}
export function timer(name: string, afterMs: number): Effect {
  return { kind: 'startTimer', name, afterMicros: msToMicros(afterMs) };
}
export function work(name: string, afterMs: number): Effect {
  return { kind: 'startTimer', name, afterMicros: msToMicros(afterMs), work: true };
}
export function cancel(name: string): Effect {
  return { kind: 'cancelTimer', name };
}
export function persist(disk: unknown, ...then: readonly Effect[]): Effect {
  return { kind: 'persist', disk, then };
}
export function note(kind: string, fields: { readonly [field: string]: Json | undefined } = {}): Effect {
  return { kind: 'note', fact: { kind, ...fields } };
}
export const leave: Effect = { kind: 'leave' };

/** Converts milliseconds to the kernel's integer microseconds. */
export function ms(value: number): Micros {
  return msToMicros(value);
}
