/*
 * Checks reads without a search. If no value is written twice, each read names its write. A history is then linearizable
 * unless each of two values must precede the other (Gibbons & Korach, "Testing shared memories", 1997).
 * Trace entry ids serve as the clock.
 */
import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Operation } from './protocol/index.ts';
import type { RequestTraceEntry } from './types.ts';

type Version = {
  /** When its write began. */
  readonly invokedId: number;
  /** When a client first learned that it was written. */
  readonly knownId?: number;
  /** The value was written twice, so a read can't tell which write it saw. */
  readonly isAmbiguous?: boolean;
};

/** A read or write that was answered. */
type Access = {
  readonly key: string;
  readonly value: number | null;
  readonly isRead: boolean;
  readonly invokedId: number;
  readonly invokedMicros: Micros;
  readonly returnedId: number;
  /** The `knownId` of the version that it read or wrote. */
  readonly knownId: number;
};

/** A read that no order of the operations allows, and an access to the value that had replaced the one that it saw. */
type Conflict = { readonly entry: RequestTraceEntry; readonly read: Access; readonly newer: Access };

/** `writesBehind` counts the confirmed writes that had certainly replaced its value before it began. */
type StaleRead = { readonly client: string; readonly number: number; readonly writesBehind: number };

type OpenRequest = { readonly operation: Operation; readonly invokedId: number; readonly invokedMicros: Micros };

export type RegisterHistory = {
  readonly open: PersistentMap<string, OpenRequest>;
  /** By `key=value`. */
  readonly versions: PersistentMap<string, Version>;
  readonly accesses: ChunkedVector<Access>;
  /** Whether every operation could be checked, so that a history without a conflict is linearizable. */
  readonly isExact: boolean;
  readonly firstConflict?: Conflict;
  /** Reads of a value that a confirmed write had certainly replaced before the read began. */
  readonly staleReads: number;
  readonly lastStaleRead?: Conflict;
  /** The latest ones, for the picture. */
  readonly recentStaleReads: readonly StaleRead[];
};

export const EMPTY_REGISTER_HISTORY: RegisterHistory = {
  open: emptyMap(),
  versions: emptyMap(),
  accesses: emptyVector(),
  isExact: true,
  staleReads: 0,
  recentStaleReads: [],
};

const MAX_RECENT_STALE_READS = 48;
/** The count stops here, so that a read costs no more as a partition goes on. */
export const MAX_WRITES_BEHIND = 99;

const UNWRITTEN: Version = { invokedId: -1, knownId: -1 };

export function updateRegisterHistory(before: RegisterHistory, entry: RequestTraceEntry): RegisterHistory {
  const id = `${entry.address}/${entry.data.number}`;
  if (entry.kind === 'operationInvoked')
    return recordInvocation(before, id, {
      operation: entry.data.operation,
      invokedId: entry.id,
      invokedMicros: entry.atMicros,
    });
  const request = before.open.get(id);
  if (request === undefined || entry.kind === 'operationRetried') return before;
  const history = { ...before, open: before.open.delete(id) };
  const result = entry.kind === 'operationReturned' ? entry.data.result : undefined;
  if (result === undefined) return history;
  const { operation, ...invoked } = request;
  if (operation.op === 'write') return recordAccess(history, entry, { ...operation, ...invoked, isRead: false });
  if (operation.op !== 'read' || !('value' in result)) return history;
  return recordAccess(history, entry, { key: operation.key, value: result.value, ...invoked, isRead: true });
}

function recordInvocation(before: RegisterHistory, id: string, request: OpenRequest): RegisterHistory {
  const { operation, invokedId } = request;
  if (!('key' in operation)) return before;
  const open = before.open.set(id, request);
  if (operation.op === 'read') return { ...before, open };
  const versions = before.versions.update(`${operation.key}=${operation.value}`, (earlier) => ({
    invokedId,
    isAmbiguous: earlier !== undefined,
  }));
  return { ...before, open, versions, isExact: before.isExact && operation.op === 'write' };
}

function recordAccess(
  before: RegisterHistory,
  entry: RequestTraceEntry,
  { key, value, isRead, invokedId, invokedMicros }: Omit<Access, 'returnedId' | 'knownId'>,
): RegisterHistory {
  const name = `${key}=${value}`;
  const version = value === null ? UNWRITTEN : before.versions.get(name);
  if (version === undefined || (isRead && version.isAmbiguous)) return { ...before, isExact: false };
  const knownId = version.isAmbiguous ? entry.id : (version.knownId ?? entry.id);
  // A read can't take effect before the write that it saw has begun.
  const earliestId = isRead ? Math.max(invokedId, version.invokedId) : invokedId;
  const access = { key, value, isRead, invokedId: earliestId, invokedMicros, returnedId: entry.id, knownId };
  return {
    ...(isRead ? checkRead(before, entry, access) : before),
    versions: before.versions.set(name, { ...version, knownId }),
    accesses: before.accesses.append(access),
  };
}

function checkRead(before: RegisterHistory, entry: RequestTraceEntry, read: Access): RegisterHistory {
  let history = before;
  for (let index = before.accesses.size - 1; index >= 0; index--) {
    const newer = before.accesses.get(index)!;
    if (newer.returnedId <= read.knownId) break;
    const isBetween = read.knownId < newer.invokedId && newer.knownId < read.invokedId;
    if (!isBetween || newer.key !== read.key || newer.value === read.value) continue;
    const conflict = { entry, read, newer };
    history = { firstConflict: conflict, ...history };
    // If two reads conflict, either of them may be the stale one.
    if (!newer.isRead && newer.returnedId < read.invokedId)
      return {
        ...history,
        staleReads: history.staleReads + 1,
        lastStaleRead: conflict,
        recentStaleReads: [
          ...history.recentStaleReads.slice(1 - MAX_RECENT_STALE_READS),
          { client: entry.address, number: entry.data.number, writesBehind: countMissedWrites(before, read) },
        ],
      };
  }
  return history;
}

function countMissedWrites({ accesses }: RegisterHistory, read: Access): number {
  let count = 0;
  for (let index = accesses.size - 1; index >= 0 && count < MAX_WRITES_BEHIND; index--) {
    const { isRead, key, invokedId, returnedId } = accesses.get(index)!;
    if (returnedId <= read.knownId) break;
    if (!isRead && key === read.key && read.knownId < invokedId && returnedId < read.invokedId) count++;
  }
  return count;
}
