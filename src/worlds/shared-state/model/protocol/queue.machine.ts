import { setup } from 'xstate';
import * as sorted from '#engine/simulation/kernel/sortedMap.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { MAX_LISTED_JOBS } from '#engine/simulation/metrics/jobLocations.ts';
import { EMPTY_QUEUE, handleRequest, type QueueSpec } from './queue.ts';

const { types, on } = typedMachine<QueueSpec>();

const queueSetup = setup({
  types,
  actions: {
    boot: on('boot').action((_, { disk = EMPTY_QUEUE }) => ({ data: { queue: disk } })),
    handleRequest: on('sendJob', 'takeJob', 'deleteJob').action(handleRequest),
  },
});

const config: ConfigOf<typeof queueSetup> = {
  id: 'shared-state-queue',
  context: { queue: EMPTY_QUEUE, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'open', actions: 'boot', description: 'starts up' } } },
    open: {
      description: 'Keeps each job until it is deleted.',
      on: {
        sendJob: { actions: 'handleRequest' },
        takeJob: { actions: 'handleRequest' },
        deleteJob: { actions: 'handleRequest' },
      },
    },
  },
};

/** An at-least-once queue. It takes no part in the database's transactions. */
export const queueMachine = queueSetup.createMachine(config);

export const queue = machineProcess<QueueSpec['data']>({
  machine: queueMachine,
  inspect: ({ queue: { jobs } }) => ({ length: sorted.size(jobs), jobs: sorted.slice(jobs, 0, MAX_LISTED_JOBS) }),
  keyFacts: ({ queue: { jobs, lastMessageId } }) => ({ Queued: sorted.size(jobs), 'Sent in all': lastMessageId }),
});
