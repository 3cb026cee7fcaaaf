import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type {
  Address,
  DurationDistribution,
  Effect,
  Env,
  KernelWorld,
  Parameters,
  Process,
  ProcessEvent,
  StepResult,
  WorldView,
} from '#engine/simulation/kernel/types.ts';

/**
 * A small world for property tests that uses every kernel feature: nodes spread rumours at random, do work, write to
 * disk, time out, and leave on request.
 */
type Disk = { readonly known: number };
type Node = {
  readonly known: number;
  readonly round: number;
  readonly working: boolean;
  readonly leaving: boolean;
};

/** For testing that random streams are independent: one process makes an extra draw for this purpose at every event. */
export type ExtraDraw = { readonly of: Address; readonly purpose: string };
/** Called for every random draw. `address` is `fate` for draws that belong to no process. */
export type DrawListener = (address: Address, purpose: string, value: number) => void;

function node(extra: ExtraDraw | undefined, onDraw: DrawListener | undefined): Process<Node, Disk> {
  const createRandom = (env: Env) => (purpose: string) => {
    const value = env.random(purpose);
    onDraw?.(env.address, purpose, value);
    return value;
  };
  const ms = (env: Env, name: string) => msToMicros(env.parameters[name] as number);

  function startChatterTimer(env: Env): Effect<Disk> {
    const afterMicros = Math.round(ms(env, 'chatterMs') * (0.5 + createRandom(env)('jitter')));
    return { kind: 'startTimer', name: 'chatter', afterMicros };
  }
  function randomPeer(env: Env): Address {
    return createAddress('node', 1 + Math.floor(createRandom(env)('victim') * (env.parameters.nodes as number)));
  }
  function startWorkTimer(env: Env): Effect<Disk> {
    return { kind: 'startTimer', name: 'labour', afterMicros: ms(env, 'chatterMs') >> 1, work: true };
  }

  function handle(state: Node, event: ProcessEvent, env: Env): StepResult<Node, Disk> {
    if (extra?.of === env.address) createRandom(env)(extra.purpose);
    switch (event.type) {
      case 'timer':
        if (event.name === 'chatter') {
          const round = state.round + 1;
          const key = env.parameters.keyed === true ? `${env.address}.${round}` : undefined;
          const effects: Effect<Disk>[] = [
            { kind: 'send', to: randomPeer(env), message: { kind: 'rumour', key, known: state.known } },
            { kind: 'startTimer', name: 'patience', afterMicros: ms(env, 'chatterMs') },
            startChatterTimer(env),
          ];
          const startsWork = !state.working && createRandom(env)('labour') < 0.4;
          if (startsWork) effects.push(startWorkTimer(env));
          return { state: { ...state, round, working: state.working || startsWork }, effects };
        }
        if (event.name === 'labour') {
          const known = state.known + 1;
          const then: Effect<Disk>[] = [
            { kind: 'note', fact: { kind: 'remembered', known } },
            { kind: 'send', to: randomPeer(env), message: { kind: 'rumour', known } },
          ];
          const effects: Effect<Disk>[] = [{ kind: 'persist', disk: { known }, then }];
          if (state.leaving) effects.push({ kind: 'leave' });
          return { state: { ...state, known, working: false }, effects };
        }
        return { state, effects: [{ kind: 'note', fact: { kind: 'lostPatience' } }] };
      case 'message': {
        if (event.message.kind === 'thanks') return { state, effects: [{ kind: 'cancelTimer', name: 'patience' }] };
        const known = Math.max(state.known, event.message.known as number);
        const effects: Effect<Disk>[] = known > state.known ? [{ kind: 'persist', disk: { known }, then: [] }] : [];
        const subject = `thanks:${env.address}:${known}`;
        const fate = env.fate(subject);
        onDraw?.('fate', subject, fate);
        if (fate < 0.7) effects.push({ kind: 'send', to: event.from, message: { kind: 'thanks' } });
        return { state: { ...state, known }, effects };
      }
      case 'diskSynced':
        return { state, effects: [{ kind: 'note', fact: { kind: 'slept', nowMicros: env.nowMicros } }] };
      case 'parameterChanged':
        return { state, effects: [startChatterTimer(env)] };
      case 'commanded':
        return { state: { ...state, working: true }, effects: [startWorkTimer(env)] };
      case 'leaveRequested':
        return { state: { ...state, leaving: true }, effects: state.working ? [] : [{ kind: 'leave' }] };
    }
  }

  return {
    boot: (disk, env) => ({
      state: { known: disk?.known ?? 0, round: 0, working: false, leaving: false },
      effects: [{ kind: 'note', fact: { kind: 'booted', known: disk?.known ?? 0 } }, startChatterTimer(env)],
    }),
    handle,
    stateName: (state) => (state.working ? 'working' : 'idle'),
    getData: (state) => state,
    inspect: (state) => ({ known: state.known }),
    receivesDiskSynced: true,
  };
}

/** Default parameters of the gossip world. `latency` names the distribution. */
export const GOSSIP_PARAMETERS: Parameters = {
  nodes: 4,
  chatterMs: 20,
  keyed: false,
  lossProbability: 0.1,
  duplicationProbability: 0.1,
  latency: 'exponential',
  latencyMeanMs: 8,
  diskSyncMs: 3,
};

function getLatency(parameters: Parameters): DurationDistribution {
  const meanMicros = msToMicros(parameters.latencyMeanMs as number);
  switch (parameters.latency) {
    case 'uniform':
      return { kind: 'uniform', minMicros: 0, maxMicros: 2 * meanMicros };
    case 'exponential':
      return { kind: 'exponential', meanMicros };
    case 'pareto':
      return { kind: 'pareto', meanMicros, shape: 1.5 };
    case 'logNormal':
      return { kind: 'logNormal', medianMicros: meanMicros, sigma: 1 };
    default:
      return { kind: 'constant', micros: meanMicros };
  }
}

/** The first process, in natural order, that is up. */
function findOldest(view: WorldView): Address | undefined {
  return view.addresses().find((address) => view.process(address)?.status === 'up');
}

/** Creates the gossip world. It adds the command `nudge` and the roles `any-node` and `oldest`. */
export function gossipWorld(extra?: ExtraDraw, onDraw?: DrawListener): KernelWorld {
  const process = node(extra, onDraw) as Process;
  return {
    id: 'gossip',
    processes: (parameters) =>
      Array.from({ length: parameters.nodes as number }, (_, i) => ({
        address: createAddress('node', i + 1),
        kind: 'node',
        process,
      })),
    link: (_from, _to, parameters) => ({
      latency: getLatency(parameters),
      lossProbability: parameters.lossProbability as number,
      duplicationProbability: parameters.duplicationProbability as number,
    }),
    diskSyncMicros: (_address, parameters) => msToMicros(parameters.diskSyncMs as number),
    startDisks: (known) => new Map(Object.entries(known as object).map(([address, n]) => [address, { known: n }])),
    parameterSubscribers: (name) => (name === 'chatterMs' ? ['node'] : []),
    resolveRole(role, view, random) {
      if (role === 'any-node') return view.addresses()[Math.floor(random() * view.addresses().length)];
      if (role === 'oldest') return findOldest(view);
      return undefined;
    },
    perform: (command) =>
      command.do === 'nudge'
        ? { deliver: [{ to: command.target as string, command }] }
        : { missed: `no such verb: ${command.do}` },
  };
}
