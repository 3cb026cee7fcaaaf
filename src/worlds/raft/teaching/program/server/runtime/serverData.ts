import type { Address, Json } from '#engine/simulation/kernel/types.ts';
import type { Turn } from '#engine/simulation/programs/programProcess.ts';
import type { Params } from '../../../../model/parameters.ts';
import type * as Raft from '../../../../model/protocol/index.ts';
import { append, EMPTY_LOG } from '../../../../model/protocol/index.ts';
import { findJobId, type LogEntry, type RaftState, type Saved, toSaved } from '../state.ts';

/* A learner's server has the built-in server's data, which the picture reads, and its own beside it. */

/** `body` is what the program has sent. `callKey` names the call, also across a restart. */
export type RpcMessage = Raft.PeerMessage & { readonly callKey: string; readonly body: Json };

export type ServerDisk = Raft.RaftDisk & { readonly saved: Saved };

/** A peer's request that the program hasn't answered yet. */
export type OpenRequest = { readonly id: number; readonly from: Address; readonly message: RpcMessage };

export type ServerData = Raft.Server & {
  readonly state: RaftState;
  /** The state when the program last waited. Only such a state counts, because nobody can see those in between. */
  readonly settled: RaftState;
  readonly bootMicros: number;
  readonly lastRequestId: number;
  readonly requests: readonly OpenRequest[];
  /** The jobs that this server has accepted as a leader, with the client's request for each. */
  readonly jobs: readonly { readonly jobId: number; readonly client: Address; readonly number: number }[];
};

export type ServerTurn = Turn<ServerData, Params>;

export const note = (turn: ServerTurn, fact: Raft.ServerFact): void => turn.emit({ kind: 'note', fact });

export const isCount = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 0;

export const isEntry = (value: unknown): value is LogEntry => isCount(Object(value).term);

export const listPeers = (self: Address, { configuration }: ServerData): readonly Address[] =>
  configuration.voters.filter((peer) => peer !== self);

/** Returns the id under which the program replies. */
export function runHandler(turn: ServerTurn, name: string, ...args: readonly Json[]): number {
  const id = turn.data.lastRequestId + 1;
  turn.data = { ...turn.data, lastRequestId: id };
  turn.request(id, name, ...args);
  return id;
}

export function toBuiltInEntry(entry: LogEntry, index: number): Raft.Entry {
  const jobId = findJobId(entry);
  if (jobId === undefined) return { index, term: entry.term, kind: 'noOp' };
  const command = { number: jobId, operation: { op: 'submit', jobId } } as Raft.ClientCommand;
  return { index, term: entry.term, kind: 'command', command };
}

/** Most changes leave the log alone or append to it, so this continues the server's last log if it can. */
function toBuiltInLog(entries: Saved['log'], server: ServerData | undefined): Raft.Log {
  const isContinued = server?.settled.log.every((entry, index) => entry === entries[index]);
  let log = server && isContinued ? server.disk.log : EMPTY_LOG;
  for (let index = log.lastIndex + 1; index < entries.length; index++)
    log = append(log, toBuiltInEntry(entries[index]!, index));
  return log;
}

export const toDisk = (state: Saved, server?: ServerData): ServerDisk => ({
  currentTerm: state.currentTerm,
  votedFor: state.votedFor ?? undefined,
  log: toBuiltInLog(state.log, server),
  snapshot: undefined,
  saved: toSaved(state),
});
