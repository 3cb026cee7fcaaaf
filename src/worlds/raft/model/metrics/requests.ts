import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { addDuration, type Durations, emptyDurations, slideWindow } from '#engine/simulation/metrics/slidingWindow.ts';
import type { Operation, Result } from '../protocol/index.ts';
import type { RaftEntryKind, RequestTraceEntry } from '../types.ts';

type OpenRequest = {
  readonly operation: Operation;
  readonly invokedMicros: Micros;
  /** Its client has crashed or left, so nobody waits for the answer. */
  readonly isOrphaned?: true;
};

/**
 * How long a client went without a reply. Such a period starts with the first request after the last reply, and ends
 * with the next reply. If the client has no pending request, it ends when the client gave up on its last one.
 */
export type ClientWaitStats = {
  readonly open: number;
  readonly sinceMicros: Micros | undefined;
  /** When the period's last request was abandoned or refused. */
  readonly endedMicros: Micros;
  readonly totalMicros: Micros;
  readonly longestMicros: Micros;
};

/** Statistics on client requests and their outcomes. Session registration does not count. */
export type RequestStats = {
  readonly ok: number;
  /** Refused, and so not executed. */
  readonly failed: number;
  /** Abandoned: the client does not know whether they were executed. */
  readonly unknown: number;
  /** Retries, not counting each request's first attempt. */
  readonly retried: number;
  readonly jobsSubmitted: number;
  readonly open: PersistentMap<string, OpenRequest>;
  readonly latency: Durations;
  /** The latency of the latest successful request. */
  readonly lastMicros: Micros | undefined;
  readonly waiting: PersistentMap<Address, ClientWaitStats>;
  /** The ids of acknowledged jobs, by log index. */
  readonly acknowledged: PersistentMap<number, number>;
  readonly lastRead: number | undefined;
  readonly lastWrite: number | undefined;
  readonly answered: PersistentMap<Address, number>;
  readonly lastReadMicros: Micros | undefined;
};

export const EMPTY_REQUEST_STATS: RequestStats = {
  ok: 0,
  failed: 0,
  unknown: 0,
  retried: 0,
  jobsSubmitted: 0,
  open: emptyMap(),
  latency: emptyDurations(),
  lastMicros: undefined,
  waiting: emptyMap(),
  acknowledged: emptyMap(),
  lastRead: undefined,
  lastWrite: undefined,
  answered: emptyMap(),
  lastReadMicros: undefined,
};

const EMPTY_WAIT_STATS: ClientWaitStats = {
  open: 0,
  sinceMicros: undefined,
  endedMicros: 0,
  totalMicros: 0,
  longestMicros: 0,
};

export const REQUEST_KINDS: readonly RaftEntryKind[] = [
  'operationInvoked',
  'operationReturned',
  'operationUnknown',
  'operationRetried',
];

/**
 * Applies a client's trace entry, and ignores all others. A period without a reply counts as unavailability if it is
 * longer than `timeoutMicros`.
 */
export function updateRequestStats(
  before: RequestStats,
  entry: RequestTraceEntry,
  timeoutMicros: Micros,
): RequestStats {
  const { address, atMicros, data } = entry;
  if (!address.startsWith('client')) return before;
  const id = `${address}:${data.number}`;
  if (entry.kind === 'operationInvoked') {
    const { operation } = entry.data;
    if (operation.op === 'register') return before;
    return {
      ...before,
      jobsSubmitted: before.jobsSubmitted + (operation.op === 'submit' ? 1 : 0),
      open: before.open.set(id, { operation, invokedMicros: atMicros }),
      waiting: startWaiting(before.waiting, address, atMicros),
    };
  }
  const request = before.open.get(id);
  if (request === undefined) return before;
  if (entry.kind === 'operationRetried') return { ...before, retried: before.retried + 1 };
  const isOk = entry.kind === 'operationReturned' && entry.data.status === 'ok';
  const after: RequestStats = {
    ...before,
    open: before.open.delete(id),
    waiting: stopWaiting(before.waiting, address, atMicros, isOk, timeoutMicros),
  };
  if (!isOk) {
    return entry.kind === 'operationUnknown'
      ? { ...after, unknown: before.unknown + 1 }
      : { ...after, failed: before.failed + 1 };
  }
  const answered = before.answered.update(address, (count = 0) => count + 1);
  return recordSuccess({ ...after, answered }, request, entry.data.result!, atMicros);
}

export function orphanRequests(before: RequestStats, client: Address): RequestStats {
  let { open } = before;
  for (const [id, request] of before.open.entries())
    if (id.startsWith(`${client}:`)) open = open.set(id, { ...request, isOrphaned: true });
  return open === before.open ? before : { ...before, open };
}

function recordSuccess(before: RequestStats, request: OpenRequest, result: Result, atMicros: Micros): RequestStats {
  const { operation, invokedMicros } = request;
  const lastMicros = atMicros - invokedMicros;
  const latency = addDuration(slideWindow(before.latency, atMicros), atMicros, lastMicros);
  const after = { ...before, ok: before.ok + 1, latency, lastMicros };
  switch (operation.op) {
    case 'read':
      return 'value' in result ? { ...after, lastRead: result.value ?? 0, lastReadMicros: lastMicros } : after;
    case 'write':
      return { ...after, lastWrite: operation.value };
    case 'submit':
      return 'position' in result && !('jobId' in result)
        ? { ...after, acknowledged: before.acknowledged.set(result.position, operation.jobId) }
        : after;
    default:
      return after;
  }
}

function startWaiting(waiting: RequestStats['waiting'], client: Address, atMicros: Micros): RequestStats['waiting'] {
  const known = waiting.get(client) ?? EMPTY_WAIT_STATS;
  return waiting.set(client, { ...known, open: known.open + 1, sinceMicros: known.sinceMicros ?? atMicros });
}

function stopWaiting(
  waiting: RequestStats['waiting'],
  client: Address,
  atMicros: Micros,
  isOk: boolean,
  timeoutMicros: Micros,
): RequestStats['waiting'] {
  const known = waiting.get(client) ?? EMPTY_WAIT_STATS;
  const open = Math.max(0, known.open - 1);
  if (!isOk) return waiting.set(client, { ...known, open, endedMicros: atMicros });
  const periodMicros = atMicros - (known.sinceMicros ?? atMicros);
  const counted = periodMicros > timeoutMicros ? periodMicros : 0;
  return waiting.set(client, {
    open,
    sinceMicros: open > 0 ? atMicros : undefined,
    endedMicros: atMicros,
    totalMicros: known.totalMicros + counted,
    longestMicros: Math.max(known.longestMicros, counted),
  });
}

/** How long a client has gone without replies up to `nowMicros`: in total, and the longest period. */
export function getUnavailability(
  waiting: ClientWaitStats,
  nowMicros: Micros,
  timeoutMicros: Micros,
): { readonly totalMicros: Micros; readonly longestMicros: Micros } {
  const { open, sinceMicros, endedMicros, totalMicros, longestMicros } = waiting;
  const until = open > 0 ? nowMicros : endedMicros;
  const periodMicros = sinceMicros === undefined ? 0 : until - sinceMicros;
  const counted = periodMicros > timeoutMicros ? periodMicros : 0;
  return { totalMicros: totalMicros + counted, longestMicros: Math.max(longestMicros, counted) };
}
