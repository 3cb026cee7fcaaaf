import { formatTimeLeft, getCountdownTickMicros } from '#engine/scene/faults.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { Address, Micros, RunningTimer } from '#engine/simulation/kernel/types.ts';
import { getSilentMembers } from '../model/members.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import type { OwnedPartition } from '../model/protocol/consumer.ts';
import { findOwner, type Group, type Member } from '../model/protocol/coordinator.ts';
import type { Partition } from '../model/protocol/records.ts';
import { type Consumer, getGroup, getLiveConsumers } from '../model/queries.ts';
import type { View } from '../model/types.ts';

/** Whether the group knows this incarnation of the consumer, whatever the consumer itself believes. */
export const isMember = ({ data }: Consumer, { members }: Group): boolean =>
  members.some(({ id }) => id === data?.memberId);

/** Undefined unless the consumer believes that the partition is its own. */
export const findHeld = ({ data }: Consumer, partition: Partition): OwnedPartition | undefined =>
  data?.partitions.find((owned) => owned.partition === partition);

/** Whether the consumer believes that the partition is its own, and is right. */
export function isRightfulHolder(consumer: Consumer, partition: Partition, group: Group): boolean {
  const held = findHeld(consumer, partition);
  if (held === undefined || !isMember(consumer, group)) return false;
  return (
    held.lease === undefined ||
    (findOwner(group, partition)?.id === consumer.data?.memberId && group.leases?.[partition] === held.lease)
  );
}

/** Who has a partition, as the group and the consumers see it. */
export type Ownership = {
  /** The consumers that hold on to it although they are out of the group, or have lost its lease. */
  readonly zombies: readonly Address[];
} & (
  | { readonly kind: 'read'; readonly by: Consumer }
  /** `absent`: its owner is down, and the group has not noticed. `assigned`: its owner has yet to hear of it. */
  | { readonly kind: 'absent' | 'revoked' | 'assigned'; readonly address: Address }
  | { readonly kind: 'none' }
);

export function getOwnership(view: View, partition: Partition): Ownership {
  const group = getGroup(view);
  const consumers = getLiveConsumers(view);
  const holders = consumers.filter((consumer) => findHeld(consumer, partition));
  const zombies = holders
    .filter((consumer) => !isRightfulHolder(consumer, partition, group))
    .map(({ address }) => address);
  const reader = holders.find((consumer) => isRightfulHolder(consumer, partition, group));
  if (reader !== undefined) return { kind: 'read', by: reader, zombies };
  const owner = findOwner(group, partition);
  if (owner === undefined) return { kind: 'none', zombies };
  const { id, address } = owner;
  const data = consumers.find((consumer) => consumer.data?.memberId === id)?.data;
  if (data === undefined) return { kind: 'absent', address, zombies };
  return { kind: group.isRebalancing ? 'revoked' : 'assigned', address, zombies };
}

/** The member that will get every partition, because the group has no other. */
export function findSoleHeir(view: View): Address | undefined {
  const group = getGroup(view);
  if (!group.isRebalancing || group.members.length !== 1) return undefined;
  return getLiveConsumers(view).find((consumer) => isMember(consumer, group))?.address;
}

/** The lease store's timer that each renewal restarts. */
export const findExpiryTimer = (member: Member, view: View): RunningTimer | undefined =>
  view.process(COORDINATOR)!.timers.find(({ name }) => name === `session:${member.id}`);

/** Undefined unless the member holds leases that it can't renew. */
function findCountdown(member: Member, view: View) {
  const expiry = findExpiryTimer(member, view);
  const isSilent = getSilentMembers(view).includes(member) || !areConnected(view.rules(), member.address, COORDINATOR);
  if (!isSilent || expiry === undefined || member.partitions.length === 0) return undefined;
  return expiry;
}

/** "85 s". Undefined unless the member holds leases that it can't renew. */
export function formatTimeToExpiry(member: Member, view: View): string | undefined {
  const countdown = findCountdown(member, view);
  return countdown && formatTimeLeft(countdown.dueMicros, view.nowMicros);
}

/** When the first countdown next ticks. Infinity if none runs. */
export function getExpiryTickMicros(view: View): Micros {
  const ticks = getGroup(view)
    .members.flatMap((member) => findCountdown(member, view) ?? [])
    .map(({ dueMicros }) => getCountdownTickMicros(dueMicros, view.nowMicros));
  return Math.min(...ticks);
}
