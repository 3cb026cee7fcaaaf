import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import * as actions from './broker.actions.ts';
import { type BrokerData, type BrokerSpec, emptyQueue, isFull } from './broker.ts';

const { types, guard, action, on } = typedMachine<BrokerSpec>();

const isBounded = ({ queueCapacity }: Params) => queueCapacity > 0;

const brokerSetup = setup({
  types,
  guards: {
    isFull: guard((broker, { env }) => isFull(broker, env.parameters)),
    isReplayChange: on('parameterChanged').guard((_, { name }) => name === 'asRecorded'),
    hasRoom: guard((broker, { env }) => !isFull(broker, env.parameters)),
  },
  actions: {
    boot: on('boot').action(actions.boot),
    acceptSubmission: on('submit').action(actions.acceptSubmission),
    refuseSubmission: on('submit').action(actions.refuseSubmission),
    acceptRedrive: on('redrive').action(actions.acceptRedrive),
    startPoll: on('receive').action(actions.startPoll),
    cancelPoll: on('stopAsking').action(actions.cancelPoll),
    expirePoll: on('timer.poll').action(actions.expirePoll),
    deleteMessage: on('delete').action(actions.deleteMessage),
    releaseMessage: on('release').action(actions.releaseMessage),
    changeVisibility: on('changeVisibility').action(actions.changeVisibility),
    deadLetterMessage: on('deadLetter').action(actions.deadLetterMessage),
    makeVisible: on('timer.hidden').action(actions.makeVisible),
    expireMessage: on('timer.expire').action(actions.expireMessage),
    resendDeadLetter: on('timer.letter').action(actions.resendDeadLetter),
    confirmDeadLetter: on('letterKept').action(actions.confirmDeadLetter),
    replayDelivery: on('timer.due').action(actions.replayDelivery),
    dispatch: action(actions.dispatch),
    endReplay: action(actions.endReplay),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof brokerSetup> = {
  id: 'broker',
  context: { ...emptyQueue(), waiters: [], outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'serving', actions: 'boot', description: 'starts up' } } },
    serving: {
      description: 'Keeps jobs until a worker has done them, and hides those that it has delivered.',
      initial: 'accepting',
      on: {
        // Checked at each submission, not by the state: the capacity may have changed since the last event.
        submit: [{ guard: 'isFull', actions: 'refuseSubmission' }, { actions: 'acceptSubmission' }],
        redrive: { actions: 'acceptRedrive' },
        receive: { actions: 'startPoll' },
        stopAsking: { actions: 'cancelPoll' },
        delete: { actions: 'deleteMessage' },
        release: { actions: 'releaseMessage' },
        changeVisibility: { actions: 'changeVisibility' },
        deadLetter: { actions: 'deadLetterMessage' },
        letterKept: { actions: 'confirmDeadLetter' },
        'timer.hidden': { actions: 'makeVisible' },
        'timer.due': { actions: 'replayDelivery' },
        'timer.token': { actions: 'dispatch' },
        parameterChanged: [{ guard: 'isReplayChange', actions: 'endReplay' }, { actions: 'dispatch' }],
        'timer.expire': { actions: 'expireMessage' },
        'timer.poll': { actions: 'expirePoll' },
        'timer.letter': { actions: 'resendDeadLetter' },
      },
      states: {
        accepting: {
          description: 'Accepts new jobs.',
          always: { guard: 'isFull', target: 'full', description: 'fills up' },
        },
        full: {
          description: 'Has reached its capacity and refuses new jobs.',
          meta: { showIf: isBounded },
          always: { guard: 'hasRoom', target: 'accepting', description: 'has room again' },
        },
      },
    },
  },
};

/** A queue with visibility timeouts, receive counts, delays and a capacity. */
export const brokerMachine = brokerSetup.createMachine(config);

/** The broker as a process. */
export const broker = machineProcess<BrokerData>({
  machine: brokerMachine,
  inspect: (data, state) => ({
    state,
    ready: data.readyQueue.size,
    delayed: data.delayed,
    inFlight: data.inFlight,
    waitingWorkers: data.waiters.map((waiter) => waiter.from),
    counts: data.counts,
  }),
  keyFacts: ({ readyQueue, inFlight, delayed, waiters, counts }) => ({
    Waiting: readyQueue.size,
    'In flight': inFlight,
    Delayed: delayed,
    'Workers asking': waiters.length,
    Deleted: counts.deleted,
  }),
});
