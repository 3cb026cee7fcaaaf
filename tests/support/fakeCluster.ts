import {
  createSimulation,
  type KernelWorld,
  msToMicros,
  type Process,
  type Simulation,
  type TraceEntry,
} from '#engine/simulation/kernel/index.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { client } from '#worlds/raft/model/protocol/client.machine.ts';
import type { Client } from '#worlds/raft/model/protocol/client.ts';
import type { ClientReply, ClientRequest } from '#worlds/raft/model/protocol/index.ts';
import { applyCommand, NEW_STATE_MACHINE, type StateMachine } from '#worlds/raft/model/protocol/stateMachine.ts';
import { raftWorker } from '#worlds/raft/model/protocol/worker.machine.ts';
import type { RaftWorker } from '#worlds/raft/model/protocol/worker.ts';

/*
 * A stub cluster for testing clients, without Raft. The test scripts each server's responses, and all servers share one
 * state machine, so a test can lose one particular reply or refuse one particular request.
 */

/** `apply`: apply the request and reply. `applySilently`: apply it, but lose the reply. `ignore`: do neither. */
export type StubResponse = 'apply' | 'applySilently' | 'ignore' | Partial<ClientReply>;

/** Decides how a server handles its nth request (1-based). */
export type StubResponder = (nth: number, request: ClientRequest) => StubResponse;

const CLIENT_DEFAULTS = {
  servers: 3,
  clients: 1,
  workers: 0,
  linkMs: 10,
  diskSyncMs: 0,
  workload: 'nothing',
  operationIntervalMs: 100,
  operationCount: 0,
  operationsOpenMost: 1,
  delivery: 'exactlyOnce',
  clientTimeoutMs: 200,
  readMode: 'readIndex',
  idempotencyKeys: false,
  processingMs: 100,
  failureProbability: 0,
  pollIntervalMs: 50,
} as const;

export const respondAsLeader: StubResponder = () => 'apply';
export const respondAsFollower =
  (leader?: string): StubResponder =>
  () => ({ status: 'refused', leader });

/** Servers that are not listed are down: they never reply. */
export type FakeClusterOptions = {
  readonly servers: Readonly<Record<string, StubResponder>>;
  readonly parameters?: Readonly<Record<string, unknown>>;
  /** A command goes to its `client` (client-1 by default); kernel commands go to the kernel. */
  readonly script?: readonly (Command & { readonly atMs: number })[];
};

/** A run of clients and workers against stub servers. Times are in simulated milliseconds. */
export class FakeClusterRun {
  readonly entries: TraceEntry[] = [];
  readonly simulation: Simulation;
  machine: StateMachine = NEW_STATE_MACHINE;
  private index = 0;

  constructor({ servers, parameters = {}, script = [] }: FakeClusterOptions) {
    const cluster = this;
    const fakeServer = (responder: StubResponder): Process<number, never> => ({
      boot: () => ({ state: 0, effects: [] }),
      handle(requestCount, event, env) {
        if (event.type !== 'message') return { state: requestCount, effects: [] };
        const request = event.message as unknown as ClientRequest;
        const answer = responder(requestCount + 1, request);
        const reply = cluster.replyOf(answer, request, event.from, env.nowMicros);
        if (reply === undefined) return { state: requestCount + 1, effects: [] };
        const key = `${event.message.key}`;
        return {
          state: requestCount + 1,
          effects: [{ kind: 'send', to: event.from, message: { ...(reply as object), kind: 'reply', key } }],
        };
      },
      stateName: () => 'up',
      getData: (requestCount) => requestCount,
      inspect: (requestCount) => requestCount,
    });
    const world: KernelWorld = {
      id: 'fake-cluster',
      processes: ({ clients, workers, servers: count }) => [
        ...createMembers(
          'server',
          count as number,
          (address) => fakeServer(servers[address] ?? (() => 'ignore')) as Process,
        ),
        ...createMembers('client', clients as number, () => client as Process),
        ...createMembers('worker', workers as number, () => raftWorker as Process),
      ],
      link: (_from, _to, { linkMs }) => ({
        latency: { kind: 'constant', micros: msToMicros(linkMs as number) },
        lossProbability: 0,
        duplicationProbability: 0,
      }),
      diskSyncMicros: (_, { diskSyncMs }) => msToMicros(diskSyncMs as number),
      parameterSubscribers: () => ['client'],
      resolveRole: () => undefined,
      perform: (command) => ({ deliver: [{ to: (command.client as string) ?? 'client-1', command }] }),
    };
    this.simulation = createSimulation({
      world,
      parameters: { ...CLIENT_DEFAULTS, ...parameters } as never,
      seed: 1,
      script: script.map(({ atMs, ...command }) => ({ atMicros: msToMicros(atMs), command })),
      onEntry: (entry) => this.entries.push(entry),
    });
  }

  private replyOf(
    answer: StubResponse,
    request: ClientRequest,
    from: string,
    atMicros: number,
  ): Partial<ClientReply> | undefined {
    if (answer === 'ignore') return undefined;
    const { number, session, firstOpenNumber, operation } = request;
    if (typeof answer !== 'string') return { number, ...answer };
    this.index += 1;
    const command = { client: from, number, session, firstOpenNumber, operation, atMicros };
    const bounds = { visibilityTimeoutMicros: msToMicros(2_000), maxReceiveCount: 3 };
    const { machine, result } = applyCommand(this.machine, { ...command, ...bounds }, this.index);
    this.machine = machine;
    if (answer === 'applySilently') return undefined;
    return result === undefined ? { number, status: 'sessionExpired' } : { number, status: 'ok', result };
  }

  runUntil(ms: number): this {
    this.simulation.runUntil(msToMicros(ms));
    return this;
  }

  /** The facts of one kind, each with its time in milliseconds. */
  facts(kind: string): (Record<string, unknown> & { atMs: number; address: string })[] {
    return this.entries
      .filter((entry) => entry.kind === kind)
      .map((entry) => ({ ...entry.data, atMs: entry.atMicros / 1000, address: entry.address }));
  }

  /** The sent requests, except registrations, formatted as `server-1 1.1` (request number and attempt). */
  requests(): string[] {
    return this.sent()
      .filter(({ message }) => message.operation.op !== 'register')
      .map(({ to, message }) => `${to} ${message.key}`);
  }

  /** All sent requests, including registrations. */
  sent(): { readonly to: string; readonly message: ClientRequest & { key: string }; readonly atMs: number }[] {
    return this.facts('messageSent').filter((fact) => (fact.message as { kind: string }).kind === 'request') as never;
  }

  client(number = 1): Client {
    return this.simulation.view.process(`client-${number}`)!.data as Client;
  }

  worker(number = 1): RaftWorker {
    return this.simulation.view.process(`worker-${number}`)!.data as RaftWorker;
  }

  stateOf(address: string): string {
    return this.simulation.view.process(address)!.state;
  }
}

function createMembers(kind: string, count: number, getProcess: (address: string) => Process) {
  return Array.from({ length: count }, (_, i) => {
    const address = `${kind}-${i + 1}`;
    return { address, kind, process: getProcess(address) };
  });
}
