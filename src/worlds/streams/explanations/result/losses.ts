import { capitalize } from '#common/utils/text.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { nameOrCount } from '#engine/scene/result/factText.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { RecordRef } from '../../model/protocol/facts.ts';
import type { Partition, PartitionOffset } from '../../model/protocol/records.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';

/** A record that its consumer had fetched, but not finished, when it crashed. */
type Orphan = { readonly record: RecordRef; readonly fetch: Entry<'batchFetched'>; readonly crashMicros: Micros };

const passes = (offsets: readonly PartitionOffset[], { partition, offset }: RecordRef): boolean =>
  offsets.some((other) => other.partition === partition && other.offset > offset);

function findLostOrphans(trace: readonly AnyEntry[]): Orphan[] {
  const batches = new Map<Address, Entry<'batchFetched'>>();
  const committed = new Map<Partition, number>();
  const finished = new Set<number>();
  const orphans = new Map<number, Orphan>();
  for (const entry of trace) {
    const { kind, data } = entry;
    if (kind === 'offsetsCommitted' || kind === 'offsetsReset')
      for (const { partition, offset } of data.offsets) committed.set(partition, offset);
    else if (kind === 'workFinished' || kind === 'recordForwarded') finished.add(data.itemId);
    else if (entry.kind === 'batchFetched') {
      batches.set(entry.address, entry);
      for (const { itemId } of entry.data.records) orphans.delete(itemId);
    } else if (kind === 'crashed') {
      const fetch = batches.get(entry.address);
      batches.delete(entry.address);
      for (const record of fetch?.data.records ?? [])
        orphans.set(record.itemId, { record, fetch: fetch!, crashMicros: entry.atMicros });
    }
  }
  return [...orphans.values()].filter(
    ({ record }) => !finished.has(record.itemId) && (committed.get(record.partition) ?? 0) > record.offset,
  );
}

/** The partition's next owner. The group names it a moment before it learns of that itself. */
function findTakeover(
  trace: readonly AnyEntry[],
  record: RecordRef,
  crashed: Address,
): Pick<AnyEntry, 'address' | 'atMicros'> | undefined {
  for (const { kind, data, address, atMicros } of trace) {
    if (kind === 'partitionsAssigned' && passes(data.offsets, record)) return { address, atMicros };
    if (kind !== 'rebalanceCompleted') continue;
    const owner = data.assignment.find(({ partitions }) => partitions.includes(record.partition));
    if (owner !== undefined && owner.consumer !== crashed) return { address: owner.consumer, atMicros };
  }
  return undefined;
}

/** The records whose offset was committed before a crash kept their consumer from processing them. */
export function getLossFacts(trace: readonly AnyEntry[], isCommittedByTimer: boolean): ResultFact[] {
  const lost = findLostOrphans(trace).sort((a, b) => a.record.itemId - b.record.itemId);
  const ids = lost.map(({ record }) => record.itemId);
  const sentence = `${capitalize(nameOrCount(ids, 'record'))} ${ids.length === 1 ? 'was' : 'were'} committed, but never processed.`;
  return lost.flatMap(({ record, fetch, crashMicros }): ResultFact[] => {
    const job = record.itemId;
    const own = { process: fetch.address, job };
    const later = trace.slice(trace.indexOf(fetch));
    const commit = later.find(({ kind, data }) => kind === 'offsetsCommitted' && passes(data.offsets, record));
    const takeover = findTakeover(later, record, fetch.address);
    const facts: (ResultFact | undefined)[] = [
      { ...own, kind: 'fetch', label: `fetches record ${job}`, tone: 'waiting', fromMicros: fetch.atMicros },
      commit && {
        ...own,
        kind: 'earlyCommit',
        label: isCommittedByTimer ? 'its timer commits it' : 'commits',
        tone: 'active',
        fromMicros: commit.atMicros,
      },
      takeover && {
        kind: 'skip',
        process: takeover.address,
        job,
        label: `starts after ${ids.length === 1 ? `record ${job}` : 'them'}`,
        tone: 'failed',
        fromMicros: takeover.atMicros,
        sentence,
      },
      {
        process: fetch.address,
        lane: 'lost',
        kind: 'lostRecord',
        label: 'never processed',
        shortLabel: String(job),
        tone: 'failed',
        shape: 'card',
        fromMicros: crashMicros,
        sentence,
        severity: FACT_SEVERITY.serious,
      },
    ];
    return facts.filter((fact) => fact !== undefined);
  });
}
