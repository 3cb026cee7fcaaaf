import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { broadcastAppend } from './broadcast.ts';
import type { ClientRequest } from './messages.ts';
import { type Output, send } from './output.ts';
import { quorumValue } from './quorum.ts';
import { editLeadership, type Leadership, type PendingRead, type Server } from './server.ts';
import { readKey } from './stateMachine.ts';

/** A read from the leader, in the mode that the parameters set (dissertation §6.4). */
export function readAtLeader(server: Server, request: ClientRequest, from: Address, env: RaftEnv, out: Output): Server {
  switch (request.readMode ?? env.parameters.readMode) {
    case 'readIndex':
      return beginReadIndex(server, request, from, env, out);
    case 'lease':
      return readByLease(server, request, from, env, out);
    default:
      // `stale`, and `leaderLocal`, which breaks a rule: a server that believes it leads answers from its memory.
      answerRead(server, from, request.number, request.operation, env, out);
      return server;
  }
}

/** Answers from this server's own state, as it is now. */
export function answerRead(
  server: Server,
  client: Address,
  number: number,
  operation: ClientRequest['operation'],
  env: RaftEnv,
  out: Output,
): void {
  const value = operation.op === 'read' ? readKey(server.machine, operation.key) : null;
  out.now.push(send(client, { kind: 'reply', number, status: 'ok', leader: env.address, result: { value } }));
}

/**
 * Read index (dissertation §6.4): remember the commit index, use a round of heartbeats to make sure that nobody else
 * leads, then wait until everything up to that index is applied. A new leader first has to commit an entry of its own
 * term.
 */
function beginReadIndex(server: Server, request: ClientRequest, from: Address, env: RaftEnv, out: Output): Server {
  const leadership = editLeadership(server);
  leadership.round += 1;
  const read: PendingRead = {
    client: from,
    number: request.number,
    operation: request.operation,
    readIndex: hasCommittedInTerm(server, leadership) ? server.commitIndex : undefined,
    round: leadership.round,
  };
  leadership.reads = [...leadership.reads, read];
  return answerReads(broadcastAppend(server, true, env, out), env, out);
}

/** Whether the leader knows what is committed: only once an entry of its own term is (dissertation §6.4). */
function hasCommittedInTerm(server: Server, leadership: Leadership): boolean {
  return server.commitIndex >= leadership.firstIndexOfTerm;
}

/** Answers every read whose round is confirmed by a quorum and whose index is applied. */
export function answerReads(before: Server, env: RaftEnv, out: Output): Server {
  const leadership = before.leadership;
  if (leadership === undefined || leadership.reads.length === 0) return before;
  if (!hasCommittedInTerm(before, leadership)) return before;
  const confirmed = quorumValue(before.configuration, (voter) =>
    voter === env.address ? Number.POSITIVE_INFINITY : (leadership.progress.get(voter)?.heardRound ?? 0),
  );
  const open: PendingRead[] = [];
  for (const read of leadership.reads) {
    const readIndex = read.readIndex ?? before.commitIndex;
    if (read.round <= confirmed && before.lastApplied >= readIndex) {
      answerRead(before, read.client, read.number, read.operation, env, out);
    } else {
      open.push(read.readIndex === undefined ? { ...read, readIndex } : read);
    }
  }
  editLeadership(before).reads = open;
  return before;
}

/**
 * The time (by its own clock) until which the leader can be sure that nobody else was elected. A quorum has answered one of
 * its messages, and none of them votes for another server within the shortest election timeout, reduced by the assumed clock
 * drift (dissertation §6.4.1). −∞ if it has no lease.
 */
export function leaseEndMicros(server: Server, env: RaftEnv): number {
  const leadership = server.leadership;
  if (!leadership?.mayLease || leadership.transfer !== undefined) return Number.NEGATIVE_INFINITY;
  const { parameters } = env;
  const since = quorumValue(server.configuration, (voter) =>
    voter === env.address
      ? Number.POSITIVE_INFINITY
      : (leadership.progress.get(voter)?.heardSentMicros ?? Number.NEGATIVE_INFINITY),
  );
  const timeoutMicros = msToMicros(parameters.electionTimeoutMinMs);
  return since + timeoutMicros / parameters.clockDriftBound;
}

function readByLease(server: Server, request: ClientRequest, from: Address, env: RaftEnv, out: Output): Server {
  const leadership = server.leadership!;
  // A leadership transfer has failed, so the leader has to ask a majority for each read.
  if (!leadership.mayLease && leadership.transfer === undefined) return beginReadIndex(server, request, from, env, out);
  const isSure = hasCommittedInTerm(server, leadership) && env.elapsedMicros < leaseEndMicros(server, env);
  if (isSure) answerRead(server, from, request.number, request.operation, env, out);
  else {
    const { number } = request;
    out.now.push(send(from, { kind: 'reply', number, status: 'refused', leader: undefined, result: undefined }));
  }
  return server;
}
