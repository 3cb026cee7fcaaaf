import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import type { StorageSpec } from './specs.ts';
import * as actions from './storage.actions.ts';
import type { Storage } from './types.ts';

const { types, action, on } = typedMachine<StorageSpec>();

const storageSetup = setup({
  types,
  actions: {
    boot: on('boot').action(actions.boot),
    handleWrite: on('write').action(actions.handleWrite),
    markFinished: on('finished').action(actions.markFinished),
    markNoted: on('noted').action(actions.markNoted),
    recordGrant: on('grantAnnounced').action(actions.recordGrant),
    resendAssignments: action(actions.resendAssignments),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof storageSetup> = {
  id: 'storage',
  context: { ...actions.NEW_STORAGE, outbox: [] },
  initial: 'off',
  states: {
    off: {
      description: 'It has not started yet.',
      on: { boot: { target: 'open', actions: 'boot', description: 'starts up' } },
    },
    open: {
      description: 'Accepts or refuses assignments, and sends the accepted ones to the workers.',
      on: {
        write: { actions: 'handleWrite' },
        finished: { actions: 'markFinished' },
        noted: { actions: 'markNoted' },
        grantAnnounced: { actions: 'recordGrant' },
        'timer.again': { actions: 'resendAssignments' },
      },
    },
  },
};

/** Storage, with its ledger of writes. It persists all its data. */
export const storage = machineProcess<Storage>({
  machine: storageSetup.createMachine(config),
  keyFacts: ({ highestToken, accepted, refused, open }) => ({
    'Highest fencing token': highestToken === 0 ? undefined : highestToken,
    'Writes accepted': accepted,
    'Writes refused': refused,
    'Unfinished assignments': open.length,
  }),
});
