import { emptyMap, type PersistentMap } from '../../../kernel/persistentMap.ts';
import type { Address, Micros } from '../../../kernel/types.ts';
import { addDuration, type Durations, noDurations, slide } from '../../../measures/window.ts';
import type { Operation, Result } from '../protocol/index.ts';
import type { RaftEntryKind, RequestTraceEntry } from '../types.ts';

/** A request that nobody has answered yet. */
type OpenRequest = { readonly operation: Operation; readonly invokedMicros: Micros };

/**
 * How long a client was without an answer. Such a period begins with the first request after the last answer, and ends with
 * the next answer. If the client has no open request, it ends when the client gave up its last one.
 */
export type Waiting = {
  readonly open: number;
  readonly sinceMicros: Micros | undefined;
  /** When the last request of the period was given up or refused. */
  readonly endedMicros: Micros;
  readonly totalMicros: Micros;
  readonly longestMicros: Micros;
};

/** The requests of the clients, and how they ended. Opening a session does not count. */
export type Requests = {
  readonly ok: number;
  /** Refused: they were not carried out. */
  readonly failed: number;
  /** Given up: the client does not know whether they were carried out. */
  readonly unknown: number;
  /** Repeated attempts, without the first one of each request. */
  readonly retried: number;
  readonly jobsSubmitted: number;
  readonly open: PersistentMap<string, OpenRequest>;
  readonly latency: Durations;
  /** How long the last answer took. */
  readonly lastMicros: Micros | undefined;
  readonly waiting: PersistentMap<Address, Waiting>;
  /** The confirmed jobs, by their place in the log. */
  readonly acknowledged: PersistentMap<number, number>;
  readonly lastRead: number | undefined;
  readonly lastWrite: number | undefined;
};

export const NO_REQUESTS: Requests = {
  ok: 0,
  failed: 0,
  unknown: 0,
  retried: 0,
  jobsSubmitted: 0,
  open: emptyMap(),
  latency: noDurations(),
  lastMicros: undefined,
  waiting: emptyMap(),
  acknowledged: emptyMap(),
  lastRead: undefined,
  lastWrite: undefined,
};

const NEVER_ASKED: Waiting = { open: 0, sinceMicros: undefined, endedMicros: 0, totalMicros: 0, longestMicros: 0 };

export const REQUEST_KINDS: readonly RaftEntryKind[] = [
  'operationInvoked',
  'operationReturned',
  'operationUnknown',
  'operationRetried',
];

/** Follows the entries of clients and ignores all others. `timeoutMicros`: a period without an answer counts if it is longer. */
export function followRequests(before: Requests, entry: RequestTraceEntry, timeoutMicros: Micros): Requests {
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
      waiting: begin(before.waiting, address, atMicros),
    };
  }
  const request = before.open.get(id);
  if (request === undefined) return before;
  if (entry.kind === 'operationRetried') return { ...before, retried: before.retried + 1 };
  const isOk = entry.kind === 'operationReturned' && entry.data.status === 'ok';
  const after: Requests = {
    ...before,
    open: before.open.delete(id),
    waiting: end(before.waiting, address, atMicros, isOk, timeoutMicros),
  };
  if (!isOk) {
    return entry.kind === 'operationUnknown'
      ? { ...after, unknown: before.unknown + 1 }
      : { ...after, failed: before.failed + 1 };
  }
  return answered(after, request, entry.data.result!, atMicros);
}

function answered(before: Requests, request: OpenRequest, result: Result, atMicros: Micros): Requests {
  const { operation, invokedMicros } = request;
  const lastMicros = atMicros - invokedMicros;
  const latency = addDuration(slide(before.latency, atMicros), atMicros, lastMicros);
  const after = { ...before, ok: before.ok + 1, latency, lastMicros };
  switch (operation.op) {
    case 'read':
      return 'value' in result ? { ...after, lastRead: result.value ?? 0 } : after;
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

function begin(waiting: Requests['waiting'], client: Address, atMicros: Micros): Requests['waiting'] {
  const known = waiting.get(client) ?? NEVER_ASKED;
  return waiting.set(client, { ...known, open: known.open + 1, sinceMicros: known.sinceMicros ?? atMicros });
}

function end(
  waiting: Requests['waiting'],
  client: Address,
  atMicros: Micros,
  isOk: boolean,
  timeoutMicros: Micros,
): Requests['waiting'] {
  const known = waiting.get(client) ?? NEVER_ASKED;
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

/** How long a client has been without an answer up to a moment: in total, and the longest period. */
export function unavailability(
  waiting: Waiting,
  nowMicros: Micros,
  timeoutMicros: Micros,
): { readonly totalMicros: Micros; readonly longestMicros: Micros } {
  const { open, sinceMicros, endedMicros, totalMicros, longestMicros } = waiting;
  const until = open > 0 ? nowMicros : endedMicros;
  const periodMicros = sinceMicros === undefined ? 0 : until - sinceMicros;
  const counted = periodMicros > timeoutMicros ? periodMicros : 0;
  return { totalMicros: totalMicros + counted, longestMicros: Math.max(longestMicros, counted) };
}
