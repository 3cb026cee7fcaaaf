import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { usesLeases } from '../parameters.ts';
import { isCooperative } from './assignors.ts';
import { REQUEST_TIMEOUT_MS } from './constants.ts';
import {
  type ConsumerData,
  type ConsumerSpec,
  type ConsumerEffect as Effect,
  type ConsumerEvent as Event,
  isSameTenure,
  type JoinReply,
  NEW_CONSUMER,
  type OwnedPartition,
  type ConsumerResult as Result,
} from './consumer.ts';
import { createKey, send, startTimer } from './consumerRequests.ts';
import type { RevocationReason } from './facts.ts';
import type { ConsumerToCoordinator, GroupError, LeaveReason } from './messages.ts';
import type { LeasedOffset } from './records.ts';

/*
 * A consumer's membership of the group. News from the coordinator can arrive at any time, but is acted on only in a poll.
 */

/** A static member keeps its id. A dynamic one is a stranger to the coordinator after each restart. */
export function boot(_: ConsumerData, { disk, env }: EventOf<ConsumerSpec, 'boot'>): Result {
  const starts = (disk?.starts ?? 0) + 1;
  const newId = starts === 1 ? env.address : `${env.address}.${starts}`;
  const memberId = disk !== undefined && env.parameters.staticMembers ? disk.memberId : newId;
  return {
    data: { ...NEW_CONSUMER, starts, memberId },
    effects: [{ kind: 'persist', disk: { starts, memberId }, then: [] }],
  };
}

// ————— joining —————

/**
 * An eager member, or one that is no longer in the group, gives up everything before it joins, because any of its
 * partitions may go to another member at once.
 */
export const mustRevokeAll = ({ membership }: ConsumerData, { env }: Event): boolean =>
  membership === 'lost' || (membership === 'rejoin' && !isCooperative(env.parameters));

/** The partitions that the last rebalance took from a cooperative member. */
export const getMovedPartitions = ({ partitions, newAssignment }: ConsumerData): readonly OwnedPartition[] =>
  newAssignment === undefined
    ? []
    : partitions.filter((owned) => !newAssignment.some((assigned) => isSameTenure(owned, assigned)));

function noteRevoked(revoked: readonly OwnedPartition[], reason: RevocationReason): Effect[] {
  const partitions = revoked.map(({ partition }) => partition);
  return partitions.length === 0 ? [] : [{ kind: 'note', fact: { kind: 'partitionsRevoked', partitions, reason } }];
}

export function revokeAll({ membership, generation, partitions }: ConsumerData): Result {
  const isLost = membership === 'lost';
  return {
    data: { partitions: [], newAssignment: undefined, generation: isLost ? undefined : generation },
    effects: noteRevoked(partitions, isLost ? 'lost' : 'rebalance'),
  };
}

const createRenewal = (memberId: string, env: Event['env']) =>
  ({ kind: 'renewLeases', key: createKey('renewLeases', env), memberId }) as const;

export function sendJoin({ memberId, generation, partitions }: ConsumerData, { env }: Event): Result {
  const owned = partitions.map(({ partition }) => partition);
  const join: ConsumerToCoordinator = usesLeases(env.parameters)
    ? createRenewal(memberId, env)
    : { kind: 'join', key: createKey('join', env), memberId, generation, owned };
  return {
    data: { pendingJoin: join, membership: 'current' },
    effects: [send(join), startTimer('join', REQUEST_TIMEOUT_MS)],
  };
}

export const repeatJoin = ({ pendingJoin }: ConsumerData): Result =>
  pendingJoin === undefined ? {} : { effects: [send(pendingJoin), startTimer('join', REQUEST_TIMEOUT_MS)] };

export const isJoinPending = ({ pendingJoin }: ConsumerData): boolean => pendingJoin !== undefined;

const readJoinReply = ({ generation, offsets }: JoinReply, { env }: Event): Result => ({
  data: { pendingJoin: undefined, deferredReply: undefined, generation, newAssignment: offsets },
  effects: [{ kind: 'cancelTimer', name: 'join' }, startTimer('heartbeat', env.parameters.heartbeatMs)],
});

export const receiveAssignment = ({ pendingJoin }: ConsumerData, event: EventOf<ConsumerSpec, 'joined'>): Result =>
  pendingJoin?.key === event.message.key ? readJoinReply(event.message, event) : {};

/**
 * During a batch nobody reads the reply: `AbstractCoordinator` disables its heartbeat thread in the state
 * PREPARING_REBALANCE, and only `JoinGroupResponseHandler` enables it again. The session runs meanwhile.
 */
export function deferJoinReply(consumer: ConsumerData, { message }: EventOf<ConsumerSpec, 'joined'>): Result {
  if (consumer.pendingJoin?.key !== message.key || consumer.deferredReply !== undefined) return {};
  return {
    data: { deferredReply: message },
    effects: [
      { kind: 'cancelTimer', name: 'join' },
      { kind: 'note', fact: { kind: 'assignmentDeferred', generation: message.generation } },
    ],
  };
}

export const readDeferredReply = ({ deferredReply }: ConsumerData, event: Event): Result =>
  deferredReply === undefined ? {} : readJoinReply(deferredReply, event);

/**
 * New partitions start at the committed offset. Giving one up takes a second rebalance, because the coordinator
 * withholds it until its old owner has let go.
 */
export function applyAssignment(consumer: ConsumerData, { env }: Event): Result {
  const { newAssignment = [], generation = 0, membership } = consumer;
  const findOwned = (assigned: LeasedOffset) => consumer.partitions.find((owned) => isSameTenure(owned, assigned));
  const hasLeases = usesLeases(env.parameters);
  const moved = getMovedPartitions(consumer);
  const partitions = newAssignment.map(
    ({ offset, ...tenure }): OwnedPartition =>
      findOwned({ offset, ...tenure }) ?? {
        ...tenure,
        position: offset,
        offsetToCommit: offset,
        lastSent: offset,
        committed: offset,
        isPaused: false,
      },
  );
  const offsets = newAssignment.filter((assigned) => findOwned(assigned) === undefined);
  return {
    data: { partitions, newAssignment: undefined, membership: moved.length > 0 && !hasLeases ? 'rejoin' : membership },
    effects: [
      ...noteRevoked(moved, hasLeases ? 'leaseLost' : 'moved'),
      { kind: 'note', fact: { kind: 'partitionsAssigned', generation, offsets } },
    ],
  };
}

// ————— staying —————

/**
 * Heartbeats go on during work, so that a long batch doesn't look like a crash. They pause while a join is pending,
 * as in `AbstractCoordinator.HeartbeatThread`.
 */
export function sendHeartbeat({ memberId, generation, membership, pendingJoin }: ConsumerData, { env }: Event): Result {
  if (pendingJoin !== undefined || membership === 'lost') return {};
  return {
    effects: [
      send(
        usesLeases(env.parameters)
          ? createRenewal(memberId, env)
          : { kind: 'heartbeat', key: createKey('heartbeat', env), memberId, generation },
      ),
      startTimer('heartbeat', env.parameters.heartbeatMs),
    ],
  };
}

export function handleRebalanceInProgress(
  { generation, membership, pendingJoin }: ConsumerData,
  { message }: EventOf<ConsumerSpec, 'rebalanceInProgress'>,
): Result {
  const isNews = message.generation === generation && membership === 'current' && pendingJoin === undefined;
  return isNews ? { data: { membership: 'rejoin' } } : {};
}

/**
 * A refused member must rejoin, because its partitions may have new owners. An error about an earlier generation is
 * stale.
 */
export function handleGroupError(consumer: ConsumerData, { message }: EventOf<ConsumerSpec, GroupError>): Result {
  const { generation } = consumer.deferredReply ?? consumer;
  return message.generation === generation
    ? { data: { membership: 'lost', pendingJoin: undefined, deferredReply: undefined } }
    : {};
}

// ————— leases —————

/** The next poll acts on a change, so the current batch is finished first. An answer that was overtaken is ignored. */
export function receiveLeases(
  { partitions, pendingJoin, leasesReadMicros = 0 }: ConsumerData,
  { message: { offsets, readMicros, key }, env }: EventOf<ConsumerSpec, 'leases' | 'leaseLost'>,
): Result {
  if (readMicros < leasesReadMicros || (pendingJoin !== undefined && pendingJoin.key !== key)) return {};
  const data = { pendingJoin: undefined, leasesReadMicros: readMicros, newAssignment: offsets };
  if (pendingJoin !== undefined)
    return {
      data,
      effects: [{ kind: 'cancelTimer', name: 'join' }, startTimer('heartbeat', env.parameters.heartbeatMs)],
    };
  const isUnchanged =
    offsets.length === partitions.length &&
    partitions.every((owned) => offsets.some((held) => isSameTenure(owned, held)));
  return { data: isUnchanged ? { ...data, newAssignment: undefined } : data };
}

/** A consumer that commits first doesn't start on records whose commit was refused. */
export function dropRefusedRecords(consumer: ConsumerData, { message }: EventOf<ConsumerSpec, 'leaseLost'>): Result {
  if (consumer.batchIndex > 0) return {};
  const lost = message.answered
    .filter((sent) => !message.offsets.some((held) => isSameTenure(sent, held)))
    .map(({ partition }) => partition);
  return { data: { batch: consumer.batch.filter(({ partition }) => !lost.includes(partition)) } };
}

// ————— leaving —————

/** A static member never sends `leave`, so that a quick restart causes no rebalance. */
function sendLeave({ memberId }: ConsumerData, reason: LeaveReason, { env }: Event): Effect[] {
  if (usesLeases(env.parameters))
    return [send({ kind: 'releaseLeases', key: createKey('releaseLeases', env), memberId })];
  return env.parameters.staticMembers ? [] : [send({ kind: 'leave', key: createKey('leave', env), memberId, reason })];
}

/**
 * A member that stops polling may be stuck, so it leaves the group, but it finishes its batch. A static member sends no
 * `leave`, so its commit fails only because it forgets its generation. The heartbeat thread checks this limit, so
 * nothing does while a join is pending. Leases have no such limit.
 */
export function exceedPollInterval(consumer: ConsumerData, event: Event): Result {
  if (isJoinPending(consumer) || usesLeases(event.env.parameters)) return {};
  const { batch, batchIndex: doneCount } = consumer;
  const generation = event.env.parameters.staticMembers ? undefined : consumer.generation;
  return {
    data: { membership: 'lost', generation },
    effects: [
      { kind: 'note', fact: { kind: 'pollIntervalExceeded', batchSize: batch.length, doneCount } },
      ...sendLeave(consumer, 'pollTimeout', event),
    ],
  };
}

export function close(consumer: ConsumerData, event: Event): Result {
  return {
    data: { partitions: [] },
    effects: [...noteRevoked(consumer.partitions, 'closed'), ...sendLeave(consumer, 'closed', event)],
  };
}
