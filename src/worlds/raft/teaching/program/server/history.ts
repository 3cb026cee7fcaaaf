import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { PendingCall } from '#engine/simulation/programs/protocol.ts';
import { getMajoritySize, listServers } from '../../../model/protocol/index.ts';
import type { RaftRun } from '../../../model/types.ts';
import type { RpcMessage } from './runtime/serverData.ts';
import { applyChange, NOTHING_SAVED, type RaftState, restore, type Saved, toSaved } from './state.ts';

/* Reads from a run each call of a learner's server, and every server's memory and disk at each moment. */

export type Cluster = { readonly [server: Address]: { readonly state: RaftState; readonly saved: Saved } };

/** Its ids are all those of trace entries, so comparing any two tells which came first. */
export type Call = Pick<PendingCall, 'name' | 'args' | 'line' | 'caller'> & {
  readonly entryId: number;
  /** The trace entry of the message or timer that the program was handling. */
  readonly eventId: number;
  readonly server: Address;
  readonly atMicros: Micros;
  /** Its server's state before the call. */
  readonly before: RaftState;
  /** All servers after the call. */
  readonly cluster: Cluster;
  /** The peer's request or reply that the program was handling. */
  readonly trigger: Call | undefined;
  /** What a request or a reply sent. */
  sent?: { readonly to: Address; readonly message: RpcMessage };
  /** The request that a reply answers. */
  request?: Call | undefined;
  /** The trace entry at which its message first arrived. */
  deliveryId?: number;
  /** The trace entry at which a request returned, with a reply or with null. */
  endId?: number;
};

export const getMajority = (run: RaftRun): number => getMajoritySize(run.end.parameters.servers);

function createCluster(run: RaftRun): Cluster {
  const fresh = { state: restore(NOTHING_SAVED), saved: NOTHING_SAVED };
  return Object.fromEntries(listServers(run.end).map((server) => [server, fresh]));
}

/** Each call reads only the new entries, so it also suits a run that is still being recorded. */
const getHistoryReader = cacheByRun((run: RaftRun) => {
  const calls: Call[] = [];
  const callsById = new Map<string, Call>();
  const requestsByKey = new Map<string, Call>();
  /** By the id of each trace entry that sends, duplicates or delivers a message. */
  const senders = new Map<number, Call | undefined>();
  let cluster = createCluster(run);
  let readCount = 0;

  function addCall(
    entry: TraceEntry,
    made: Pick<Call, 'name' | 'args' | 'line' | 'caller'>,
    after: Cluster[Address],
  ): Call {
    const { id: entryId, causeId: eventId, address: server, atMicros } = entry;
    const { name, args, line, caller } = made;
    const { state: before, saved } = cluster[server]!;
    if (after.state !== before || after.saved !== saved) cluster = { ...cluster, [server]: after };
    const trigger = senders.get(eventId);
    calls.push({ name, args, line, caller, entryId, eventId, server, atMicros, before, cluster, trigger });
    return calls.at(-1)!;
  }

  function addMessage(entryId: number, sent: NonNullable<Call['sent']>): void {
    // The driver sends right after the call.
    const call = calls.at(-1)!;
    call.sent = sent;
    senders.set(entryId, call);
    if (call.name === 'reply') call.request = requestsByKey.get(`${sent.to} ${sent.message.callKey}`);
    else requestsByKey.set(`${call.server} ${sent.message.callKey}`, call);
  }

  function addEntry(entry: TraceEntry): void {
    const { id, kind, address, causeId, data } = entry;
    if (kind === 'messageDuplicated') senders.set(id, senders.get(data.messageId as number));
    if (cluster[address] === undefined) return;
    const { state, saved } = cluster[address];
    if (kind === 'programCalled') {
      const made = data as PendingCall;
      const after = { state: applyChange(state, made), saved: made.name === 'disk.save' ? toSaved(state) : saved };
      callsById.set(`${address} ${made.id}`, addCall(entry, made, after));
    } else if (kind === 'programResumed') {
      callsById.get(`${address} ${data.id}`)!.endId = id;
    } else if (kind === 'crashed' || kind === 'diskWiped') {
      const disk = kind === 'crashed' ? saved : NOTHING_SAVED;
      addCall(entry, { name: 'crash', args: [], line: 0 }, { state: restore(disk), saved: disk });
    } else if (kind === 'messageSent' && 'callKey' in Object(data.message)) {
      addMessage(id, data as NonNullable<Call['sent']>);
    } else if (kind === 'messageDelivered') {
      const sender = senders.get(causeId);
      senders.set(id, sender);
      if (sender !== undefined) sender.deliveryId ??= id;
    }
  }

  return () => {
    while (readCount < run.entries.length) addEntry(run.entries[readCount++] as TraceEntry);
    return { calls, senders };
  };
});

const readHistory = (run: RaftRun) => getHistoryReader(run)();

/** A crash is listed like a call, with the name `crash`. */
export const listCalls = (run: RaftRun): readonly Call[] => readHistory(run).calls;

export const findSender = (run: RaftRun, deliveryId: number): Call | undefined =>
  readHistory(run).senders.get(deliveryId);

/** Counts the calls up to and including `limit`, by binary search. */
function countCalls(run: RaftRun, field: 'entryId' | 'atMicros', limit: number): number {
  const calls = listCalls(run);
  let low = 0;
  let high = calls.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (calls[middle]![field] <= limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Includes both ends. */
export const listCallsBetween = (run: RaftRun, fromMicros: Micros, toMicros: Micros): readonly Call[] =>
  listCalls(run).slice(countCalls(run, 'atMicros', fromMicros - 1), countCalls(run, 'atMicros', toMicros));

export function findLastCall(run: RaftRun, untilId: number, matches: (call: Call) => boolean): Call | undefined {
  const calls = listCalls(run);
  for (let index = countCalls(run, 'entryId', untilId) - 1; index >= 0; index--)
    if (matches(calls[index]!)) return calls[index];
  return undefined;
}

export const getClusterAt = (run: RaftRun, entryId: number): Cluster =>
  listCalls(run)[countCalls(run, 'entryId', entryId) - 1]?.cluster ?? createCluster(run);

export const getClusterAtTime = (run: RaftRun, atMicros: Micros): Cluster =>
  listCalls(run)[countCalls(run, 'atMicros', atMicros) - 1]?.cluster ?? createCluster(run);

/** The time of a trace entry, or infinity for something that never happened. */
export const getEntryMicros = (run: RaftRun, entryId: number | undefined): Micros =>
  entryId === undefined ? Infinity : run.entries[entryId - 1]!.atMicros;

export const getStateAfter = ({ cluster, server }: Call): RaftState => cluster[server]!.state;

export const sets = ({ name, args }: Call, field: keyof RaftState): boolean => name === 'set' && args[0] === field;

/** The term in a request or a reply. */
export const getSentTerm = ({ sent }: Call): number => sent!.message.term;

/** A request or a reply as the program wrote it, so any field may be missing. */
export const getBody = ({ sent }: Call): { readonly [field: string]: unknown } => Object(sent?.message.body);

export function findNumber(call: Call, field: string): number | undefined {
  const value = getBody(call)[field];
  return typeof value === 'number' ? value : undefined;
}

export function countEntries(request: Call): number {
  const { entries } = getBody(request);
  return Array.isArray(entries) ? entries.length : 0;
}

export const isAppend = (call: Call | undefined): boolean => call?.name === 'rpc.appendEntries';

/** Whether a reply grants the vote or accepts the entries. */
export const isYes = (reply: Call): boolean =>
  getBody(reply)[isAppend(reply.request) ? 'success' : 'voteGranted'] === true;

/** Whether the program got to see a reply, because its request hadn't timed out. */
export const wasReturned = ({ request, deliveryId = Infinity }: Call): boolean => deliveryId < (request!.endId ?? 0);

/** The replies that had reached a server before that trace entry, in the order of arrival. */
export const listRepliesTo = (run: RaftRun, server: Address, untilId: number): readonly Call[] =>
  listCalls(run)
    .filter(({ request, deliveryId = Infinity }) => request?.server === server && deliveryId < untilId)
    .sort((a, b) => a.deliveryId! - b.deliveryId!);
