import { maxOf } from '#common/utils/math.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import { duration } from '#engine/simulation/metrics/values.ts';
import type { Operation, RequestFact, Result } from '../protocol/index.ts';
import type { RaftTraceEntry, ReplicatedQueue } from '../types.ts';

/** How an operation ended for its client. `unknown`: the client will never learn whether it took effect. */
type OperationEnd = {
  readonly kind: 'ok' | 'refused' | 'unknown';
  readonly atMicros: Micros;
  /** Only for `ok`. */
  readonly result: Result | undefined;
};

/** One operation from its client's point of view, from invocation to end. */
export type ClientOperation = {
  /** The invocation's sequence number across all clients, from 0. */
  readonly serial: number;
  readonly client: Address;
  /** The client's own request number. */
  readonly number: number;
  readonly operation: Operation;
  readonly invokedMicros: Micros;
  /** When the client retried, and at which server. */
  readonly retries: readonly { readonly atMicros: Micros; readonly to: Address }[];
  /** Undefined while the operation is pending. */
  readonly end: OperationEnd | undefined;
};

/** The clients' most recent operations, by serial. */
export type RecentOperations = {
  readonly nextSerial: number;
  readonly bySerial: PersistentMap<number, ClientOperation>;
  /** The serials of the pending operations, keyed by client and request number. */
  readonly open: PersistentMap<string, number>;
};

type Kind = RequestFact['kind'] | 'crashed' | 'left';

/** Operations are stored in keyframes, so their number is capped. */
export const MAX_RECENT_OPERATIONS = 200;

/**
 * Records the clients' last `MAX_RECENT_OPERATIONS` operations with their results. Workers are left out, because they
 * poll constantly.
 */
export const recentOperations: Metric<RecentOperations, ReplicatedQueue, Kind> = {
  id: 'operationsSeen',
  entryKinds: ['operationInvoked', 'operationReturned', 'operationUnknown', 'operationRetried', 'crashed', 'left'],
  start: { nextSerial: 0, bySerial: emptyMap(), open: emptyMap() },
  step,
  getValues: getWaitValues,
};

/** Unlike the totals, this includes the wait for a session, during which a client sends nothing else. */
export function getWaitValues({ open, bySerial }: RecentOperations, nowMicros: Micros) {
  const waitsMicros = [...open.values()].map((serial) => nowMicros - bySerial.get(serial)!.invokedMicros);
  return [duration('clientWaitMs', 'Current wait for an answer or a session', maxOf(waitsMicros), 'now')];
}

/** In invocation order. */
export function operationsInOrder({ bySerial }: RecentOperations): readonly ClientOperation[] {
  return [...bySerial.values()].sort((a, b) => a.serial - b.serial);
}

function step(state: RecentOperations, entry: RaftTraceEntry<Kind>): RecentOperations {
  const { address, atMicros } = entry;
  if (!address.startsWith('client')) return state;
  if (entry.kind === 'crashed' || entry.kind === 'left') {
    // A client that crashes or leaves never gets replies to its pending requests.
    const lost: OperationEnd = { kind: 'unknown', atMicros, result: undefined };
    const keys = [...state.open.keys()].filter((item) => item.startsWith(`${address}:`));
    return keys.reduce((rest, item) => end(rest, item, lost), state);
  }
  const key = toKey(address, entry.data.number);
  switch (entry.kind) {
    case 'operationInvoked':
      return addOperation(state, entry);
    case 'operationRetried': {
      const retry = { atMicros, to: entry.data.to };
      return updateOperation(state, key, (item) => ({ ...item, retries: [...item.retries, retry] }));
    }
    case 'operationReturned': {
      const { status, result } = entry.data;
      return end(state, key, { kind: status, atMicros, result });
    }
    case 'operationUnknown':
      return end(state, key, { kind: 'unknown', atMicros, result: undefined });
  }
}

function toKey(client: Address, number: number): string {
  return `${client}:${number}`;
}

function addOperation(
  state: RecentOperations,
  { address, atMicros, data }: RaftTraceEntry<'operationInvoked'>,
): RecentOperations {
  const serial = state.nextSerial;
  const { number, operation } = data;
  const added: ClientOperation = {
    serial,
    client: address,
    number,
    operation,
    invokedMicros: atMicros,
    retries: [],
    end: undefined,
  };
  const open = state.open.set(toKey(address, number), serial);
  return withoutOldest({ nextSerial: serial + 1, bySerial: state.bySerial.set(serial, added), open });
}

function withoutOldest(state: RecentOperations): RecentOperations {
  const serial = state.nextSerial - 1 - MAX_RECENT_OPERATIONS;
  const oldest = state.bySerial.get(serial);
  if (oldest === undefined) return state;
  const key = toKey(oldest.client, oldest.number);
  const open = state.open.get(key) === serial ? state.open.delete(key) : state.open;
  return { ...state, bySerial: state.bySerial.delete(serial), open };
}

function updateOperation(
  state: RecentOperations,
  key: string,
  how: (item: ClientOperation) => ClientOperation,
): RecentOperations {
  const serial = state.open.get(key);
  const known = serial === undefined ? undefined : state.bySerial.get(serial);
  return known === undefined ? state : { ...state, bySerial: state.bySerial.set(known.serial, how(known)) };
}

function end(state: RecentOperations, key: string, how: OperationEnd): RecentOperations {
  const ended = updateOperation(state, key, (item) => ({ ...item, end: how }));
  return ended === state ? state : { ...ended, open: ended.open.delete(key) };
}

/** An answered request counts for this long, so that the wait doesn't drop to zero between two requests. */
const RECENT_MICROS = 250_000;

/** Of the open and the recently ended operations, the one that has taken longest. */
export function findSlowestOperation(
  { bySerial }: RecentOperations,
  nowMicros: Micros,
): { readonly request: ClientOperation; readonly ms: number } | undefined {
  return [...bySerial.values()]
    .filter(({ end }) => end === undefined || end.atMicros > nowMicros - RECENT_MICROS)
    .map((request) => ({ request, ms: getWaitMs(request, nowMicros) }))
    .sort((a, b) => b.ms - a.ms)[0];
}

/** The longest wait among the open requests and each client's latest ended one. */
export function getCurrentWaitMs(operations: RecentOperations, nowMicros: Micros): number {
  const all = operationsInOrder(operations);
  const open = all.filter(({ end }) => end === undefined);
  const ended = all.filter(({ end }) => end !== undefined && end.atMicros > nowMicros - RECENT_MICROS);
  const latestByClient = new Map(ended.map((request) => [request.client, request]));
  return maxOf([...open, ...latestByClient.values()].map((request) => getWaitMs(request, nowMicros)));
}

const getWaitMs = ({ end, invokedMicros }: ClientOperation, nowMicros: Micros): number =>
  ((end?.atMicros ?? nowMicros) - invokedMicros) / 1_000;
