import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { invariant } from '#engine/simulation/kernel/invariant.ts';
import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import type { Entry, LogIndex, Term } from './entry.ts';

/**
 * The entries of a server after its snapshot (dissertation §3.5, §5). Logs are immutable and share structure, so it
 * costs little to keep many versions. Indices are those of Raft: the very first entry has index 1.
 */
export type Log = {
  /** The last entry that the snapshot replaces; 0, with term 0, if there is no snapshot. */
  readonly snapshotIndex: LogIndex;
  readonly snapshotTerm: Term;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** The entry with index i is at i − 1 − shift. The vector's own first index moves with the compaction. */
  readonly entries: ChunkedVector<Entry>;
  readonly shift: number;
  /** No entry after this index is a configuration. So a restarted server need not look through its whole log for one. */
  readonly configuredUpTo: LogIndex;
};

/** A log without entries, as at a first boot. */
export const EMPTY_LOG: Log = logAfter(0, 0);

/** A log without entries that begins after a snapshot. */
export function logAfter(snapshotIndex: LogIndex, snapshotTerm: Term): Log {
  return {
    snapshotIndex,
    snapshotTerm,
    lastIndex: snapshotIndex,
    lastTerm: snapshotTerm,
    entries: emptyVector(),
    shift: snapshotIndex,
    configuredUpTo: 0,
  };
}

/** The entry at an index; undefined if the snapshot has replaced it, or if the log is shorter. */
export function entryAt(log: Log, index: LogIndex): Entry | undefined {
  return log.entries.get(index - 1 - log.shift);
}

/** The whole chunk that begins at an index, if one does. Logs share it, so what is known of it is known for all of them. */
export function chunkFrom(log: Log, index: LogIndex): readonly Entry[] | undefined {
  return log.entries.chunkFrom(index - 1 - log.shift);
}

/** The term at an index: 0 before the first entry, undefined if it is no longer known or not known yet. */
export function termAt(log: Log, index: LogIndex): Term | undefined {
  if (index === log.snapshotIndex) return log.snapshotTerm;
  if (index === log.lastIndex) return log.lastTerm;
  return entryAt(log, index)?.term;
}

/** Whether the log or its snapshot has the entry with this index and term (AppendEntries, rule 2). */
export function matches(log: Log, index: LogIndex, term: Term): boolean {
  return index <= log.lastIndex && termAt(log, index) === term;
}

/** Adds an entry. Its index must be the next one. (That terms never go back is an invariant with its own checker.) */
export function append(log: Log, entry: Entry): Log {
  invariant(entry.index === log.lastIndex + 1, 'an entry was appended that is not the next one');
  const next = copyLog(log);
  next.lastIndex = entry.index;
  next.lastTerm = entry.term;
  next.entries = log.entries.append(entry);
  if (entry.kind === 'configuration') next.configuredUpTo = entry.index;
  return next;
}

function copyLog({
  snapshotIndex,
  snapshotTerm,
  lastIndex,
  lastTerm,
  entries,
  shift,
  configuredUpTo,
}: Log): MutableCopy<Log> {
  return { snapshotIndex, snapshotTerm, lastIndex, lastTerm, entries, shift, configuredUpTo };
}

/** Deletes the entry at `fromIndex` and all that follow it (AppendEntries, rule 3). */
function truncate(log: Log, fromIndex: LogIndex): Log {
  invariant(fromIndex > log.snapshotIndex, 'an entry that a snapshot has replaced cannot be deleted');
  if (fromIndex > log.lastIndex) return log;
  const next = copyLog(log);
  next.lastIndex = fromIndex - 1;
  next.lastTerm = termAt(log, next.lastIndex)!;
  next.entries = log.entries.dropBack(log.lastIndex - next.lastIndex);
  return next;
}

/** The entries from an index on, at most `limit` of them. */
export function entriesFrom(log: Log, fromIndex: LogIndex, limit: number): readonly Entry[] {
  if (fromIndex > log.lastIndex) return NONE;
  return log.entries.slice(fromIndex - 1 - log.shift, Math.min(fromIndex - 1 + limit, log.lastIndex) - log.shift);
}

const NONE: readonly Entry[] = [];

/** Replaces everything up to `index` by the snapshot. The log must reach that far (dissertation §5.1). */
export function compact(log: Log, index: LogIndex): Log {
  const term = termAt(log, index);
  invariant(term !== undefined && index <= log.lastIndex, 'a log was compacted beyond its end');
  if (index <= log.snapshotIndex) return log;
  const next = copyLog(log);
  next.snapshotIndex = index;
  next.snapshotTerm = term;
  next.entries = log.entries.dropFront(index - log.snapshotIndex);
  return next;
}

/**
 * Adds a leader's entries to a log, after a place where both logs agree (AppendEntries, rules 3 to 5).
 * Only a conflict, the same index with another term, deletes anything: an old, shorter message deletes nothing.
 * @returns the log and, if something was deleted, the first deleted index.
 */
export function merge(log: Log, entries: readonly Entry[]): { readonly log: Log; readonly discardedFrom?: LogIndex } {
  let merged = log;
  let discardedFrom: LogIndex | undefined;
  for (const entry of entries) {
    if (entry.index <= merged.snapshotIndex) continue;
    if (entry.index <= merged.lastIndex) {
      if (termAt(merged, entry.index) === entry.term) continue;
      discardedFrom = entry.index;
      merged = truncate(merged, entry.index);
    }
    merged = append(merged, entry);
  }
  return discardedFrom === undefined ? { log: merged } : { log: merged, discardedFrom };
}

/**
 * Whether a candidate's log is at least as up-to-date as this one: the later last term wins, then the longer log
 * (RequestVote, rule 2; paper §5.4.1, dissertation §3.6.1).
 */
export function isUpToDate(log: Log, lastLogIndex: LogIndex, lastLogTerm: Term): boolean {
  return lastLogTerm > log.lastTerm || (lastLogTerm === log.lastTerm && lastLogIndex >= log.lastIndex);
}

/** The last index at or before `index` with a term of at most `term`. If the log has none, the index of the snapshot. */
export function lastIndexOfTermAtMost(log: Log, index: LogIndex, term: Term): LogIndex {
  let at = Math.min(index, log.lastIndex);
  while (at > log.snapshotIndex && termAt(log, at)! > term) at--;
  return at;
}
