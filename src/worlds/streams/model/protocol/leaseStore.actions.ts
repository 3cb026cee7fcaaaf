import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { REQUEST_TIMEOUT_MS } from './constants.ts';
import { wasSentBefore } from './consumerRequests.ts';
import { findMember, note, restartSession, save, toChanges, withMember, withOffsets } from './coordinator.actions.ts';
import {
  type CoordinatorData,
  type CoordinatorSpec,
  findOwner,
  type Group,
  getCommittedOffset,
  type Member,
} from './coordinator.ts';
import { type LeasedOffset, listPartitions, type Partition, RETRY_TOPIC } from './records.ts';

/*
 * The coordinator as a lease store. A consumer's cycle is one request here, so no two claims conflict. The rules are
 * those of `PartitionLoadBalancer` in the Azure SDK for .NET, and of `DynamoDBCheckpointer` in the Kinesis Client Library.
 */

type Env = BaseEvent<CoordinatorSpec>['env'];
type Effect = EffectOf<CoordinatorSpec>;
type Result = ResultOf<CoordinatorSpec>;

const readLeases = (group: Group, memberId: string, env: Env) => ({
  readMicros: env.elapsedMicros,
  offsets: (findMember(group, memberId)?.partitions ?? []).map((partition) => ({
    partition,
    offset: getCommittedOffset(group, partition),
    lease: group.leases![partition]!,
  })),
});

/** The next lease that a consumer takes: a free one up to its share, or else one of an owner that has two more. */
function pickLease(group: Group, own: Member, isAtStart: boolean, { parameters }: Env): Partition | undefined {
  const all: Partition[] = [
    ...listPartitions(parameters.partitions),
    ...(group.hasRetryTopic ? ([RETRY_TOPIC] as const) : []),
  ];
  const free = all.filter((partition) => findOwner(group, partition) === undefined);
  const owners = group.members.filter((member) => member !== own && member.partitions.length > 0);
  const held = own.partitions.length;
  if (free.length === 0) {
    const largest = owners.toSorted((a, b) => b.partitions.length - a.partitions.length)[0]?.partitions ?? [];
    return largest.length >= held + 2 ? largest.at(-1) : undefined;
  }
  // The consumers that a run begins with leave equal shares for those that have yet to arrive.
  const share = isAtStart
    ? (held + free.length) / Math.max(1, parameters.consumers - owners.length)
    : all.length / (owners.length + 1);
  return held < Math.ceil(share) ? free[0] : undefined;
}

/** Renews the sender's leases, and takes more. An owner that loses one is not asked. */
export function renew(data: CoordinatorData, { message, from, env }: EventOf<CoordinatorSpec, 'renewLeases'>): Result {
  const { memberId: id, key } = message;
  const isKnown = findMember(data.group, id) !== undefined;
  const isAtStart = !isKnown && env.elapsedMicros < msToMicros(REQUEST_TIMEOUT_MS);
  const newcomer = { id, address: from, partitions: [], owned: [], hasJoined: false, joinKey: key, commitKey: key };
  let group = isKnown ? data.group : withMember({ leases: {}, ...data.group }, newcomer);
  const effects = [restartSession(id, env)];
  for (;;) {
    const own = findMember(group, id)!;
    const partition = pickLease(group, own, isAtStart, env);
    if (partition === undefined) break;
    const owner = findOwner(group, partition);
    if (owner)
      group = withMember(group, { ...owner, partitions: owner.partitions.filter((kept) => kept !== partition) });
    const lease = Math.max(env.elapsedMicros, (group.leases![partition] ?? 0) + 1);
    const leases = { ...group.leases, [partition]: lease };
    group = withMember({ ...group, leases }, { ...own, partitions: [...own.partitions, partition] });
    effects.push(note({ kind: 'leaseTaken', consumer: from, partition, lease, from: owner?.address }));
  }
  return save(group, [
    ...effects,
    { kind: 'send', to: from, message: { kind: 'leases', key, ...readLeases(group, id, env) } },
  ]);
}

function free(group: Group, owner: Member | undefined, reason: 'expired' | 'released'): Result {
  if (owner === undefined) return {};
  const { id, address: consumer, partitions } = owner;
  return save({ ...group, members: group.members.filter((member) => member !== owner) }, [
    { kind: 'cancelTimer', name: `session:${id}` },
    ...(partitions.length > 0 ? [note({ kind: 'leasesFreed', consumer, partitions, reason })] : []),
  ]);
}

export const expire = ({ group }: CoordinatorData, { name }: EventOf<CoordinatorSpec, 'timer.session'>): Result =>
  free(
    group,
    group.members.find(({ id }) => name === `session:${id}`),
    'expired',
  );

export const release = ({ group }: CoordinatorData, { message }: EventOf<CoordinatorSpec, 'releaseLeases'>): Result =>
  free(group, findMember(group, message.memberId), 'released');

/** Only the holder of a lease may checkpoint. Any other consumer learns from the refusal that its lease is gone. */
export function checkpoint(
  { group }: CoordinatorData,
  { message, from, env }: EventOf<CoordinatorSpec, 'commit'>,
): Result {
  const { key, offsets, memberId } = message;
  const member = findMember(group, memberId);
  const isHeld = ({ partition, lease }: LeasedOffset) =>
    member?.partitions.includes(partition) && group.leases![partition] === lease;
  const refused = offsets.filter((offset) => !isHeld(offset));
  // A checkpoint that a later one has overtaken moves nothing.
  const changes = member && !wasSentBefore(key, member.commitKey) ? toChanges(group, offsets.filter(isHeld)) : [];
  const accepted = changes.map(({ partition, offset }) => ({ partition, offset }));
  const next =
    member && changes.length > 0 ? withOffsets(withMember(group, { ...member, commitKey: key }), accepted) : group;
  const effects: Effect[] = [];
  if (changes.length > 0)
    effects.push(note({ kind: 'offsetsCommitted', consumer: from, generation: 0, offsets: changes }));
  if (refused.length > 0) effects.push(note({ kind: 'checkpointRefused', consumer: from, offsets: refused }));
  effects.push({
    kind: 'send',
    to: from,
    message:
      refused.length > 0
        ? { kind: 'leaseLost', key, answered: offsets, ...readLeases(next, memberId, env) }
        : { kind: 'ok', key, request: 'commit', generation: undefined, offsets },
  });
  return save(next, effects);
}
