import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import {
  type ConsumerData,
  type ConsumerSpec,
  type ConsumerEvent as Event,
  getCurrentRecord,
  isSameTenure,
  type OwnedPartition,
  type ConsumerResult as Result,
} from './consumer.ts';
import { getMovedPartitions, isJoinPending } from './consumerMembership.actions.ts';
import { createKey, send, sendRequest, startTimer } from './consumerRequests.ts';
import type { ConsumerToCoordinator } from './messages.ts';

/*
 * When a consumer commits. After a crash, a commit ahead of the work loses records, and one behind it repeats them.
 */

export const commitsAutomatically = ({ commit }: Params): boolean => commit === 'auto' || commit === 'background';

/** Whether a commit covers records as soon as they are fetched. */
export const commitsAheadOfWork = ({ commit }: Params): boolean => commit === 'before' || commit === 'background';

export const commitsAfterBatch = ({ commit }: Params): boolean => commit === 'after' || commit === 'withResult';

/** After a seek back, a background commit that is still on its way must be corrected, too. */
const needsCommit = ({ offsetToCommit, lastSent, committed }: OwnedPartition): boolean =>
  offsetToCommit !== committed || offsetToCommit !== lastSent;

const hasUncommitted = ({ partitions }: ConsumerData): boolean => partitions.some(needsCommit);

const markSent = ({ partitions }: ConsumerData): readonly OwnedPartition[] =>
  partitions.map((owned) => ({ ...owned, lastSent: owned.offsetToCommit }));

export const mustCommitBatch = (consumer: ConsumerData, { env }: Event): boolean =>
  commitsAfterBatch(env.parameters) && hasUncommitted(consumer);

/** A cooperative member commits before it joins too, as in `ConsumerCoordinator.onJoinPrepare`. */
const mayLosePartitions = (consumer: ConsumerData): boolean =>
  consumer.isClosing || consumer.membership !== 'current' || getMovedPartitions(consumer).length > 0;

/** A periodic commit is asynchronous in Kafka, so an unanswered one must not stop the work. The next one covers it. */
export const canAbandonCommit = (consumer: ConsumerData, event: Event): boolean =>
  commitsAutomatically(event.env.parameters) &&
  getCurrentRecord(consumer) === undefined &&
  !mayLosePartitions(consumer);

const canCommit = (consumer: ConsumerData): boolean =>
  consumer.membership !== 'lost' && !isJoinPending(consumer) && hasUncommitted(consumer);

/** A poll commits before joining or giving up partitions, and otherwise between two fetches when a commit is due. */
export function mustCommitInPoll(consumer: ConsumerData, event: Event): boolean {
  if (!canCommit(consumer)) return false;
  if (mayLosePartitions(consumer)) return true;
  const isDue = consumer.isAutoCommitDue || !commitsAutomatically(event.env.parameters);
  return isDue && consumer.pendingRequest === undefined;
}

function createCommit({ memberId, generation, partitions }: ConsumerData, { env }: Event): ConsumerToCoordinator {
  const offsets = partitions.filter(needsCommit).map(({ partition, offsetToCommit, lease }) => ({
    partition,
    offset: offsetToCommit,
    ...(lease !== undefined && { lease }),
  }));
  return { kind: 'commit', key: createKey('commit', env), memberId, generation, offsets };
}

/**
 * `ConsumerCoordinator.sendOffsetCommitRequest` sends nothing while a join is pending, and fails with
 * `RebalanceInProgressException`. The application goes on, and commits once a poll has read the reply.
 */
export const failCommitIfJoining = (consumer: ConsumerData): Result =>
  isJoinPending(consumer) && hasUncommitted(consumer)
    ? { effects: [{ kind: 'note', fact: { kind: 'commitFailed' } }] }
    : {};

export function sendCommit(consumer: ConsumerData, event: Event): Result {
  if (isJoinPending(consumer)) return failCommitIfJoining(consumer);
  const commit = createCommit(consumer, event);
  return { ...sendRequest(commit), data: { pendingRequest: commit, partitions: markSent(consumer) } };
}

/** A checkpoint of a lost lease is settled too: repeating it would not help. */
export function confirmCommit(
  { partitions }: ConsumerData,
  { message }: EventOf<ConsumerSpec, 'ok' | 'leaseLost'>,
): Result {
  const offsets = message.kind === 'ok' ? message.offsets : message.answered;
  if (offsets === undefined) return {};
  return {
    data: {
      partitions: partitions.map((owned) => ({
        ...owned,
        committed: offsets.find((sent) => isSameTenure(sent, owned))?.offset ?? owned.committed,
      })),
    },
  };
}

export const restartAutoCommit = (_: ConsumerData, { env }: Event): Result => ({
  data: { isAutoCommitDue: false },
  effects: [
    commitsAutomatically(env.parameters)
      ? startTimer('autoCommit', env.parameters.autoCommitMs)
      : { kind: 'cancelTimer', name: 'autoCommit' },
  ],
});

/** The interval restarts with the first fetch after it has ended. */
export const restartAutoCommitIfDue = (consumer: ConsumerData, event: Event): Result =>
  consumer.isAutoCommitDue ? restartAutoCommit(consumer, event) : {};

/** In the background it commits now, without waiting for the answer. Otherwise the next poll does. */
export function endAutoCommitInterval(consumer: ConsumerData, event: Event): Result {
  const { commit, autoCommitMs } = event.env.parameters;
  if (commit !== 'background') return { data: { isAutoCommitDue: true } };
  const timer = startTimer('autoCommit', autoCommitMs);
  if (!canCommit(consumer)) return { effects: [timer] };
  return { data: { partitions: markSent(consumer) }, effects: [send(createCommit(consumer, event)), timer] };
}
