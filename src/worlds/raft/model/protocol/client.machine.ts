import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './client.actions.ts';
import { type Client, type ClientDisk, type ClientSpec, inspectClient, NEW_CLIENT } from './client.ts';
import { getRequestCounter, isRegistering } from './requester.ts';

const { types, guard, action, on } = typedMachine<ClientSpec>();

const clientSetup = setup({
  types,
  guards: {
    isRegistering: guard(({ asker }) => isRegistering(asker)),
    isWaiting: guard(({ asker }) => asker.open.length > 0 && !isRegistering(asker)),
    isIdle: guard(({ asker }) => asker.open.length === 0),
  },
  actions: {
    boot: on('boot').action(actions.boot),
    generateOperation: action(actions.generateOperation),
    rescheduleWorkload: action(actions.rescheduleWorkload),
    submitJob: on('command.submit').action(actions.submitJob),
    read: on('command.read').action(actions.read),
    write: on('command.write').action(actions.write),
    handleReply: on('reply').action(actions.handleReply),
    handleTimeout: on('timer.answer').action(actions.handleTimeout),
    retryRequest: on('timer.again').action(actions.retryRequest),
    shutDown: action(actions.shutDown),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof clientSetup> = {
  id: 'client',
  context: { ...NEW_CLIENT, outbox: [] },
  initial: 'off',
  on: {
    reply: { actions: 'handleReply' },
    'timer.answer': { actions: 'handleTimeout' },
    'timer.again': { actions: 'retryRequest' },
    'timer.operation': { actions: 'generateOperation' },
    'command.submit': { actions: 'submitJob' },
    'command.read': { actions: 'read' },
    'command.write': { actions: 'write' },
    parameterChanged: { actions: 'rescheduleWorkload' },
  },
  states: {
    off: { on: { boot: { target: 'idle', actions: 'boot', description: 'starts up' } } },
    idle: {
      description: 'It has no request in flight.',
      on: { leaveRequested: { target: 'gone', description: 'is removed', meta: { isRare: true } } },
      always: [
        { guard: 'isRegistering', target: 'registering', description: 'needs a session' },
        { guard: 'isWaiting', target: 'waiting', description: 'sends a request' },
      ],
    },
    registering: {
      description: 'It opens a session, so that the cluster can recognise repeated requests.',
      meta: { showIf: ({ delivery }) => delivery === 'exactlyOnce' },
      on: { leaveRequested: { target: 'gone', description: 'is removed', meta: { isRare: true } } },
      always: [
        { guard: 'isWaiting', target: 'waiting', description: 'gets a session' },
        { guard: 'isIdle', target: 'idle', description: 'has nothing to send', meta: { isRare: true } },
      ],
    },
    waiting: {
      description: 'It is waiting for an answer from the cluster.',
      on: { leaveRequested: { target: 'gone', description: 'is removed', meta: { isRare: true } } },
      always: [
        { guard: 'isRegistering', target: 'registering', description: 'needs a session', meta: { isRare: true } },
        { guard: 'isIdle', target: 'idle', description: 'finishes its requests' },
      ],
    },
    gone: { description: 'It has left.', entry: 'shutDown' },
  },
};

/** A client of the cluster. It finds the leader, sends it requests, and repeats them if its delivery allows that. */
export const clientMachine = clientSetup.createMachine(config);

/** A client as a process. Its disk keeps its request numbers and its session. */
export const client = machineProcess<Client>({
  machine: clientMachine,
  inspect: inspectClient,
  getIdCounters: ({ asker, made, madeByHand }): ClientDisk => ({ ...getRequestCounter(asker), made, madeByHand }),
  keyFacts: ({ asker, returned, refused, unknown }) => ({
    'Asks first': asker.preferred,
    'Requests in flight': asker.open.length,
    Answered: returned,
    Refused: refused,
    'Outcome unknown': unknown,
  }),
});
