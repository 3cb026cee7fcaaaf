import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import {
  createCoordinatorProcess,
  JOB_LIST_TRANSITIONS,
  LEADER_TRANSITIONS,
  LOCK_HOLDER_TRANSITIONS,
  lockClientSetup,
} from '../coordinator.setup.ts';
import { NEW_COORDINATOR } from '../coordinator.ts';
import { isPending } from '../requests.ts';
import type { CoordinatorSpec } from '../specs.ts';
import { isJudgedByService } from '../timing.ts';
import type { ElectionStrategy } from '../types.ts';
import * as actions from './lease.actions.ts';

/*
 * A lease that its holder renews (after client-go's `leaderelection.go`, and Consul's sessions). On standby, a coordinator
 * retries with jitter. It leads while its renewals are answered, and steps down before another one can begin.
 */

const { guard, paramGuard, action, on } = typedMachine<CoordinatorSpec>();

const leaseSetup = lockClientSetup.extend({
  guards: {
    isJudgedByService: paramGuard(isJudgedByService),
    isStaleReply: on('record', 'granted', 'denied').guard(
      (coordinator, { message }) => !isPending(coordinator, message),
    ),
    isLeaseAvailable: on('record').guard(actions.isLeaseAvailable),
    isAlreadyHolder: on('denied').guard((_, { message, env }) => message.holder === env.address),
    isValidRenewal: on('renewed').guard(actions.isValidRenewal),
    isCurrentToken: on('lost').guard(({ token }, { message }) => message.token === token),
    isStoppedByRule: guard((coordinator) => coordinator.isStoppedByRule),
  },
  actions: {
    resetLease: action(actions.resetLease),
    scheduleRetry: action(actions.scheduleRetry),
    fetchRecord: action(actions.fetchRecord),
    acceptReply: on('record', 'denied').action(actions.acceptReply),
    observeRecord: on('record', 'denied', 'lost').action(actions.observeRecord),
    expireRecord: action(actions.expireRecord),
    requestLease: action(actions.requestLease),
    acceptGrant: on('granted').action(actions.acceptGrant),
    renewLease: action(actions.renewLease),
    acceptRenewal: on('renewed').action(actions.acceptRenewal),
    releaseLease: action(actions.releaseLease),
    scheduleRule: action(actions.scheduleRule),
    askRule: action(actions.askRule),
  },
});

// The ids and the names of states are part of the trace: don't rename them.
const createConfig = (id: string): ConfigOf<typeof leaseSetup> => ({
  id,
  context: { ...NEW_COORDINATOR, outbox: [] },
  initial: 'off',
  on: {
    ...JOB_LIST_TRANSITIONS,
    'timer.deadline': { actions: 'expireRequest' },
    'timer.observed': { actions: 'expireRecord' },
  },
  states: {
    off: {
      description: 'It has not started yet.',
      on: { boot: { target: 'standingBy', actions: 'boot', description: 'starts up' } },
    },
    standingBy: {
      description: 'It is on standby, and checks again and again whether the lease is free.',
      meta: { label: 'standby' },
      entry: ['becomeStandby', 'resetLease'],
      on: {
        // If the lock service expires leases, a standby just asks for the lease. Otherwise it reads the record first.
        'timer.retry': [
          { guard: 'isJudgedByService', target: 'campaigning', description: 'tries for the lease' },
          { actions: 'fetchRecord' },
        ],
        'command.elect': [
          { guard: 'isJudgedByService', target: 'campaigning', description: 'is told to try', meta: { isRare: true } },
          { actions: 'fetchRecord' },
        ],
        record: [
          { guard: 'isStaleReply' },
          {
            guard: 'isLeaseAvailable',
            target: 'campaigning',
            actions: ['acceptReply', 'observeRecord'],
            description: 'finds the lease available',
            meta: { showIf: (params) => !isJudgedByService(params) },
          },
          { actions: ['acceptReply', 'observeRecord', 'scheduleRetry'] },
        ],
      },
    },
    campaigning: {
      description: 'It has asked for the lease, and waits for the answer.',
      meta: { label: 'candidate' },
      entry: ['becomeCandidate', 'requestLease'],
      on: {
        'timer.retry': { actions: 'requestLease' },
        granted: [
          { guard: 'isStaleReply' },
          { target: 'leading', actions: 'acceptGrant', description: 'gets the lease' },
        ],
        denied: [
          { guard: 'isStaleReply' },
          // An earlier request was granted, but the reply got lost.
          { guard: 'isAlreadyHolder', actions: ['acceptReply', 'observeRecord', 'requestLease'] },
          { target: 'standingBy', actions: ['acceptReply', 'observeRecord'], description: 'is refused' },
        ],
      },
    },
    leading: {
      description: 'It thinks that it leads: it assigns jobs, and renews its lease.',
      meta: { label: 'leader' },
      entry: ['becomeLeader', 'scheduleRound', 'fetchJobs', 'scheduleRule'],
      on: {
        ...LEADER_TRANSITIONS,
        ...LOCK_HOLDER_TRANSITIONS,
        'timer.renew': { actions: 'renewLease' },
        'timer.rule': { actions: 'askRule' },
        renewed: { guard: 'isValidRenewal', actions: 'acceptRenewal' },
        lost: {
          guard: 'isCurrentToken',
          target: 'standingBy',
          actions: ['observeRecord', 'stepDownAfterLoss'],
          description: 'has lost the lease',
        },
        'command.stop': {
          target: 'standingBy',
          actions: ['releaseLease', 'stepDownForShutdown'],
          description: 'is shut down',
          meta: { isRare: true },
        },
      },
      always: {
        guard: 'isStoppedByRule',
        target: 'steppedDown',
        actions: 'stepDownByRule',
        description: 'is stopped by your rule',
        meta: { isRare: true },
      },
    },
    steppedDown: {
      description: 'Its renewals were not answered in time, so it has stepped down. It still tries to renew its lease.',
      meta: { label: 'stepped down', showIf: (params) => params.leaderStopsAtDeadline },
      entry: 'becomeSteppedDown',
      on: {
        'timer.renew': { actions: 'renewLease' },
        'command.elect': { actions: 'renewLease' },
        // Nobody else held the lease in between, so it keeps its token.
        renewed: {
          guard: 'isValidRenewal',
          target: 'leading',
          actions: 'acceptRenewal',
          description: 'renews after all',
        },
        lost: {
          guard: 'isCurrentToken',
          target: 'standingBy',
          actions: 'observeRecord',
          description: 'has lost the lease',
        },
      },
    },
  },
});

/** A lease with a time to live, after the leader election of Kubernetes' client-go. */
export const lease: ElectionStrategy = {
  id: 'lease',
  coordinator: createCoordinatorProcess(leaseSetup.createMachine(createConfig('coordinator-lease'))),
};

/** Consul's sessions. Only the timing (`timing.ts`) and the lock service differ from `lease`. */
export const lockDelay: ElectionStrategy = {
  id: 'lockDelay',
  coordinator: createCoordinatorProcess(leaseSetup.createMachine(createConfig('coordinator-lockDelay'))),
};
