import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './assignedWorker.actions.ts';
import type { WorkerSpec } from './specs.ts';
import { getReplyTimeoutMs } from './timing.ts';
import type { AssignedWorker } from './types.ts';

const { types, guard, action, delay, on } = typedMachine<WorkerSpec>();

const workerSetup = setup({
  types,
  guards: {
    isAlreadyFinished: on('assignment').guard(({ finished }, { message }) => finished.includes(message.number)),
    isCurrentAttempt: on('stored').guard((worker, { message }) => message.about === actions.getStoreKey(worker)),
    hasQueuedTask: guard(({ line }) => line.length > 0),
    isDraining: guard(({ leaving }) => leaving),
  },
  actions: {
    boot: action(actions.boot),
    enqueueTask: on('assignment').action(actions.enqueueTask),
    repeatReport: on('assignment').action(actions.repeatReport),
    startWork: action(actions.startWork),
    finishWork: action(actions.finishWork),
    storeResult: action(actions.storeResult),
    completeTask: action(actions.completeTask),
    startDraining: action(actions.startDraining),
    shutDown: action(actions.shutDown),
  },
  delays: {
    storeTimeout: delay((_, { env }) => getReplyTimeoutMs(0, env.parameters)),
  },
});

// The id and the names of states and delays are part of the trace: don't rename them.
const config: ConfigOf<typeof workerSetup> = {
  id: 'assigned-worker',
  context: { ...actions.NEW_WORKER, outbox: [] },
  initial: 'off',
  on: {
    assignment: [{ guard: 'isAlreadyFinished', actions: 'repeatReport' }, { actions: 'enqueueTask' }],
    leaveRequested: { actions: 'startDraining' },
  },
  states: {
    off: {
      description: 'It has not started yet.',
      on: { boot: { target: 'idle', actions: 'boot', description: 'starts up' } },
    },
    idle: {
      description: 'Waits for a job.',
      always: [
        { guard: 'hasQueuedTask', target: 'processing', description: 'starts a job' },
        { guard: 'isDraining', target: 'gone', description: 'is removed', meta: { isRare: true } },
      ],
    },
    processing: {
      description: 'Works on the job.',
      meta: { label: 'working' },
      entry: 'startWork',
      on: { 'timer.work': { target: 'storing', actions: 'finishWork', description: 'finishes the work' } },
    },
    storing: {
      description: 'Saves the result, and waits for the confirmation.',
      meta: { label: 'saving' },
      entry: 'storeResult',
      on: {
        stored: {
          guard: 'isCurrentAttempt',
          target: 'idle',
          actions: 'completeTask',
          description: 'has saved the result',
        },
      },
      after: {
        storeTimeout: {
          target: 'storing',
          reenter: true,
          description: 'times out, tries again',
          meta: { isRare: true },
        },
      },
    },
    gone: { description: 'Has finished its last job, and leaves.', entry: 'shutDown' },
  },
};

/** A worker that does the jobs that it is assigned. */
export const assignedWorker = machineProcess<AssignedWorker>({
  machine: workerSetup.createMachine(config),
  keyFacts: ({ task, line }) => ({ Job: task?.jobId, 'Jobs waiting': line.length }),
});
