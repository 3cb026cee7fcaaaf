import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { type Params, usesLeases } from '../parameters.ts';
import { isCooperative } from './assignors.ts';
import { type ConsumerData, type ConsumerSpec, getCurrentRecord, NEW_CONSUMER } from './consumer.ts';
import * as batch from './consumerBatch.actions.ts';
import * as commits from './consumerCommit.actions.ts';
import * as membership from './consumerMembership.actions.ts';
import { endRequest, isAwaited, repeatRequest } from './consumerRequests.ts';

const { types, guard, paramGuard, action, on } = typedMachine<ConsumerSpec>();

const hasPoison = ({ poisonItems }: Params): boolean => poisonItems.length > 0;
const forwardsFailures = ({ onFailure }: Params): boolean => onFailure === 'deadLetter' || onFailure === 'retryTopic';
const canForward = (params: Params): boolean => hasPoison(params) && forwardsFailures(params);
const commitsFirst = ({ commit }: Params): boolean => commit === 'before';
const hasRecord = (consumer: ConsumerData): boolean => getCurrentRecord(consumer) !== undefined;
const isAnswered = ({ pendingRequest }: ConsumerData): boolean => pendingRequest === undefined;

const consumerSetup = setup({
  types,
  guards: {
    isAwaited: on(
      'records',
      'outOfRange',
      'stored',
      'forwarded',
      'ok',
      'leaseLost',
      'unknownMember',
      'illegalGeneration',
    ).guard(isAwaited),
    isAnswered: guard(isAnswered),
    hasAssignment: guard(({ newAssignment }) => newAssignment !== undefined),
    hasDeferredReply: guard(({ deferredReply }) => deferredReply !== undefined),
    isJoinPending: guard(membership.isJoinPending),
    mustWorkUncommitted: guard((consumer) => membership.isJoinPending(consumer) && hasRecord(consumer)),
    isLost: guard(({ membership }) => membership === 'lost'),
    mustRejoin: guard(({ membership }) => membership === 'rejoin'),
    mustRevokeAll: guard(membership.mustRevokeAll),
    isClosing: guard(({ isClosing }) => isClosing),
    canFetch: guard(batch.canFetch),
    canStartRecord: guard((consumer) => isAnswered(consumer) && hasRecord(consumer)),
    workSucceeds: guard(batch.workSucceeds),
    forwardsFailures: paramGuard(forwardsFailures),
    hasRecordAfterFailure: guard(batch.hasRecordAfterFailure),
    mustCommitFirst: guard((consumer, { env }) => hasRecord(consumer) && commitsFirst(env.parameters)),
    mustCommitBatch: guard((consumer, event) => isAnswered(consumer) && commits.mustCommitBatch(consumer, event)),
    mustCommitInPoll: guard(commits.mustCommitInPoll),
    canAbandonCommit: guard(commits.canAbandonCommit),
  },
  actions: {
    boot: on('boot').action(membership.boot),
    repeatRequest: action(repeatRequest),
    endRequest: action(endRequest),
    sendJoin: action(membership.sendJoin),
    repeatJoin: action(membership.repeatJoin),
    receiveAssignment: on('joined').action(membership.receiveAssignment),
    deferJoinReply: on('joined').action(membership.deferJoinReply),
    readDeferredReply: action(membership.readDeferredReply),
    applyAssignment: action(membership.applyAssignment),
    receiveLeases: on('leases', 'leaseLost').action(membership.receiveLeases),
    dropRefusedRecords: on('leaseLost').action(membership.dropRefusedRecords),
    revokeAll: action(membership.revokeAll),
    sendHeartbeat: action(membership.sendHeartbeat),
    handleRebalanceInProgress: on('rebalanceInProgress').action(membership.handleRebalanceInProgress),
    handleGroupError: on('unknownMember', 'illegalGeneration').action(membership.handleGroupError),
    exceedPollInterval: action(membership.exceedPollInterval),
    requestClose: action(() => ({ data: { isClosing: true } })),
    close: action(membership.close),
    exit: action(() => ({ effects: [{ kind: 'leave' }] })),
    beginPoll: action(batch.beginPoll),
    sendFetch: action(batch.sendFetch),
    acceptBatch: on('records').action(batch.acceptBatch),
    resetPositions: on('outOfRange').action(batch.resetPositions),
    endBackoff: on('timer.backoff').action(batch.endBackoff),
    startWork: action(batch.startWork),
    finishWork: action(batch.finishWork),
    failWork: action(batch.failWork),
    skipOrBlock: action(batch.skipOrBlock),
    sendResult: action(batch.sendResult),
    sendForward: action(batch.sendForward),
    completeRecord: action(batch.completeRecord),
    finishBatchIfDone: action(batch.finishBatchIfDone),
    sendCommit: action(commits.sendCommit),
    failCommitIfJoining: action(commits.failCommitIfJoining),
    confirmCommit: on('ok', 'leaseLost').action(commits.confirmCommit),
    restartAutoCommit: action(commits.restartAutoCommit),
    restartAutoCommitIfDue: action(commits.restartAutoCommitIfDue),
    endAutoCommitInterval: action(commits.endAutoCommitInterval),
  },
});

type StateConfig = NonNullable<ConfigOf<typeof consumerSetup>['states']>[string];

const onRecordDone = { guard: 'isAwaited', actions: ['endRequest', 'completeRecord', 'finishBatchIfDone'] } as const;

const afterRecord = [
  { guard: 'canStartRecord', target: 'working', description: 'takes the next record' },
  {
    guard: 'mustCommitBatch',
    target: 'committing',
    description: 'has finished the batch',
    meta: { showIf: commits.commitsAfterBatch },
  },
  {
    guard: 'isAnswered',
    target: 'polling',
    description: 'has finished the batch',
    meta: { showIf: (params: Params) => !commits.commitsAfterBatch(params) },
  },
] satisfies StateConfig['always'];

const onCommitRefused = {
  guard: 'isAwaited',
  target: 'polling',
  actions: ['endRequest', 'handleGroupError'],
  description: 'is refused',
  meta: { isRare: true },
} as const;

const config: ConfigOf<typeof consumerSetup> = {
  id: 'streams-consumer',
  context: { ...NEW_CONSUMER, outbox: [] },
  initial: 'off',
  on: {
    joined: { actions: 'deferJoinReply' },
    ok: { actions: 'confirmCommit' },
    leases: { actions: 'receiveLeases' },
    leaseLost: { actions: ['confirmCommit', 'receiveLeases'] },
    rebalanceInProgress: { actions: 'handleRebalanceInProgress' },
    unknownMember: { actions: 'handleGroupError' },
    illegalGeneration: { actions: 'handleGroupError' },
    'timer.request': { actions: 'repeatRequest' },
    'timer.join': { actions: 'repeatJoin' },
    'timer.heartbeat': { actions: 'sendHeartbeat' },
    'timer.pollDeadline': { actions: 'exceedPollInterval' },
    'timer.autoCommit': { actions: 'endAutoCommitInterval' },
    'timer.backoff': { actions: 'endBackoff' },
    parameterChanged: { actions: 'restartAutoCommit' },
    leaveRequested: { actions: 'requestClose' },
  },
  states: {
    off: { on: { boot: { target: 'joining', actions: 'boot', description: 'starts up' } } },
    joining: {
      description: 'Has no partitions, and waits for the rebalance to end, or for its first leases.',
      entry: 'sendJoin',
      on: { joined: { actions: 'receiveAssignment' } },
      always: [
        { guard: 'isClosing', target: 'closing', description: 'is told to stop', meta: { isRare: true } },
        { guard: 'isLost', actions: ['revokeAll', 'sendJoin'] },
        { guard: 'hasAssignment', target: 'polling', description: 'gets its partitions' },
      ],
    },
    polling: {
      description: 'Asks for records. Only here does it take part in a rebalance.',
      entry: 'beginPoll',
      exit: 'endRequest',
      on: {
        joined: { actions: 'receiveAssignment' },
        records: { guard: 'isAwaited', actions: ['endRequest', 'acceptBatch'] },
        outOfRange: { guard: 'isAwaited', actions: ['endRequest', 'resetPositions'] },
      },
      always: [
        // The heartbeat stands for Kafka's SyncGroup, which renews the session or reveals that it is over.
        { guard: 'hasDeferredReply', actions: ['readDeferredReply', 'sendHeartbeat'] },
        { guard: 'mustCommitFirst', target: 'committing', description: 'gets a batch', meta: { showIf: commitsFirst } },
        {
          guard: 'canStartRecord',
          target: 'working',
          description: 'gets a batch',
          meta: { showIf: (params) => !commitsFirst(params) },
        },
        {
          guard: 'mustCommitInPoll',
          target: 'committing',
          description: 'has a commit due',
          meta: { showIf: commits.commitsAutomatically },
        },
        { guard: 'isClosing', target: 'closing', description: 'is told to stop' },
        {
          guard: 'mustRevokeAll',
          target: 'joining',
          actions: 'revokeAll',
          description: 'gives up its partitions',
          meta: { showIf: (params) => !usesLeases(params) },
        },
        { guard: 'hasAssignment', actions: ['endRequest', 'applyAssignment', 'restartAutoCommit'] },
        // The Java client fetches ahead, so with a backlog the poll that joins returns records before the join's reply.
        { guard: 'canFetch', actions: ['restartAutoCommitIfDue', 'sendFetch'] },
        { guard: 'mustRejoin', actions: 'sendJoin' },
      ],
    },
    working: {
      description: 'Works on one record of its batch.',
      entry: 'startWork',
      on: {
        'timer.work': [
          { guard: 'workSucceeds', target: 'storing', actions: 'finishWork', description: 'has a result' },
          {
            guard: 'forwardsFailures',
            target: 'forwarding',
            actions: 'failWork',
            description: 'fails',
            meta: { showIf: canForward },
          },
          { guard: 'hasRecordAfterFailure', target: 'working', reenter: true, actions: ['failWork', 'skipOrBlock'] },
          {
            target: 'polling',
            actions: ['failWork', 'skipOrBlock', 'finishBatchIfDone'],
            description: 'fails',
            meta: { showIf: hasPoison },
          },
        ],
      },
    },
    storing: {
      description: 'Waits for the album to confirm the result.',
      entry: 'sendResult',
      on: { stored: onRecordDone },
      always: afterRecord,
    },
    forwarding: {
      description: 'Copies a failed record to the retry topic or the dead letters.',
      meta: { showIf: canForward },
      entry: 'sendForward',
      on: { forwarded: onRecordDone },
      always: afterRecord,
    },
    committing: {
      description: 'Waits for the coordinator to accept its offsets.',
      entry: 'sendCommit',
      on: {
        ok: { guard: 'isAwaited', actions: ['endRequest', 'confirmCommit'] },
        leaseLost: {
          guard: 'isAwaited',
          actions: ['endRequest', 'confirmCommit', 'receiveLeases', 'dropRefusedRecords'],
        },
        unknownMember: onCommitRefused,
        illegalGeneration: onCommitRefused,
        'timer.request': {
          guard: 'canAbandonCommit',
          target: 'polling',
          actions: ['endRequest', 'restartAutoCommit'],
          description: 'gets no answer',
          meta: { isRare: true, showIf: commits.commitsAutomatically },
        },
      },
      always: [
        {
          guard: 'mustWorkUncommitted',
          target: 'working',
          description: 'can’t commit',
          meta: { isRare: true, showIf: (params) => isCooperative(params) && commitsFirst(params) },
        },
        {
          guard: 'isJoinPending',
          target: 'polling',
          description: 'can’t commit',
          meta: { isRare: true, showIf: (params) => isCooperative(params) && commits.commitsAfterBatch(params) },
        },
        { guard: 'canStartRecord', target: 'working', description: 'has committed', meta: { showIf: commitsFirst } },
        { guard: 'isAnswered', target: 'polling', description: 'has committed' },
      ],
    },
    closing: {
      description: 'Leaves the group, unless it is a static member.',
      entry: ['failCommitIfJoining', 'close'],
      always: { target: 'stopped', description: 'exits' },
    },
    stopped: { description: 'Has stopped cleanly.', entry: 'exit' },
  },
};

/** A consumer as in Kafka's Java client: it polls a batch, works through it record by record, and commits. */
export const consumerMachine = consumerSetup.createMachine(config);

export const consumer = machineProcess<ConsumerData>({
  machine: consumerMachine,
  getIdCounters: ({ starts, memberId }) => ({ starts, memberId }),
  inspect: ({ memberId, generation, membership, partitions, batch, batchIndex }) => ({
    memberId,
    generation,
    membership,
    partitions: partitions.map(({ partition, position, committed }) => ({ partition, position, committed })),
    batch: batch.slice(batchIndex).map(({ itemId }) => itemId),
  }),
  keyFacts: (data) => ({
    Generation: data.generation,
    Partitions: data.partitions.map(({ partition }) => partition).join(', ') || undefined,
    Record: getCurrentRecord(data)?.itemId,
    'Left in its batch': data.batch.length - data.batchIndex,
  }),
});
