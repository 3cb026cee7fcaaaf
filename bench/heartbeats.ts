import { createSimulation, type KernelWorld, type Process, secondsToMicros } from '#engine/simulation/kernel/index.ts';
import type { Effect, Env, Fold } from '#engine/simulation/kernel/types.ts';

/*
 * Five servers that mimic an idle Raft cluster: leader heartbeats every 50 ms, a reply to each, and an election timer
 * that each heartbeat resets. The handlers do almost nothing, so this measures the kernel.
 */

const SERVERS = ['server-1', 'server-2', 'server-3', 'server-4', 'server-5'];
const LEADER = SERVERS[0]!;
const SECONDS = 1_000;

type State = { readonly beats: number; readonly answers: number };

const HEARTBEAT_TIMER = { kind: 'startTimer', name: 'heartbeat', afterMicros: 50_000 } as const;

function electionTimer(env: Env): Effect {
  const afterMicros = 150_000 + Math.floor(env.random('electionTimeout') * 150_000);
  return { kind: 'startTimer', name: 'election', afterMicros };
}

const server: Process<State, never> = {
  boot: (_, env) => ({
    state: { beats: 0, answers: 0 },
    effects: [env.address === LEADER ? HEARTBEAT_TIMER : (electionTimer(env) as Effect<never>)],
  }),
  handle(state, event, env) {
    if (event.type === 'timer') {
      const message = { kind: 'appendEntries', term: 1, entries: [] };
      const effects: Effect<never>[] = [HEARTBEAT_TIMER];
      for (const to of SERVERS) if (to !== env.address) effects.push({ kind: 'send', to, message });
      return { state: { beats: state.beats + 1, answers: state.answers }, effects };
    }
    if (event.type !== 'message') return { state, effects: [] };
    if (event.message.kind === 'appendEntriesResult')
      return { state: { beats: state.beats, answers: state.answers + 1 }, effects: [] };
    const message = { kind: 'appendEntriesResult', term: 1, success: true };
    const effects = [electionTimer(env) as Effect<never>, { kind: 'send', to: event.from, message } as const];
    return { state: { beats: state.beats + 1, answers: state.answers }, effects };
  },
  stateName: () => 'up',
  getData: (state) => state,
  inspect: (state) => state,
};

const world: KernelWorld = {
  id: 'heartbeats',
  processes: () => SERVERS.map((address) => ({ address, kind: 'server', process: server as Process })),
  link: (_from, _to, { linkMs }) => ({
    latency: { kind: 'uniform', minMicros: 0, maxMicros: (linkMs as number) * 1_000 },
    lossProbability: 0.01,
    duplicationProbability: 0,
  }),
  diskSyncMicros: () => 0,
  parameterSubscribers: () => [],
  resolveRole: () => undefined,
  perform: () => ({ missed: 'nothing can be done here' }),
};

/** Six folds, as many as a world has invariants. Each reads the process that the entry names. */
const folds = Array.from({ length: 6 }, (_, n): Fold<number> => {
  const entryKinds =
    n % 2 === 0 ? ['messageDelivered', 'timerFired'] : ['messageSent', 'messageDropped', 'messageDelivered'];
  return {
    id: `fold-${n}`,
    entryKinds,
    start: 0,
    step: (count, entry, view) => count + (view.process(entry.address)?.status === 'up' ? 1 : 0),
  };
}) as readonly Fold[];

function run(isRecorded: boolean): number {
  const entries: unknown[] = [];
  const simulation = createSimulation({
    world,
    parameters: { linkMs: 10 },
    seed: 7,
    script: [],
    ...(isRecorded && { folds, onEntry: (entry) => entries.push(entry) }),
  });
  const start = performance.now();
  simulation.runUntil(secondsToMicros(SECONDS));
  return (simulation.eventCount * 1_000) / (performance.now() - start);
}

/** Measures the kernel's own overhead, in trivial events per second. */
export function benchHeartbeats(): void {
  const best = (isRecorded: boolean) => Math.max(...Array.from({ length: 7 }, () => run(isRecorded)));
  const printRow = (label: string, perSecond: number, goal: string) =>
    console.log(`  ${label.padEnd(33)} ${Math.round(perSecond).toLocaleString('en')} events/s${goal}`);
  console.log(`kernel · heartbeats of five servers, ${SECONDS} simulated seconds, small events`);
  printRow('nobody listening', best(false), '');
  printRow('recording, with six folds', best(true), ' (aim ≥ 100,000)');
}
