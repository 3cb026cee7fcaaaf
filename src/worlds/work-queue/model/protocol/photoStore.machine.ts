import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './photoStore.actions.ts';
import { NEW_PHOTO_STORE, type PhotoStoreData, type PhotoStoreSpec } from './photoStore.ts';

const { types, guard, action, on } = typedMachine<PhotoStoreSpec>();

const photoStoreSetup = setup({
  types,
  guards: {
    exceedsRateLimit: on('call').guard(actions.exceedsRateLimit),
    hasCapacity: guard((store, { env }) => store.serving.length < env.parameters.dependencyConcurrency),
  },
  actions: {
    boot: action(actions.boot),
    startServing: on('call').action(actions.startServing),
    startRefusing: on('call').action((store, event) => actions.startRefusing(store, event)),
    throttle: on('call').action((store, event) => actions.startRefusing(store, event, true)),
    completeCall: on('timer.serve').action(actions.completeCall),
    refuseCall: on('timer.refuse').action(actions.refuseCall),
    beginOutage: action(actions.beginOutage),
    endOutage: action(actions.endOutage),
    shutDown: action(actions.shutDown),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof photoStoreSetup> = {
  id: 'photo-store',
  context: { ...NEW_PHOTO_STORE, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'available', actions: 'boot', description: 'starts up' } } },
    available: {
      description: 'Serves as many calls at a time as it can, and refuses the rest.',
      on: {
        call: [
          { guard: 'exceedsRateLimit', actions: 'throttle' },
          { guard: 'hasCapacity', actions: 'startServing' },
          { actions: 'startRefusing' },
        ],
        'timer.serve': { actions: 'completeCall' },
        'timer.refuse': { actions: 'refuseCall' },
        'command.outage': { target: 'outage', actions: 'beginOutage', description: 'has an outage' },
        leaveRequested: { target: 'gone', description: 'is removed', meta: { isRare: true } },
      },
    },
    outage: {
      description: 'Refuses every call.',
      on: {
        call: { actions: 'startRefusing' },
        'timer.serve': { actions: 'completeCall' },
        'timer.refuse': { actions: 'refuseCall' },
        'command.recover': { target: 'available', actions: 'endOutage', description: 'works again' },
        leaveRequested: { target: 'gone', description: 'is removed', meta: { isRare: true } },
      },
    },
    gone: { description: 'Is no longer used.', entry: 'shutDown' },
  },
};

/** Serves a few calls at a time and refuses the others. In an outage it refuses all. */
export const photoStoreMachine = photoStoreSetup.createMachine(config);

/** The photo store as a process. */
export const photoStore = machineProcess<PhotoStoreData>({
  machine: photoStoreMachine,
  keyFacts: ({ serving, calls, refused }) => ({ 'Serving now': serving.length, Calls: calls, Refused: refused }),
});
