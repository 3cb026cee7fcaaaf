import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import { type Entry, entriesFrom, type LogIndex } from '../protocol/index.ts';
import type { RaftTraceEntry, RaftView, ReplicatedQueue } from '../types.ts';

/** A log suffix that a new leader's entries have overwritten (dissertation §3.5). */
export type Discard = {
  readonly server: Address;
  readonly atMicros: Micros;
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** Those of the deleted entries that were on disk. */
  readonly entries: readonly Entry[];
};

const MAX_DISCARDS = 32;
const MAX_ENTRIES = 64;

/**
 * The last `MAX_DISCARDS` log truncations, oldest first, for the log grid. When a server reports one, the entries are
 * gone from its memory, but still on its disk.
 */
export const recentDiscards: Metric<readonly Discard[], ReplicatedQueue, 'entriesDiscarded'> = {
  id: 'recentDiscards',
  entryKinds: ['entriesDiscarded'],
  start: [],
  step: (discards, entry, view) => [...discards.slice(-(MAX_DISCARDS - 1)), toDiscard(entry, view)],
  getValues: () => [],
};

function toDiscard({ address, atMicros, data }: RaftTraceEntry<'entriesDiscarded'>, view: RaftView): Discard {
  const { from, to } = data;
  const disk = getProcess(view, 'server', address)?.disk;
  const limit = Math.min(MAX_ENTRIES, to - from + 1);
  const entries = disk === undefined || from <= disk.log.snapshotIndex ? [] : entriesFrom(disk.log, from, limit);
  return { server: address, atMicros, from, to, entries };
}
