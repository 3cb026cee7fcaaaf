import {
  createSimulation,
  type Env,
  type KernelWorld,
  msToMicros,
  type Parameters,
  type Process,
} from '#engine/simulation/kernel/index.ts';
import { backoffDelayMs, type Jitter } from '#worlds/work-queue/model/protocol/retries/exponential.ts';

/**
 * Clients that each update the same row once, with optimistic concurrency control: read the version, write
 * conditionally, and retry after a backoff on conflict. Follows Marc Brooker's model (AWS Architecture Blog,
 * "Exponential Backoff And Jitter"): base 5 ms, cap 2,000 ms, network |N(10, 2)| ms each way.
 */
export type OccStrategy = 'noBackoff' | 'exponential' | 'decorrelated' | 'equal' | 'full';

const JITTER: { readonly [strategy in Exclude<OccStrategy, 'noBackoff'>]: Jitter } = {
  exponential: 'none',
  decorrelated: 'decorrelated',
  equal: 'equal',
  full: 'full',
};

type Client = { readonly attempt: number; readonly delayMs: number; readonly isDone: boolean };

const row: Process<{ readonly version: number; readonly writes: number }> = {
  boot: () => ({ state: { version: 0, writes: 0 }, effects: [] }),
  handle: (state, event) => {
    if (event.type !== 'message') return { state, effects: [] };
    const { from, message } = event;
    if (message.kind === 'read') {
      return { state, effects: [{ kind: 'send', to: from, message: { kind: 'version', version: state.version } }] };
    }
    const isCurrent = message.version === state.version;
    return {
      state: { version: state.version + (isCurrent ? 1 : 0), writes: state.writes + 1 },
      effects: [{ kind: 'send', to: from, message: { kind: isCurrent ? 'written' : 'conflict' } }],
    };
  },
  stateName: () => 'open',
  getData: (state) => state,
  inspect: (state) => state,
};

const read = { kind: 'send', to: 'row', message: { kind: 'read' } } as const;

function backoffMs(client: Client, env: Env): number {
  const strategy = env.parameters.strategy as OccStrategy;
  if (strategy === 'noBackoff') return 0;
  const backoff = { baseMs: 5, factor: 2, capMs: 2_000, maxDoublings: 0, jitter: JITTER[strategy] };
  return backoffDelayMs(backoff, client.attempt, client.delayMs, () => env.random('jitter'));
}

const client: Process<Client> = {
  boot: () => ({ state: { attempt: 0, delayMs: 0, isDone: false }, effects: [read] }),
  handle: (state, event, env) => {
    if (event.type === 'timer') return { state, effects: [read] };
    if (event.type !== 'message') return { state, effects: [] };
    switch (event.message.kind) {
      case 'version':
        return {
          state,
          effects: [{ kind: 'send', to: 'row', message: { kind: 'write', version: event.message.version } }],
        };
      case 'conflict': {
        const failed = { ...state, attempt: state.attempt + 1 };
        const delayMs = backoffMs(failed, env);
        return {
          state: { ...failed, delayMs },
          effects: [{ kind: 'startTimer', name: 'backoff', afterMicros: msToMicros(delayMs) }],
        };
      }
      default:
        return { state: { ...state, isDone: true }, effects: [] };
    }
  },
  stateName: (state) => (state.isDone ? 'done' : 'trying'),
  getData: (state) => state,
  inspect: (state) => state,
};

const world: KernelWorld = {
  id: 'optimistic-concurrency',
  processes: ({ clients }) => [
    { address: 'row', kind: 'row', process: row as Process },
    ...Array.from({ length: clients as number }, (_, k) => ({
      address: `client-${k + 1}`,
      kind: 'client',
      process: client as Process,
    })),
  ],
  link: () => ({
    latency: { kind: 'normal', meanMicros: msToMicros(10), deviationMicros: msToMicros(2) },
    lossProbability: 0,
    duplicationProbability: 0,
  }),
  diskSyncMicros: () => 0,
  parameterSubscribers: () => [],
  resolveRole: () => undefined,
  perform: () => ({ missed: 'there are no commands here' }),
};

/**
 * Runs until every client has written once. Returns the number of attempted writes (the post's "calls") and the
 * duration.
 */
export function runOcc(strategy: OccStrategy, clients: number, seed: number): { calls: number; tookMs: number } {
  const parameters: Parameters = { strategy, clients };
  const simulation = createSimulation({ world, parameters, seed, script: [] });
  while (simulation.step()) {
    // Run until no events are left.
  }
  const data = simulation.view.process('row')!.data as { version: number; writes: number };
  if (data.version !== clients) throw new Error(`${data.version} of ${clients} clients wrote`);
  return { calls: data.writes, tookMs: simulation.lastEventMicros / 1_000 };
}
