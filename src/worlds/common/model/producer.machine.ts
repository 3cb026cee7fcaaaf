import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './producer.actions.ts';
import { NEW_PRODUCER, type ProducerData, type ProducerSpec } from './producer.ts';

const { types, guard, action, on } = typedMachine<ProducerSpec>();

const producerSetup = setup({
  types,
  guards: {
    hasCreatedAllJobs: guard((producer, { env }) => actions.hasCreatedAllJobs(producer, env)),
  },
  actions: {
    boot: on('boot').action(actions.boot),
    scheduleArrival: action(actions.scheduleArrival),
    createJob: action(actions.createJob),
    createManualJob: on('command.submit').action(actions.createManualJob),
    confirmSubmission: on('submitted').action(actions.confirmSubmission),
    retrySubmission: on('timer.answer').action(actions.retrySubmission),
    handleRefusal: on('submissionRefused').action(actions.handleRefusal),
    shutDown: action(actions.shutDown),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof producerSetup> = {
  id: 'producer',
  context: { ...NEW_PRODUCER, outbox: [] },
  initial: 'off',
  on: {
    'command.submit': { actions: 'createManualJob' },
    submitted: { actions: 'confirmSubmission' },
    submissionRefused: { actions: 'handleRefusal' },
    'timer.answer': { actions: 'retrySubmission' },
  },
  states: {
    off: { on: { boot: { target: 'producing', actions: 'boot', description: 'starts up' } } },
    producing: {
      description: 'Submits jobs.',
      on: {
        'timer.arrival': { actions: 'createJob' },
        parameterChanged: { actions: 'scheduleArrival' },
        leaveRequested: { target: 'gone', description: 'is removed', meta: { isRare: true } },
      },
      always: { guard: 'hasCreatedAllJobs', target: 'done', description: 'has no more jobs' },
    },
    done: {
      description: 'Has submitted all its jobs.',
      on: {
        parameterChanged: { target: 'producing', actions: 'scheduleArrival', description: 'gets new settings' },
        leaveRequested: { target: 'gone', description: 'is removed', meta: { isRare: true } },
      },
    },
    gone: { description: 'Has left.', entry: 'shutDown' },
  },
};

/** Submits jobs at a set rate and keeps each until the broker has acknowledged it. */
export const producerMachine = producerSetup.createMachine(config);

/** A producer as a process. Its disk keeps the number of jobs that it has created. */
export const producer = machineProcess<ProducerData>({
  machine: producerMachine,
  getIdCounters: actions.toDisk,
  keyFacts: ({ made, madeByHand, submitted, pending, givenUp }) => ({
    Created: made + madeByHand,
    Confirmed: submitted,
    Unconfirmed: pending.length,
    'Given up': givenUp,
  }),
});
