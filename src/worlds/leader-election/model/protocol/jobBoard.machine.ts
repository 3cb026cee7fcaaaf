import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './jobBoard.actions.ts';
import type { JobBoardSpec } from './specs.ts';
import type { JobBoard } from './types.ts';

const { types, on } = typedMachine<JobBoardSpec>();

const jobBoardSetup = setup({
  types,
  actions: {
    boot: on('boot').action(actions.boot),
    addJob: on('submit').action(actions.addJob),
    removeJob: on('assigned').action(actions.removeJob),
    sendList: on('list').action(actions.sendList),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof jobBoardSetup> = {
  id: 'job-board',
  context: { ...actions.NEW_JOB_BOARD, outbox: [] },
  initial: 'off',
  states: {
    off: {
      description: 'It has not started yet.',
      on: { boot: { target: 'open', actions: 'boot', description: 'starts up' } },
    },
    open: {
      description: 'Accepts jobs, and tells the coordinators which ones wait to be assigned.',
      on: { submit: { actions: 'addJob' }, assigned: { actions: 'removeJob' }, list: { actions: 'sendList' } },
    },
  },
};

/** The jobs that wait to be assigned. It persists all its data. */
export const jobBoard = machineProcess<JobBoard>({
  machine: jobBoardSetup.createMachine(config),
  keyFacts: ({ waiting, submitted, assigned }) => ({
    Waiting: waiting.length,
    Submitted: submitted,
    Assigned: assigned,
  }),
});
