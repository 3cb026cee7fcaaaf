import { getProcess } from '../../../kernel/processLookup.ts';
import type { Address, Micros } from '../../../kernel/types.ts';
import type { Measure } from '../../../measures/measure.ts';
import { type Entry, entriesFrom, type LogIndex } from '../protocol/index.ts';
import type { RaftTraceEntry, RaftView, ReplicatedQueue } from '../types.ts';

/** The end of a log, after a new leader's entries have overwritten it (DISS 3.5). */
export type Discard = {
  readonly server: Address;
  readonly atMicros: Micros;
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** The deleted entries, as far as they were on the disk. */
  readonly entries: readonly Entry[];
};

const MAX_DISCARDS = 32;
const MAX_ENTRIES = 64;

/**
 * The last 32 times that a server deleted entries, oldest first, so that the page can show them. When the server reports it,
 * the entries are gone from its memory, but not yet from its disk.
 */
export const recentDiscards: Measure<readonly Discard[], ReplicatedQueue, 'entriesDiscarded'> = {
  id: 'recentDiscards',
  hears: ['entriesDiscarded'],
  start: [],
  step: (discards, entry, view) => [...discards.slice(-(MAX_DISCARDS - 1)), toDiscard(entry, view)],
  figures: () => [],
};

function toDiscard({ address, atMicros, data }: RaftTraceEntry<'entriesDiscarded'>, view: RaftView): Discard {
  const { from, to } = data;
  const disk = getProcess(view, 'server', address)?.disk;
  const limit = Math.min(MAX_ENTRIES, to - from + 1);
  const entries = disk === undefined || from <= disk.log.snapshotIndex ? [] : entriesFrom(disk.log, from, limit);
  return { server: address, atMicros, from, to, entries };
}
