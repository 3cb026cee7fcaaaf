import { setup } from 'xstate';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import {
  type BaseEvent,
  type ConfigOf,
  type EffectOf,
  type EventOf,
  type ResultOf,
  typedMachine,
} from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import { type BalancerFact, toAttemptFields } from './facts.ts';
import { type PingMessage, type PongMessage, type RequestMessage, type ResponseMessage, USERS } from './messages.ts';

export type BalancerData = {
  /** How many requests it has passed on. */
  readonly turn: number;
  /** By server, the pings that it was sent since its latest answer. */
  readonly unanswered: { readonly [server: Address]: number };
};

export type BalancerSpec = {
  data: BalancerData;
  params: Params;
  receives: RequestMessage | ResponseMessage | PongMessage;
  sends: RequestMessage | ResponseMessage | PingMessage;
  facts: BalancerFact;
  commands: never;
  timers: 'ping';
  disk: never;
};

type Effect = EffectOf<BalancerSpec>;
type Result = ResultOf<BalancerSpec>;

export const PING_INTERVAL_MS = 1_500;
/** A server is out of rotation once this many pings have had a whole interval, and no answer. */
export const MAX_MISSED_PINGS = 2;

const PING_TIMER: Effect = { kind: 'startTimer', name: 'ping', afterMicros: msToMicros(PING_INTERVAL_MS) };

export const listServers = ({ servers }: Params): Address[] =>
  Array.from({ length: servers }, (_, index) => createAddress('server', index + 1));

export const isInRotation = ({ unanswered }: BalancerData, server: Address): boolean =>
  (unanswered[server] ?? 0) <= MAX_MISSED_PINGS;

/** Round robin. */
function forwardRequest(balancer: BalancerData, { message, env }: EventOf<BalancerSpec, 'request'>): Result {
  const { request } = message;
  const pool = listServers(env.parameters).filter((server) => isInRotation(balancer, server));
  const to = pool[balancer.turn % pool.length];
  if (to !== undefined) return { data: { turn: balancer.turn + 1 }, effects: [{ kind: 'send', to, message }] };
  return {
    effects: [
      { kind: 'note', fact: { kind: 'noServerAvailable', ...toAttemptFields(request) } },
      { kind: 'send', to: USERS, message: { kind: 'response', request, status: 'error' } },
    ],
  };
}

function pingServers(balancer: BalancerData, { env }: BaseEvent<BalancerSpec>): Result {
  const servers = listServers(env.parameters);
  const unanswered = Object.fromEntries(servers.map((server) => [server, (balancer.unanswered[server] ?? 0) + 1]));
  const takenOut = servers.filter((server) => unanswered[server] === MAX_MISSED_PINGS + 1);
  return {
    data: { unanswered },
    effects: [
      ...takenOut.map((server): Effect => ({ kind: 'note', fact: { kind: 'serverTakenOut', server } })),
      ...servers.map((to): Effect => ({ kind: 'send', to, message: { kind: 'ping' } })),
      PING_TIMER,
    ],
  };
}

const handlePong = (balancer: BalancerData, { from: server }: EventOf<BalancerSpec, 'pong'>): Result => ({
  data: { unanswered: { ...balancer.unanswered, [server]: 0 } },
  effects: isInRotation(balancer, server) ? [] : [{ kind: 'note', fact: { kind: 'serverTakenBack', server } }],
});

const { types, action, on } = typedMachine<BalancerSpec>();

const balancerSetup = setup({
  types,
  actions: {
    boot: action((): Result => ({ effects: [PING_TIMER] })),
    forwardRequest: on('request').action(forwardRequest),
    forwardResponse: on('response').action(
      (_, { message }): Result => ({ effects: [{ kind: 'send', to: USERS, message }] }),
    ),
    pingServers: action(pingServers),
    handlePong: on('pong').action(handlePong),
  },
});

const config: ConfigOf<typeof balancerSetup> = {
  id: 'balancer',
  context: { turn: 0, unanswered: {}, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'balancing', actions: 'boot', description: 'starts up' } } },
    balancing: {
      description: 'Passes requests to the app servers in turn, and skips one that doesn’t answer its pings.',
      on: {
        request: { actions: 'forwardRequest' },
        response: { actions: 'forwardResponse' },
        pong: { actions: 'handlePong' },
        'timer.ping': { actions: 'pingServers' },
      },
    },
  },
};

export const balancer = machineProcess<BalancerData>({
  machine: balancerSetup.createMachine(config),
  keyFacts: (data, parameters) => ({
    'Requests passed on': data.turn,
    'Servers in rotation': listServers(parameters as Params).filter((server) => isInRotation(data, server)).length,
  }),
});
