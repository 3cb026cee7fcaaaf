import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './resultStore.actions.ts';
import { EMPTY_RESULT_STORE, type ResultStoreData, type ResultStoreSpec } from './resultStore.ts';

const { types, on } = typedMachine<ResultStoreSpec>();

const resultStoreSetup = setup({
  types,
  actions: {
    boot: on('boot').action(actions.boot),
    applyResult: on('store').action(actions.applyResult),
  },
});

const config: ConfigOf<typeof resultStoreSetup> = {
  id: 'result-store',
  context: { ...EMPTY_RESULT_STORE, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'open', actions: 'boot', description: 'starts up' } } },
    open: { description: 'Accepts results and keeps them.', on: { store: { actions: 'applyResult' } } },
  },
};

/** Keeps the results, and how many each job has. */
export const resultStoreMachine = resultStoreSetup.createMachine(config);

/** The result store as a process. */
export const resultStore = machineProcess<ResultStoreData>({
  machine: resultStoreMachine,
  inspect: (data, state) => ({
    state,
    items: data.ledger.size,
    effects: data.effects,
    recognised: data.recognised,
    recent: data.recent,
  }),
  keyFacts: ({ ledger, effects, recognised }) => ({
    'Jobs done': ledger.size,
    Duplicates: effects - ledger.size,
    'Duplicates ignored': recognised,
  }),
});
