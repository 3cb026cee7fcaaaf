import { setup } from 'xstate';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, type ResultOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { BALANCER, DATABASE, PAYMENTS } from './messages.ts';
import * as actions from './server.actions.ts';
import {
  countCalls,
  hasFreeThread,
  isQueueFull,
  NEW_SERVER,
  RESTART_MS,
  type ServerData,
  type ServerSpec,
} from './server.ts';

type Result = ResultOf<ServerSpec>;

const { types, action, guard, on } = typedMachine<ServerSpec>();

const serverSetup = setup({
  types,
  guards: {
    hasFreeThread: guard((server, { env }) => hasFreeThread(server, env.parameters)),
    hasNoFreeThread: guard((server, { env }) => !hasFreeThread(server, env.parameters)),
    isQueueFull: guard((server, { env }) => isQueueFull(server, env.parameters)),
    hasRoomInQueue: guard((server, { env }) => !isQueueFull(server, env.parameters)),
    isDrained: guard(({ callCount }) => callCount === 0),
    isWanted: guard((_, { env }) => parseAddress(env.address).number! <= env.parameters.servers),
  },
  actions: {
    acceptRequest: on('request').action(actions.acceptRequest),
    handleAnswer: on('answer').action(actions.handleAnswer),
    handleTimeout: on('timer.call').action(actions.handleTimeout),
    halfOpenBreaker: action(actions.halfOpenBreaker),
    applySettings: action(actions.applySettings),
    answerPing: action((): Result => ({ effects: [{ kind: 'send', to: BALANCER, message: { kind: 'pong' } }] })),
    restart: action(
      (): Result => ({ effects: [{ kind: 'crash', restartAfterMicros: msToMicros(RESTART_MS), isClean: true }] }),
    ),
    leave: action((): Result => ({ effects: [{ kind: 'leave' }] })),
  },
});

type Config = ConfigOf<typeof serverSetup>;

/** A ping needs no thread, so a server whose threads are all stuck stays in rotation. */
const serving = {
  request: { actions: 'acceptRequest' },
  answer: { actions: 'handleAnswer' },
  ping: { actions: 'answerPing' },
  'timer.call': { actions: 'handleTimeout' },
  'timer.breaker': { actions: 'halfOpenBreaker' },
  'command.restartServers': { actions: 'restart' },
  parameterChanged: { actions: 'applySettings' },
} satisfies Config['on'];

const running = {
  ...serving,
  leaveRequested: { target: 'draining', description: 'is no longer needed', meta: { isRare: true } },
} satisfies Config['on'];

const config: Config = {
  id: 'server',
  context: { ...NEW_SERVER, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'ready', description: 'starts up' } } },
    ready: {
      description: 'Has a free thread, so a new request starts immediately.',
      on: running,
      always: { guard: 'hasNoFreeThread', target: 'saturated', description: 'uses its last thread' },
    },
    saturated: {
      description: 'Every thread waits for another part, so a new request waits in the queue.',
      on: running,
      always: [
        { guard: 'hasFreeThread', target: 'ready', description: 'has a free thread again' },
        { guard: 'isQueueFull', target: 'full', description: 'fills its queue' },
      ],
    },
    full: {
      description: 'Its queue is full too, so it turns a new request away.',
      on: running,
      always: { guard: 'hasRoomInQueue', target: 'saturated', description: 'has room in its queue' },
    },
    draining: {
      description: 'Gets no new requests, and finishes those that it has.',
      meta: { showIf: () => false },
      on: {
        ...serving,
        parameterChanged: [
          { guard: 'isWanted', target: 'ready', actions: 'applySettings', description: 'is needed again' },
          { actions: 'applySettings' },
        ],
      },
      always: { guard: 'isDrained', target: 'gone', description: 'has no requests left' },
    },
    gone: { description: 'Has stopped.', meta: { showIf: () => false }, entry: 'leave' },
  },
};

/** An app server. A request holds one of its threads for as long as it waits for another part. */
export const server = machineProcess<ServerData>({
  machine: serverSetup.createMachine(config),
  inspect: ({ queue, calls, breaker }) => ({
    queued: queue.size,
    calls: calls.flatMap((call) => (call ? { request: call.request.id, target: call.target } : [])),
    breaker: breaker.is,
  }),
  keyFacts: (data) => ({
    'Requests in work': data.callCount,
    'Waiting for payments': countCalls(data, PAYMENTS),
    'Waiting for the database': countCalls(data, DATABASE),
    'In the queue': data.queue.size,
  }),
});
