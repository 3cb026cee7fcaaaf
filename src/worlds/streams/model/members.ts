import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { usesLeases } from './parameters.ts';
import type { Member } from './protocol/coordinator.ts';
import { getGroup } from './queries.ts';
import type { View } from './types.ts';

/** What has become of a member's process. After a restart, a dynamic consumer has `replaced` its old member. */
export function getMemberState({ id, address }: Member, view: View) {
  const process = getProcess(view, 'consumer', address);
  if (process === undefined || process.stop === 'exited') return 'stopped';
  if (process.status === 'crashed') return 'crashed';
  if (process.data?.memberId !== id) return 'replaced';
  return process.status;
}

/** The members that send no heartbeats, and have not told the coordinator. A dynamic one that stops cleanly tells it. */
export const getSilentMembers = (view: View): Member[] =>
  getGroup(view).members.filter((member) => {
    const state = getMemberState(member, view);
    return state === 'stopped' ? view.parameters.staticMembers && !usesLeases(view.parameters) : state !== 'up';
  });

export const isMember = (consumer: Address, view: View): boolean =>
  getGroup(view).members.some(({ address }) => address === consumer);
