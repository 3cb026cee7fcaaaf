import { emptyMap, type PersistentMap } from '../../../kernel/persistentMap.ts';
import type { Address, Micros } from '../../../kernel/types.ts';
import type { Measure } from '../../../measures/measure.ts';
import type { Operation, RequestFact, Result, UnknownReason } from '../protocol/index.ts';
import type { RaftTraceEntry, ReplicatedQueue } from '../types.ts';

/** How an operation ended for its client. `unknown`: it will never hear whether it took effect. */
export type OperationEnd = {
  readonly kind: 'ok' | 'refused' | 'unknown';
  readonly atMicros: Micros;
  /** Only for `ok`. */
  readonly result: Result | undefined;
  /** Only for `unknown`. */
  readonly because: UnknownReason | 'clientCrashed' | undefined;
};

/** One operation as its client saw it, from the call to the end. */
export type OperationSeen = {
  /** The number of the call, counted over all clients from 0. */
  readonly serial: number;
  readonly client: Address;
  /** The client's own number for it. */
  readonly number: number;
  /** The trace entry of the call. */
  readonly entryId: number;
  readonly operation: Operation;
  readonly invokedMicros: Micros;
  /** When the client asked again, and which server. */
  readonly retries: readonly { readonly atMicros: Micros; readonly to: Address }[];
  /** Undefined while it is open. */
  readonly end: OperationEnd | undefined;
};

/** The latest operations of the clients, by serial. */
export type OperationsSeen = {
  readonly nextSerial: number;
  readonly bySerial: PersistentMap<number, OperationSeen>;
  /** The serials of the open operations, by client and number. */
  readonly open: PersistentMap<string, number>;
};

type Kind = RequestFact['kind'] | 'crashed' | 'left';

/** Keyframes have a copy of them, so their number is limited. */
export const OPERATIONS_KEPT = 200;

/**
 * The last 200 operations of the clients, with their answers. Workers are left out, because they ask for work all the time.
 * It has no metrics; those are in the ledger.
 */
export const operationsSeen: Measure<OperationsSeen, ReplicatedQueue, Kind> = {
  id: 'operationsSeen',
  hears: ['operationInvoked', 'operationReturned', 'operationUnknown', 'operationRetried', 'crashed', 'left'],
  start: { nextSerial: 0, bySerial: emptyMap(), open: emptyMap() },
  step,
  figures: () => [],
};

/** In the order of their calls. */
export function operationsInOrder({ bySerial }: OperationsSeen): readonly OperationSeen[] {
  return [...bySerial.values()].sort((a, b) => a.serial - b.serial);
}

function step(seen: OperationsSeen, entry: RaftTraceEntry<Kind>): OperationsSeen {
  const { address, atMicros } = entry;
  if (!address.startsWith('client')) return seen;
  if (entry.kind === 'crashed' || entry.kind === 'left') {
    // A client that crashes or leaves never gets the answers to its open requests.
    const lost: OperationEnd = { kind: 'unknown', atMicros, result: undefined, because: 'clientCrashed' };
    const keys = [...seen.open.keys()].filter((one) => one.startsWith(`${address}:`));
    return keys.reduce((rest, one) => end(rest, one, lost), seen);
  }
  const key = toKey(address, entry.data.number);
  switch (entry.kind) {
    case 'operationInvoked':
      return begin(seen, entry);
    case 'operationRetried': {
      const retry = { atMicros, to: entry.data.to };
      return change(seen, key, (one) => ({ ...one, retries: [...one.retries, retry] }));
    }
    case 'operationReturned': {
      const { status, result } = entry.data;
      return end(seen, key, { kind: status, atMicros, result, because: undefined });
    }
    case 'operationUnknown':
      return end(seen, key, { kind: 'unknown', atMicros, result: undefined, because: entry.data.because });
  }
}

function toKey(client: Address, number: number): string {
  return `${client}:${number}`;
}

function begin(
  seen: OperationsSeen,
  { id, address, atMicros, data }: RaftTraceEntry<'operationInvoked'>,
): OperationsSeen {
  const serial = seen.nextSerial;
  const { number, operation } = data;
  const begun: OperationSeen = {
    ...{ serial, client: address, number, entryId: id, operation },
    ...{ invokedMicros: atMicros, retries: [], end: undefined },
  };
  const open = seen.open.set(toKey(address, number), serial);
  return withoutOldest({ nextSerial: serial + 1, bySerial: seen.bySerial.set(serial, begun), open });
}

function withoutOldest(seen: OperationsSeen): OperationsSeen {
  const serial = seen.nextSerial - 1 - OPERATIONS_KEPT;
  const oldest = seen.bySerial.get(serial);
  if (oldest === undefined) return seen;
  const key = toKey(oldest.client, oldest.number);
  const open = seen.open.get(key) === serial ? seen.open.delete(key) : seen.open;
  return { ...seen, bySerial: seen.bySerial.delete(serial), open };
}

function change(seen: OperationsSeen, key: string, how: (one: OperationSeen) => OperationSeen): OperationsSeen {
  const serial = seen.open.get(key);
  const known = serial === undefined ? undefined : seen.bySerial.get(serial);
  return known === undefined ? seen : { ...seen, bySerial: seen.bySerial.set(known.serial, how(known)) };
}

function end(seen: OperationsSeen, key: string, how: OperationEnd): OperationsSeen {
  const ended = change(seen, key, (one) => ({ ...one, end: how }));
  return ended === seen ? seen : { ...ended, open: ended.open.delete(key) };
}
