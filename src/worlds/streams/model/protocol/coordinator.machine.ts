import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { type Params, usesLeases } from '../parameters.ts';
import * as actions from './coordinator.actions.ts';
import { type CoordinatorData, type CoordinatorSpec, NEW_COORDINATOR } from './coordinator.ts';
import * as leaseStore from './leaseStore.actions.ts';

const { types, guard, paramGuard, action, on } = typedMachine<CoordinatorSpec>();

const rebalances = (params: Params): boolean => !usesLeases(params);

const coordinatorSetup = setup({
  types,
  guards: {
    usesLeases: paramGuard(usesLeases),
    hasLeaseHolders: guard(({ group }) => group.leases !== undefined && group.members.length > 0),
    isEmpty: guard(({ group }) => group.members.length === 0),
    isRebalancing: guard(({ group }) => group.isRebalancing),
    hasMembers: guard(({ group }) => group.members.length > 0),
    canCompleteRebalance: guard(actions.canCompleteRebalance),
  },
  actions: {
    boot: on('boot').action(actions.boot),
    join: on('join').action(actions.join),
    heartbeat: on('heartbeat').action(actions.heartbeat),
    commit: on('commit').action(actions.commit),
    leave: on('leave').action(actions.leave),
    expireSession: on('timer.session').action(actions.expireSession),
    renewLeases: on('renewLeases').action(leaseStore.renew),
    releaseLeases: on('releaseLeases').action(leaseStore.release),
    expireLeases: on('timer.session').action(leaseStore.expire),
    checkpoint: on('commit').action(leaseStore.checkpoint),
    resetOffsets: on('command.resetOffsets').action(actions.resetOffsets),
    subscribeToRetryTopic: action(actions.subscribeToRetryTopic),
    startInitialDelay: action(actions.startInitialDelay),
    endInitialDelay: action(actions.endInitialDelay),
    startRebalanceTimeout: action(actions.startRebalanceTimeout),
    cancelRebalanceTimeout: action(actions.cancelRebalanceTimeout),
    expireRebalance: action(actions.expireRebalance),
    completeRebalance: action(actions.completeRebalance),
  },
});

const config: ConfigOf<typeof coordinatorSetup> = {
  id: 'streams-coordinator',
  context: { ...NEW_COORDINATOR, outbox: [] },
  initial: 'off',
  on: {
    join: { actions: 'join' },
    heartbeat: { actions: 'heartbeat' },
    commit: [{ guard: 'usesLeases', actions: 'checkpoint' }, { actions: 'commit' }],
    leave: { actions: 'leave' },
    renewLeases: { actions: 'renewLeases' },
    releaseLeases: { actions: 'releaseLeases' },
    'timer.session': [{ guard: 'usesLeases', actions: 'expireLeases' }, { actions: 'expireSession' }],
    'timer.initialDelay': { actions: 'endInitialDelay' },
    parameterChanged: { actions: 'subscribeToRetryTopic' },
  },
  states: {
    off: { on: { boot: { target: 'empty', actions: ['boot', 'subscribeToRetryTopic'], description: 'starts up' } } },
    empty: {
      description: 'The group has no members. Its offsets are kept, and can be reset.',
      on: { 'command.resetOffsets': { actions: 'resetOffsets' } },
      always: [
        {
          guard: 'isRebalancing',
          target: 'rebalancing',
          actions: 'startInitialDelay',
          description: 'gets a member',
          meta: { showIf: rebalances },
        },
        { guard: 'hasLeaseHolders', target: 'stable', description: 'gets a member', meta: { showIf: usesLeases } },
        { guard: 'hasMembers', target: 'stable', description: 'reads the group from its disk', meta: { isRare: true } },
      ],
    },
    rebalancing: {
      description: 'Waits for every member to rejoin.',
      meta: { showIf: rebalances },
      entry: 'startRebalanceTimeout',
      exit: 'cancelRebalanceTimeout',
      on: { 'timer.rebalance': { actions: 'expireRebalance' } },
      always: [
        { guard: 'isEmpty', target: 'empty', description: 'loses its last member', meta: { isRare: true } },
        {
          guard: 'canCompleteRebalance',
          target: 'stable',
          actions: 'completeRebalance',
          description: 'begins a new generation',
        },
      ],
    },
    stable: {
      description: 'Every member knows its partitions.',
      always: [
        { guard: 'isEmpty', target: 'empty', description: 'loses its last member' },
        {
          guard: 'isRebalancing',
          target: 'rebalancing',
          description: 'gains or loses a member',
          meta: { showIf: rebalances },
        },
      ],
    },
  },
};

/** The group coordinator of Kafka's classic protocol: members, generations and committed offsets. Or a lease store. */
export const coordinatorMachine = coordinatorSetup.createMachine(config);

export const coordinator = machineProcess<CoordinatorData>({
  machine: coordinatorMachine,
  inspect: ({ group: { generation, members, offsets } }) => ({
    generation,
    members: members.map(({ id, partitions, hasJoined }) => ({ id, partitions, hasJoined })),
    offsets,
  }),
  keyFacts: ({ group: { generation, members, isRebalancing, leases } }) => ({
    Generation: leases ? undefined : generation,
    Members: members.length,
    'Waits for': isRebalancing ? members.find(({ hasJoined }) => !hasJoined)?.address : undefined,
  }),
});
