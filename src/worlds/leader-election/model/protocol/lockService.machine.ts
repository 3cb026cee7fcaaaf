import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import * as actions from './lockService.actions.ts';
import type { LockServiceSpec } from './specs.ts';
import type { LockService } from './types.ts';

const { types, guard, action, on } = typedMachine<LockServiceSpec>();

const lockServiceSetup = setup({
  types,
  guards: {
    wasHeld: on('boot').guard((_, { disk }) => disk?.grant !== undefined),
    wasDelayed: on('boot').guard((_, { disk }) => disk?.isDelayed === true),
    isHeld: guard(({ grant }) => grant !== undefined),
    isDelayed: guard(({ isDelayed }) => isDelayed),
    isFree: guard(({ grant, isDelayed }) => grant === undefined && !isDelayed),
  },
  actions: {
    boot: on('boot').action(actions.boot),
    sendRecord: on('observe').action(actions.sendRecord),
    acquire: on('acquire').action(actions.acquire),
    renew: on('renew').action(actions.renew),
    release: on('release').action(actions.release),
    checkToken: on('check').action(actions.checkToken),
    expireLease: action(actions.expireLease),
    endLockDelay: action(actions.endLockDelay),
    openSession: on('join').action(actions.openSession),
    sendPosition: on('look').action(actions.sendPosition),
    keepSessionAlive: on('ping').action(actions.keepSessionAlive),
    closeSession: on('leave').action(actions.closeSession),
    expireSession: on('timer.session').action(actions.expireSession),
  },
});

// The id and the names of states are part of the trace: don't rename them.
const config: ConfigOf<typeof lockServiceSetup> = {
  id: 'lock-service',
  context: { ...actions.NEW_LOCK_SERVICE, outbox: [] },
  initial: 'off',
  on: {
    observe: { actions: 'sendRecord' },
    acquire: { actions: 'acquire' },
    renew: { actions: 'renew' },
    release: { actions: 'release' },
    check: { actions: 'checkToken' },
    join: { actions: 'openSession' },
    look: { actions: 'sendPosition' },
    ping: { actions: 'keepSessionAlive' },
    leave: { actions: 'closeSession' },
    'timer.expiry': { actions: 'expireLease' },
    'timer.session': { actions: 'expireSession' },
    'timer.lockDelay': { actions: 'endLockDelay' },
  },
  states: {
    off: {
      description: 'It has not started yet.',
      on: {
        boot: [
          {
            guard: 'wasHeld',
            target: 'held',
            actions: 'boot',
            description: 'restarts with a holder',
            meta: { isRare: true },
          },
          {
            guard: 'wasDelayed',
            target: 'delayed',
            actions: 'boot',
            description: 'restarts during the delay',
            meta: { isRare: true },
          },
          { target: 'free', actions: 'boot', description: 'starts up' },
        ],
      },
    },
    free: {
      description: 'Nobody holds the lease. The first coordinator that asks gets it.',
      always: { guard: 'isHeld', target: 'held', description: 'grants the lease' },
    },
    held: {
      description: 'A coordinator holds the lease. Requests from the others are refused.',
      always: [
        { guard: 'isFree', target: 'free', description: 'frees the lease' },
        { guard: 'isDelayed', target: 'delayed', description: 'lets the lease expire' },
      ],
    },
    delayed: {
      description:
        'The lease is free, but nobody gets it yet, so that the last writes of the old holder can arrive first.',
      meta: { label: 'lock delay', showIf: ({ strategy, lockDelayMs }) => strategy === 'lockDelay' && lockDelayMs > 0 },
      always: { guard: 'isFree', target: 'free', description: 'ends the lock delay' },
    },
  },
};

/** A lock service with one lock. It persists all its data. */
export const lockService = machineProcess<LockService>({
  machine: lockServiceSetup.createMachine(config),
  keyFacts: ({ grant, revision, nodes }) => ({
    Holder: grant?.holder,
    Token: grant?.token,
    Revision: revision,
    ...(nodes.length > 0 && { Sessions: nodes.length }),
  }),
});
