import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './clients.actions.ts';
import { type ClientsData, type ClientsSpec, NEW_CLIENTS } from './clients.ts';

const { types, action, on } = typedMachine<ClientsSpec>();

const clientsSetup = setup({
  types,
  actions: {
    boot: on('boot').action(actions.boot),
    scheduleArrival: action(actions.scheduleArrival),
    uploadJob: action(actions.uploadJob),
    uploadManualJob: on('command.submit').action(actions.uploadManualJob),
    handleAnswer: on('answered').action(actions.handleAnswer),
    handleRefusal: on('refused').action(actions.handleRefusal),
    handleTimeout: on('timer.wait').action(actions.handleTimeout),
    retryAfterBackoff: on('timer.pause').action(actions.retryAfterBackoff),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof clientsSetup> = {
  id: 'clients',
  context: { ...NEW_CLIENTS, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'uploading', actions: 'boot', description: 'starts up' } } },
    uploading: {
      description: 'Upload photos and videos, and wait for the answers.',
      on: {
        'timer.arrival': { actions: 'uploadJob' },
        'timer.wait': { actions: 'handleTimeout' },
        'timer.pause': { actions: 'retryAfterBackoff' },
        answered: { actions: 'handleAnswer' },
        refused: { actions: 'handleRefusal' },
        'command.submit': { actions: 'uploadManualJob' },
        parameterChanged: { actions: 'scheduleArrival' },
      },
    },
  },
};

/** The clients upload jobs at a set rate, wait for the answers, and may retry. */
export const clientsMachine = clientsSetup.createMachine(config);

export const clients = machineProcess<ClientsData>({
  machine: clientsMachine,
  getIdCounters: ({ made, madeByHand }): ClientsSpec['disk'] => ({ made, madeByHand }),
  inspect: ({ made, madeByHand, waiting }) => ({ uploaded: made + madeByHand, waiting: waiting.size }),
  keyFacts: ({ made, madeByHand, waiting }) => ({ Uploaded: made + madeByHand, 'Still waiting': waiting.size }),
});
