import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { usesLeases } from '../parameters.ts';
import { INITIAL_REBALANCE_DELAY_MS } from './constants.ts';
import { wasSentBefore } from './consumerRequests.ts';
import {
  type CoordinatorData,
  type CoordinatorSpec,
  type Group,
  getCommittedOffset,
  type Member,
  NEW_COORDINATOR,
} from './coordinator.ts';
import type { CoordinatorFact, OffsetChange, RebalanceReason, RemovalReason } from './facts.ts';
import type { ConsumerToCoordinator, GroupError } from './messages.ts';
import { assignPartitions } from './rebalance.ts';
import { findOffset, type PartitionOffset } from './records.ts';

type Event = BaseEvent<CoordinatorSpec>;
type Env = Event['env'];
type Effect = EffectOf<CoordinatorSpec>;
type Result = ResultOf<CoordinatorSpec>;
type Request = Extract<ConsumerToCoordinator, { kind: 'join' | 'heartbeat' | 'commit' }>;

export const note = (fact: CoordinatorFact): Effect => ({ kind: 'note', fact });

/** Saves the group, then performs the effects. */
export const save = (group: Group, then: readonly Effect[]): Result => ({
  data: { group },
  effects: [{ kind: 'persist', disk: group, then }],
});

export const findMember = ({ members }: Group, id: string): Member | undefined =>
  members.find((member) => member.id === id);

/** By name, with consumer 10 after consumer 9. */
const compareMembers = (a: Member, b: Member): number => a.address.length - b.address.length || (a.id < b.id ? -1 : 1);

export const withMember = (group: Group, member: Member): Group => ({
  ...group,
  members: [...group.members.filter(({ id }) => id !== member.id), member].sort(compareMembers),
});

export const restartSession = (memberId: string, env: Env): Effect => ({
  kind: 'startTimer',
  name: `session:${memberId}`,
  afterMicros: msToMicros(env.parameters.sessionTimeoutMs),
});

const reply = (to: Address, kind: 'ok' | 'rebalanceInProgress' | GroupError, request: Request): Effect => ({
  kind: 'send',
  to,
  message: { kind, key: request.key, request: request.kind, generation: request.generation },
});

function sendAssignment(group: Group, { address, joinKey, partitions }: Member): Effect {
  const offsets = partitions.map((partition) => ({ partition, offset: getCommittedOffset(group, partition) }));
  return {
    kind: 'send',
    to: address,
    message: { kind: 'joined', key: joinKey, generation: group.generation, offsets },
  };
}

/**
 * Fences an unknown member or another generation, whose partitions may have new owners. The order is that of
 * `ClassicGroup.validateOffsetCommit`.
 */
function validate(group: Group, { memberId, generation }: Request): GroupError | undefined {
  if (findMember(group, memberId) === undefined) return 'unknownMember';
  return generation === group.generation ? undefined : 'illegalGeneration';
}

export function boot(_: CoordinatorData, { disk, env }: EventOf<CoordinatorSpec, 'boot'>): Result {
  const group = disk ?? NEW_COORDINATOR.group;
  return { data: { ...NEW_COORDINATOR, group }, effects: group.members.map(({ id }) => restartSession(id, env)) };
}

// ————— membership —————

/**
 * A join starts a rebalance, except that a static member that is back within its session keeps its partitions, since
 * nobody else has taken them.
 */
export function join({ group }: CoordinatorData, { message, from, env }: EventOf<CoordinatorSpec, 'join'>): Result {
  const { memberId: id, key: joinKey, generation, owned } = message;
  const known = findMember(group, id);
  const session = restartSession(id, env);
  const isRepeat = known?.joinKey === joinKey;
  if (isRepeat) return { effects: known.hasJoined ? [session] : [session, sendAssignment(group, known)] };
  if (known !== undefined && wasSentBefore(joinKey, known.joinKey)) return {};
  const error = generation === undefined ? undefined : validate(group, message);
  if (error !== undefined) return { effects: [reply(from, error, message)] };
  if (known !== undefined && generation === undefined && env.parameters.staticMembers && canReturn(group, known)) {
    const member = { ...known, joinKey, commitKey: joinKey };
    const returned = note({ kind: 'memberReturned', consumer: from, partitions: member.partitions });
    return save(withMember(group, member), [session, returned, sendAssignment(group, member)]);
  }
  const partitions = known?.partitions ?? [];
  const commitKey = known === undefined || generation === undefined ? joinKey : known.commitKey;
  const member: Member = { id, address: from, partitions, owned, hasJoined: true, joinKey, commitKey };
  const isNew = known === undefined;
  const joined = note({ kind: 'memberJoined', consumer: from, isNew });
  return requestRebalance(withMember(group, member), isNew ? 'joined' : 'rejoined', from, [session, joined]);
}

/** A member that had a partition to give up still owes the group a rebalance. */
const canReturn = (group: Group, { owned, partitions }: Member): boolean =>
  !group.isRebalancing && owned.every((partition) => partitions.includes(partition));

/** Renews the session. The coordinator only ever replies, so this is also how members hear of a rebalance. */
export function heartbeat(
  { group }: CoordinatorData,
  { message, from, env }: EventOf<CoordinatorSpec, 'heartbeat'>,
): Result {
  const error = validate(group, message);
  if (error !== undefined) return { effects: [reply(from, error, message)] };
  const answer = reply(from, group.isRebalancing ? 'rebalanceInProgress' : 'ok', message);
  return { effects: [restartSession(message.memberId, env), answer] };
}

export function leave({ group }: CoordinatorData, { message }: EventOf<CoordinatorSpec, 'leave'>): Result {
  const member = findMember(group, message.memberId);
  if (member === undefined || wasSentBefore(message.key, member.joinKey)) return {};
  return removeMembers(group, [member], message.reason);
}

/**
 * Removes a silent member, which may have crashed. One that waits for the end of a rebalance sends no heartbeats, so it
 * is spared.
 */
export function expireSession({ group }: CoordinatorData, { name }: EventOf<CoordinatorSpec, 'timer.session'>): Result {
  const member = group.members.find(({ id }) => name === `session:${id}`);
  return member === undefined || member.hasJoined ? {} : removeMembers(group, [member], 'sessionTimeout');
}

function removeMembers(group: Group, removed: readonly Member[], reason: RemovalReason): Result {
  const members = group.members.filter((member) => !removed.includes(member));
  const effects = removed.flatMap(({ id, address, partitions }): Effect[] => [
    { kind: 'cancelTimer', name: `session:${id}` },
    note({ kind: 'memberRemoved', consumer: address, partitions, reason }),
  ]);
  const consumer = removed[0]?.address;
  if (members.length > 0) return requestRebalance({ ...group, members }, reason, consumer, effects);
  // With nobody to wait for, the rebalance ends at once. `GroupCoordinator.onCompleteJoin` begins a generation then, too.
  const generation = group.generation + 1;
  return save({ ...group, generation, members, isRebalancing: false }, [
    ...effects,
    ...noteRebalanceStart(group, reason, consumer),
    note({ kind: 'rebalanceCompleted', generation, assignment: [], withheld: [] }),
  ]);
}

/** A change of the subscription needs a rebalance, as in Kafka. */
export function subscribeToRetryTopic({ group }: CoordinatorData, { env }: Event): Result {
  if (group.hasRetryTopic || env.parameters.onFailure !== 'retryTopic') return {};
  const subscribed = { ...group, hasRetryTopic: true };
  if (group.members.length === 0 || usesLeases(env.parameters)) return save(subscribed, []);
  return requestRebalance(subscribed, 'retryTopicAdded', undefined, []);
}

// ————— rebalances —————

/** Changes during a rebalance are part of it, so that each rebalance begins exactly one generation. */
const noteRebalanceStart = (group: Group, reason: RebalanceReason, consumer: Address | undefined): Effect[] =>
  group.isRebalancing ? [] : [note({ kind: 'rebalanceStarted', generation: group.generation + 1, reason, consumer })];

function requestRebalance(
  group: Group,
  reason: RebalanceReason,
  consumer: Address | undefined,
  effects: readonly Effect[],
): Result {
  return save({ ...group, isRebalancing: true }, [...effects, ...noteRebalanceStart(group, reason, consumer)]);
}

export const startInitialDelay = (): Result => ({
  data: { isDelaying: true },
  effects: [{ kind: 'startTimer', name: 'initialDelay', afterMicros: msToMicros(INITIAL_REBALANCE_DELAY_MS) }],
});

export const endInitialDelay = (): Result => ({ data: { isDelaying: false } });

export const startRebalanceTimeout = (_: CoordinatorData, { env }: Event): Result => ({
  data: { isOverdue: false },
  effects: [{ kind: 'startTimer', name: 'rebalance', afterMicros: msToMicros(env.parameters.maxPollIntervalMs) }],
});

export const cancelRebalanceTimeout = (): Result => ({ effects: [{ kind: 'cancelTimer', name: 'rebalance' }] });

/**
 * Removes dynamic members that have not rejoined, so that they can't block the group. Static ones stay, but are no
 * longer waited for.
 */
export function expireRebalance({ group }: CoordinatorData, { env }: Event): Result {
  if (env.parameters.staticMembers) return { data: { isOverdue: true } };
  return removeMembers(
    group,
    group.members.filter(({ hasJoined }) => !hasJoined),
    'rebalanceTimeout',
  );
}

export function canCompleteRebalance({ group: { members }, isDelaying, isOverdue }: CoordinatorData): boolean {
  const joinedCount = members.filter(({ hasJoined }) => hasJoined).length;
  return !isDelaying && joinedCount > 0 && (isOverdue || joinedCount === members.length);
}

export function completeRebalance({ group }: CoordinatorData, { env }: Event): Result {
  const { members, withheld, proposed } = assignPartitions(group, env);
  const next: Group = { ...group, generation: group.generation + 1, members, isRebalancing: false };
  const assignment = members.map(({ address, partitions }) => ({ consumer: address, partitions }));
  const waiting = members.filter(({ id }) => findMember(group, id)?.hasJoined);
  return save(next, [
    note({
      kind: 'rebalanceCompleted',
      generation: next.generation,
      assignment,
      withheld,
      ...(proposed && { proposed }),
    }),
    ...waiting.flatMap((member) => [restartSession(member.id, env), sendAssignment(next, member)]),
  ]);
}

// ————— offsets —————

/**
 * The coordinator checks the member and its generation, so that a zombie can't move the offsets, but not who owns the
 * partitions. A commit that a later one has overtaken moves nothing.
 */
export function commit({ group }: CoordinatorData, { message, from, env }: EventOf<CoordinatorSpec, 'commit'>): Result {
  const { key, generation, offsets, memberId } = message;
  const error = validate(group, message);
  if (error !== undefined) {
    const refused = note({ kind: 'commitRefused', consumer: from, generation, error, offsets });
    return { effects: [refused, reply(from, error, message)] };
  }
  const member = findMember(group, memberId)!;
  if (wasSentBefore(key, member.commitKey)) return { effects: [reply(from, 'ok', message)] };
  return save(withOffsets(withMember(group, { ...member, commitKey: key }), offsets), [
    restartSession(memberId, env),
    note({
      kind: 'offsetsCommitted',
      consumer: from,
      generation: group.generation,
      offsets: toChanges(group, offsets),
    }),
    { kind: 'send', to: from, message: { kind: 'ok', key, request: 'commit', generation, offsets } },
  ]);
}

export function resetOffsets(
  { group }: CoordinatorData,
  { command: { offsets } }: EventOf<CoordinatorSpec, 'command.resetOffsets'>,
): Result {
  return save(withOffsets(group, offsets), [note({ kind: 'offsetsReset', offsets: toChanges(group, offsets) })]);
}

export const withOffsets = (group: Group, offsets: readonly PartitionOffset[]): Group => ({
  ...group,
  offsets: [...group.offsets.filter(({ partition }) => findOffset(offsets, partition) === undefined), ...offsets],
});

export const toChanges = (group: Group, offsets: readonly PartitionOffset[]): OffsetChange[] =>
  offsets.map(({ partition, offset }) => ({ partition, offset, from: getCommittedOffset(group, partition) }));
