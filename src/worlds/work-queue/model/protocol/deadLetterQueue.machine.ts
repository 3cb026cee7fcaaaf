import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './deadLetterQueue.actions.ts';
import { type DeadLetterQueue, type DeadLetterQueueSpec, EMPTY_DEAD_LETTER_QUEUE } from './deadLetterQueue.ts';

const { types, action, on } = typedMachine<DeadLetterQueueSpec>();

const deadLetterQueueSetup = setup({
  types,
  actions: {
    boot: on('boot').action(actions.boot),
    storeDeadLetter: on('deadLetter').action(actions.storeDeadLetter),
    expireDeadLetter: on('timer.expire').action(actions.expireDeadLetter),
    startRedrive: on('command.redrive').action(actions.startRedrive),
    redriveNext: action(actions.redriveNext),
    resendRedrive: on('timer.back').action(actions.resendRedrive),
    confirmRedrive: on('redriven').action(actions.confirmRedrive),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof deadLetterQueueSetup> = {
  id: 'dead-letter-queue',
  context: { ...EMPTY_DEAD_LETTER_QUEUE, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'keeping', actions: 'boot', description: 'starts up' } } },
    keeping: {
      description: 'Keeps jobs that the queue has given up on, with the reasons.',
      on: {
        deadLetter: { actions: 'storeDeadLetter' },
        redriven: { actions: 'confirmRedrive' },
        'command.redrive': { actions: 'startRedrive' },
        'timer.next': { actions: 'redriveNext' },
        'timer.back': { actions: 'resendRedrive' },
        'timer.expire': { actions: 'expireDeadLetter' },
      },
    },
  },
};

/** Keeps dead letters with their reasons until a user redrives them. */
export const deadLetterQueueMachine = deadLetterQueueSetup.createMachine(config);

/** The dead-letter queue as a process. */
export const deadLetterQueue = machineProcess<DeadLetterQueue>({
  machine: deadLetterQueueMachine,
  keyFacts: ({ letters: deadLetters, received, redriven }) => ({
    'Dead letters': deadLetters.length,
    'Arrived in all': received,
    Redriven: redriven,
  }),
});
