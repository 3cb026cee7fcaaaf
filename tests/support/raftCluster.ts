import type { Verdict } from '#engine/simulation/invariants/checker.ts';
import { createSimulation, msToMicros, type Simulation, type TraceEntry } from '#engine/simulation/kernel/index.ts';
import type { Command, Json } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { RaftMessage, Server } from '#worlds/raft/model/protocol/index.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { formatLogTerms } from './raftServer.ts';

export type RaftClusterOptions = {
  readonly parameters?: Readonly<Record<string, unknown>>;
  readonly start?: Scenario['start'];
  readonly script?: readonly ScenarioEntry[];
  readonly seed?: number;
  /** Record the trace, which `facts` and `sent` need. */
  readonly recordTrace?: boolean;
};

/**
 * Five servers on the real kernel and network, with all invariant checkers, and one client that only acts on command.
 */
export function raftCluster(options: RaftClusterOptions = {}): RaftCluster {
  return new RaftCluster(options);
}

type Fact = { readonly atMs: number; readonly address: string } & Readonly<Record<string, unknown>>;

/**
 * A test driver for the replicated queue world. Actions take effect immediately. Times are in simulated milliseconds.
 */
export class RaftCluster {
  readonly simulation: Simulation;
  readonly entries: TraceEntry[] = [];

  constructor({ parameters, start, script = [], seed = 1, recordTrace = true }: RaftClusterOptions) {
    const allParameters = {
      ...getDefaultParameters(replicatedQueue),
      workload: 'nothing',
      ...parameters,
    } as Scenario['parameters'];
    const scenario = {
      world: replicatedQueue.id,
      parameters: allParameters,
      seed,
      script,
      untilMs: 0,
      title: '',
    };
    this.simulation = createSimulation({
      world: replicatedQueue.kernel,
      parameters: allParameters,
      seed,
      script: toKernelScript(scenario as unknown as Scenario, replicatedQueue),
      start,
      folds: replicatedQueue.checkers,
      ...(recordTrace && { onEntry: (entry: TraceEntry) => this.entries.push(entry) }),
    });
  }

  // Actions

  do(command: Command): this {
    const { simulation } = this;
    const isLate = simulation.eventCount > 0 && simulation.lastEventMicros >= simulation.nowMicros;
    const atMicros = isLate ? simulation.lastEventMicros + 1 : simulation.nowMicros;
    simulation.schedule({ atMicros, command });
    simulation.runUntil(atMicros);
    return this;
  }
  crash(...targets: readonly string[]): this {
    for (const target of targets) this.do({ do: 'crash', target });
    return this;
  }
  restart(...targets: readonly string[]): this {
    for (const target of targets) this.do({ do: 'restart', target });
    return this;
  }
  pause(target: string, forMs?: number): this {
    return this.do({ do: 'pause', target, forMs });
  }
  partition(...sides: readonly (readonly string[])[]): this {
    return this.do({ do: 'partition', sides });
  }
  heal(): this {
    return this.do({ do: 'heal' });
  }
  set(parameter: string, value: Json): this {
    return this.do({ do: 'set', parameter, value });
  }
  addServer(target: string): this {
    return this.do({ do: 'addServer', target });
  }
  removeServer(target: string): this {
    return this.do({ do: 'removeServer', target });
  }
  transfer(target: string): this {
    return this.do({ do: 'transfer', target });
  }
  elect(target: string): this {
    return this.do({ do: 'elect', target });
  }
  write(value: number, client = 'client-1', key = 'x'): this {
    return this.do({ do: 'write', client, key, value });
  }
  read(client = 'client-1', key = 'x'): this {
    return this.do({ do: 'read', client, key });
  }

  // Time

  runFor(ms: number): this {
    const { nowMicros, lastEventMicros } = this.simulation;
    this.simulation.runUntil(Math.max(nowMicros, lastEventMicros) + msToMicros(ms));
    return this;
  }
  runUntil(ms: number): this {
    this.simulation.runUntil(msToMicros(ms));
    return this;
  }
  /** Steps event by event until `condition` holds. Throws after `timeoutMs`. */
  runUntilTrue(condition: () => boolean, timeoutMs = 10_000): this {
    const endMicros = this.simulation.nowMicros + msToMicros(timeoutMs);
    while (!condition()) {
      const next = this.simulation.nextAtMicros();
      if (next === undefined || next > endMicros) throw new Error(`it is not so within ${timeoutMs} ms`);
      this.simulation.step();
    }
    return this;
  }

  // Queries

  get nowMs(): number {
    return this.simulation.nowMicros / 1_000;
  }
  servers(): readonly string[] {
    return this.simulation.view.addresses().filter((address) => address.startsWith('server-'));
  }
  /** The running servers, whether or not they are partitioned. */
  up(): readonly string[] {
    return this.servers().filter((address) => this.simulation.view.process(address)!.status === 'up');
  }
  server(address: string): Server {
    return this.simulation.view.process(address)!.data as Server;
  }
  /** The servers that consider themselves leader. */
  leaders(): readonly string[] {
    return this.up().filter((address) => this.simulation.view.process(address)!.state === 'leader');
  }
  /** The leader with the highest term. */
  leader(): string {
    const leaders = this.leaders().slice();
    leaders.sort((a, b) => this.server(b).disk.currentTerm - this.server(a).disk.currentTerm);
    if (leaders[0] === undefined) throw new Error('nobody leads');
    return leaders[0];
  }
  /** All servers except the given ones, in order. */
  others(...excluded: readonly string[]): readonly string[] {
    return this.servers().filter((address) => !excluded.includes(address));
  }
  /** The terms of each running server's log. */
  logs(): Readonly<Record<string, string>> {
    return Object.fromEntries(this.up().map((address) => [address, formatLogTerms(this.server(address).disk.log)]));
  }
  values(key = 'x'): readonly (number | undefined)[] {
    return this.up().map((address) => this.server(address).machine.values.get(key));
  }
  facts(kind: string, where: Readonly<Record<string, unknown>> = {}): readonly Fact[] {
    return this.entries
      .filter((one) => one.kind === kind && Object.entries(where).every(([key, value]) => one.data[key] === value))
      .map(({ atMicros, address, data }) => ({ ...data, atMs: atMicros / 1_000, address }));
  }
  /** The messages of one kind sent at or after `sinceMs`. */
  sent(kind?: RaftMessage['kind'], sinceMs = 0): readonly { readonly message: RaftMessage; readonly to: string }[] {
    return this.facts('messageSent')
      .filter(({ atMs, message }) => atMs >= sinceMs && (kind === undefined || (message as RaftMessage).kind === kind))
      .map((fact) => fact as never);
  }
  /** The number and status of each completed client operation, in order. */
  answers(): readonly (readonly [number: unknown, status: unknown])[] {
    return this.facts('operationReturned').map(({ number, status }) => [number, status]);
  }

  verdict(id: string): Verdict {
    const checker = replicatedQueue.checkers.find((one) => one.id === id)!;
    const { nowMicros, view } = this.simulation;
    return checker.verdict(this.simulation.foldState(id), { atMicros: nowMicros, view });
  }
  /** The violated invariants, each with its reason. */
  broken(): readonly string[] {
    return replicatedQueue.checkers.flatMap(({ id }) => {
      const verdict = this.verdict(id);
      return verdict.kind === 'broken' ? [`${id}: ${verdict.because}`] : [];
    });
  }
}
