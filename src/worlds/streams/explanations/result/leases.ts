import type { ResultFact } from '#engine/scene/result/fact.ts';
import { formatLength } from '#engine/scene/result/periods.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Partition } from '../../model/protocol/records.ts';
import type { AnyEntry } from '../../model/types.ts';

/** Leases that changed hands, and how long those of a crashed consumer had no reader. */
export function getLeaseFacts(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const owners = new Map<Partition, Address>();
  /** By partition, the crash of its owner. */
  const crashes = new Map<Partition, AnyEntry>();
  const facts = new Map<string, ResultFact>();
  // A cycle takes several leases at once, and one mark stands for them all.
  const add = (fact: ResultFact) => facts.set(`${fact.kind} ${fact.process} ${fact.fromMicros}`, fact);
  const addUnread = ({ address: process, atMicros: fromMicros }: AnyEntry, toMicros?: Micros) => {
    const time = formatLength({ fromMicros, toMicros }, untilMicros);
    add({
      kind: 'unread',
      process,
      label: toMicros === undefined ? `unread for ${time}` : `taken over after ${time}`,
      tone: 'neutral',
      shape: 'dashed',
      fromMicros,
      toMicros: toMicros ?? untilMicros,
    });
  };
  for (const entry of trace) {
    const { kind, data, atMicros: fromMicros } = entry;
    if (kind === 'crashed' && data.stop === undefined)
      for (const [partition, owner] of owners)
        if (owner === entry.address && !crashes.has(partition)) crashes.set(partition, entry);
    if (kind === 'leasesFreed' && data.reason === 'expired')
      add({ kind: 'leaseExpiry', process: data.consumer, label: 'leases expire', tone: 'suspect', fromMicros });
    if (kind === 'leaseTaken') {
      const label = data.from === undefined ? 'takes leases' : 'steals leases';
      if (owners.has(data.partition))
        add({ kind: 'leaseTaken', process: data.consumer, label, tone: 'active', fromMicros });
      owners.set(data.partition, data.consumer);
    }
    if (kind === 'partitionsAssigned')
      for (const { partition } of data.offsets) {
        const crash = crashes.get(partition);
        if (crash !== undefined) addUnread(crash, fromMicros);
        crashes.delete(partition);
      }
  }
  for (const crash of crashes.values()) addUnread(crash);
  return [...facts.values()];
}
