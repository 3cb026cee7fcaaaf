import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { appendEntry } from './append.ts';
import { advanceCommit } from './commitment.ts';
import type { ClientRequest } from './messages.ts';
import { type Output, send } from './output.ts';
import { answerRead, readAtLeader } from './reads.ts';
import { editLeadership, type Server, type Waiting } from './server.ts';
import { type SessionUse, savedReply } from './sessions.ts';

/** A client asks a server that is not the leader. The server names the leader, or answers a stale read from its own copy. */
export function refuseRequest(
  server: Server,
  request: ClientRequest,
  from: Address,
  env: RaftEnv,
  out: Output,
): Server {
  const { number, operation } = request;
  if (operation.op === 'read' && (request.readMode ?? env.parameters.readMode) === 'stale') {
    answerRead(server, from, number, operation, env, out);
    return server;
  }
  const leader = server.leaderId === env.address ? undefined : server.leaderId;
  out.now.push(send(from, { kind: 'reply', number, status: 'refused', leader, result: undefined }));
  return server;
}

/**
 * A client's request to the leader (dissertation, Figure 6.1): it goes into the log, and the answer follows when it is
 * applied.
 */
export function receiveRequest(
  before: Server,
  request: ClientRequest,
  client: Address,
  env: RaftEnv,
  out: Output,
): Server {
  const { operation, number } = request;
  if (operation.op === 'read') return readAtLeader(before, request, client, env, out);
  const leadership = before.leadership!;
  if (leadership.transfer !== undefined) {
    const leader = leadership.transfer.to;
    out.now.push(send(client, { kind: 'reply', number, status: 'refused', leader, result: undefined }));
    return before;
  }
  const ownUse = getLeaderOnlySessionUse(request, client, env);
  const kept = ownUse === undefined ? undefined : savedReply(leadership.ownSessions, ownUse.session, number);
  if (kept !== undefined) {
    out.now.push(send(client, { kind: 'reply', number, status: 'ok', leader: env.address, result: kept }));
    return before;
  }
  const { parameters } = env;
  const { currentTerm, log } = before.disk;
  const waiting: Waiting = { index: log.lastIndex + 1, term: currentTerm, client, number, ownUse };
  editLeadership(before).waiting = [...leadership.waiting, waiting];
  const command = {
    client,
    number,
    session: ownUse === undefined ? request.session : undefined,
    firstOpenNumber: request.firstOpenNumber,
    operation,
    atMicros: env.nowMicros,
    visibilityTimeoutMicros: msToMicros(parameters.visibilityTimeoutMs),
    maxReceiveCount: parameters.maxReceiveCount,
  };
  return advanceCommit(appendEntry(before, { kind: 'command', command }, env, out), env, out);
}

/** With the rule `replicatesSessions` switched off, only the leader has the session, and the log does not. */
function getLeaderOnlySessionUse(request: ClientRequest, client: Address, env: RaftEnv): SessionUse | undefined {
  const { session, number, firstOpenNumber, operation } = request;
  if (env.parameters.replicatesSessions || session === undefined || operation.op === 'register') return undefined;
  return { client, session, number, firstOpenNumber };
}
