import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { LogIndex } from '../../model/protocol/entry.ts';
import type { Operation } from '../../model/protocol/index.ts';
import type { RaftTraceEntry } from '../../model/types.ts';

/** Everything that happened to one request of a client. */
export type Request = {
  readonly invoked: RaftTraceEntry<'operationInvoked'>;
  readonly operation: Operation;
  /** The server that was asked last. */
  server?: Address;
  /** When it was sent again because an attempt had no reply. A redirect to the leader is no retry. */
  readonly retries: Micros[];
  readonly drops: RaftTraceEntry<'messageDropped'>[];
  /** Each time a leader appended it, and when that leader then committed this index. */
  readonly appends: Append[];
  ended?: RaftTraceEntry<'operationReturned' | 'operationUnknown'>;
};

type Append = { readonly entry: RaftTraceEntry<'entryAppended'>; committedMicros?: Micros };

/** The reply, if the client was told that its request had been carried out. */
export const getConfirmation = ({ ended }: Request): RaftTraceEntry<'operationReturned'> | undefined =>
  ended?.kind === 'operationReturned' && ended.data.status === 'ok' ? ended : undefined;

/** The clients' requests, in the order of their invocation. */
export function readRequests(trace: readonly RaftTraceEntry[]): Request[] {
  const requests = new Map<string, Request>();
  const find = (client: Address, number: number) => requests.get(`${client} ${number}`);
  const byDeliveryId = new Map<number, Request | undefined>();
  const awaitingReply = new Set<Request | undefined>();
  const uncommitted = new Map<Address, Append[]>();
  const commit = (leader: Address, to: LogIndex, atMicros: Micros) => {
    const appends = uncommitted.get(leader) ?? [];
    while (appends[0] !== undefined && appends[0].entry.data.index <= to) appends.shift()!.committedMicros = atMicros;
  };
  for (const entry of trace) {
    const { address, atMicros } = entry;
    switch (entry.kind) {
      case 'operationInvoked': {
        const { number, operation } = entry.data;
        requests.set(`${address} ${number}`, { invoked: entry, operation, retries: [], drops: [], appends: [] });
        break;
      }
      case 'messageSent': {
        const { message, to } = entry.data;
        const request = message.kind === 'request' ? find(address, message.number) : undefined;
        if (request === undefined) break;
        if (awaitingReply.has(request)) request.retries.push(atMicros);
        awaitingReply.add(request);
        request.server = to;
        break;
      }
      case 'messageDelivered': {
        const { message, from } = entry.data;
        if (message.kind === 'request') byDeliveryId.set(entry.id, find(from, message.number));
        if (message.kind === 'reply') awaitingReply.delete(find(address, message.number));
        break;
      }
      case 'messageDropped': {
        const { message, from } = entry.data;
        if (message.kind === 'request') find(from, message.number)?.drops.push(entry);
        if (message.kind === 'reply') find(address, message.number)?.drops.push(entry);
        break;
      }
      case 'entryAppended': {
        const request = entry.data.what === 'command' ? byDeliveryId.get(entry.causeId) : undefined;
        if (request === undefined) break;
        const append = { entry };
        request.appends.push(append);
        if (!uncommitted.has(address)) uncommitted.set(address, []);
        uncommitted.get(address)!.push(append);
        break;
      }
      case 'committed':
        commit(address, entry.data.to, atMicros);
        break;
      // A server that changes its role may later commit other entries at the same indexes.
      case 'stateEntered':
        uncommitted.delete(address);
        break;
      case 'operationReturned':
      case 'operationUnknown': {
        const request = find(address, entry.data.number);
        if (request !== undefined) request.ended = entry;
        break;
      }
    }
  }
  return [...requests.values()];
}
