import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import { formatPartition, type Partition } from '../model/protocol/records.ts';
import type { AnyEntry } from '../model/types.ts';

/** Follows who reads each partition, so that a trace can say what an unread record waits for. */
export function createPartitionWaits(usesLeases: boolean) {
  const readers = new Map<Partition, Address>();
  /** A consumer that has restarted stays here until it's back in the group. */
  const silent = new Set<Address>();
  const members = new Set<Address>();

  function release(consumer: Address, partitions: readonly Partition[]): void {
    for (const partition of partitions) if (readers.get(partition) === consumer) readers.delete(partition);
  }

  function read({ kind, data, address }: AnyEntry): void {
    switch (kind) {
      case 'crashed':
      case 'paused':
        silent.add(address);
        break;
      case 'resumed':
        silent.delete(address);
        break;
      case 'partitionsAssigned':
        if (silent.delete(address)) release(address, [...readers.keys()]);
        members.add(address);
        for (const { partition } of data.offsets) readers.set(partition, address);
        break;
      case 'partitionsRevoked':
        release(address, data.partitions);
        break;
      case 'memberJoined':
        members.add(data.consumer);
        if (data.isNew) release(data.consumer, [...readers.keys()]);
        break;
      case 'memberRemoved':
        members.delete(data.consumer);
        release(data.consumer, [...readers.keys()]);
        break;
      case 'leasesFreed':
        release(data.consumer, data.partitions);
        break;
    }
  }

  function describeUnassigned(): string {
    if (usesLeases) return 'Waits for a consumer to take the lease';
    return members.size > 0 ? 'Waits for the rebalance' : 'Waits for a consumer to join';
  }

  function describe(partition: Partition): { readonly label: string; readonly dependsOn: Address } {
    const reader = readers.get(partition);
    if (reader === undefined) return { label: describeUnassigned(), dependsOn: COORDINATOR };
    if (silent.has(reader))
      return {
        label: `Waits for ${reader}’s ${usesLeases ? 'lease to expire' : 'session timeout'}`,
        dependsOn: reader,
      };
    return { label: `Waits in ${formatPartition(partition)} for ${reader} to fetch it`, dependsOn: BROKER };
  }

  return { read, describe };
}
