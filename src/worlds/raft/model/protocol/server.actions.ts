import type { BaseEvent, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { bootServer } from './boot.ts';
import { advanceCommit } from './commitment.ts';
import { proposeChange } from './configChange.ts';
import * as disk from './disk.ts';
import * as election from './election.ts';
import * as leader from './leader.ts';
import { createOutput, toResult } from './output.ts';
import { receiveAppendEntries } from './replication.ts';
import { receiveRequest, refuseRequest } from './requests.ts';
import { createDraft, type Server, type ServerSpec } from './server.ts';
import { receiveInstallSnapshot } from './snapshotTransfer.ts';
import { adoptTerm, restartElectionTimer } from './term.ts';
import { abortTransfer, startTransfer } from './transfer.ts';

/*
 * Each action makes one draft of the server and one output, and the protocol's functions write into both. `finish` then
 * persists the disk if it has changed, and holds back the messages that depend on that write.
 */

type Event = BaseEvent<ServerSpec>;
type Result = ResultOf<ServerSpec>;
type Reply = 'preVoteReply' | 'requestVoteReply' | 'appendEntriesReply' | 'installSnapshotReply';

// ————— roles —————

export function boot(server: Server, event: EventOf<ServerSpec, 'boot'>): Result {
  const out = createOutput();
  return toResult(server, bootServer(event.disk, event.env, out), event.env, out);
}

export function becomeFollower(server: Server): Result {
  if (server.candidacy === undefined) return {};
  const next = createDraft(server);
  next.candidacy = undefined;
  return { next };
}

export function becomePreCandidate(server: Server, { env }: Event): Result {
  const out = createOutput();
  return toResult(server, election.startPreVote(createDraft(server), env, out), env, out);
}

export function becomeCandidate(server: Server, { type, env }: Event): Result {
  const out = createOutput();
  return toResult(server, election.startElection(createDraft(server), type === 'timeoutNow', env, out), env, out);
}

export function becomeLeader(server: Server, { env }: Event): Result {
  const out = createOutput();
  return toResult(server, leader.becomeLeader(createDraft(server), env, out), env, out);
}

export function stepDown(server: Server, { env }: Event): Result {
  const out = createOutput();
  return toResult(server, leader.stepDown(createDraft(server), env, out), env, out);
}

export function updateTerm(server: Server, { message, env }: EventOf<ServerSpec, Reply>): Result {
  return toResult(server, adoptTerm(createDraft(server), message.term), env, createOutput());
}

// ————— elections —————

export function resetElectionTimer(server: Server, { env }: Event): Result {
  const out = createOutput();
  restartElectionTimer(env, out);
  return toResult(server, createDraft(server), env, out);
}

export function handlePreVote(server: Server, { message, from, env }: EventOf<ServerSpec, 'preVote'>): Result {
  const out = createOutput();
  return toResult(server, election.receivePreVote(createDraft(server), message, from, env, out), env, out);
}

export function handleRequestVote(server: Server, { message, from, env }: EventOf<ServerSpec, 'requestVote'>): Result {
  const out = createOutput();
  return toResult(server, election.receiveRequestVote(createDraft(server), message, from, env, out), env, out);
}

export function countVote(
  server: Server,
  { message, from, env }: EventOf<ServerSpec, 'preVoteReply' | 'requestVoteReply'>,
): Result {
  const out = createOutput();
  return toResult(server, election.receiveVote(createDraft(server), message, from), env, out);
}

export function checkQuorum(server: Server, { env }: Event): Result {
  const out = createOutput();
  return toResult(server, leader.checkQuorum(createDraft(server), env, out), env, out);
}

export function transferLeadership(server: Server, { command, env }: EventOf<ServerSpec, 'command.transfer'>): Result {
  const out = createOutput();
  return toResult(server, startTransfer(createDraft(server), command.to, env, out), env, out);
}

export function abortLeadershipTransfer(server: Server, { env }: Event): Result {
  const out = createOutput();
  return toResult(server, abortTransfer(createDraft(server), out), env, out);
}

// ————— replication —————

export function sendHeartbeats(server: Server, { env }: Event): Result {
  const out = createOutput();
  return toResult(server, leader.sendHeartbeats(createDraft(server), env, out), env, out);
}

export function handleAppendEntries(
  server: Server,
  { message, from, env }: EventOf<ServerSpec, 'appendEntries'>,
): Result {
  const out = createOutput();
  return toResult(server, receiveAppendEntries(createDraft(server), message, from, env, out), env, out);
}

export function handleAppendEntriesReply(
  server: Server,
  { message, from, env }: EventOf<ServerSpec, 'appendEntriesReply'>,
): Result {
  const out = createOutput();
  return toResult(server, leader.receiveAppendEntriesReply(createDraft(server), message, from, env, out), env, out);
}

export function handleInstallSnapshot(
  server: Server,
  { message, from, env }: EventOf<ServerSpec, 'installSnapshot'>,
): Result {
  const out = createOutput();
  return toResult(server, receiveInstallSnapshot(createDraft(server), message, from, env, out), env, out);
}

export function handleInstallSnapshotReply(
  server: Server,
  { message, from, env }: EventOf<ServerSpec, 'installSnapshotReply'>,
): Result {
  const out = createOutput();
  return toResult(server, leader.receiveInstallSnapshotReply(createDraft(server), message, from, env, out), env, out);
}

// ————— clients and members —————

export function handleRequest(server: Server, { message, from, env }: EventOf<ServerSpec, 'request'>): Result {
  const out = createOutput();
  return toResult(server, receiveRequest(createDraft(server), message, from, env, out), env, out);
}

export function redirectRequest(server: Server, { message, from, env }: EventOf<ServerSpec, 'request'>): Result {
  const out = createOutput();
  return toResult(server, refuseRequest(createDraft(server), message, from, env, out), env, out);
}

export function proposeConfigChange(
  server: Server,
  { command, env }: EventOf<ServerSpec, 'command.addServer' | 'command.removeServer'>,
): Result {
  const out = createOutput();
  const proposed = proposeChange(createDraft(server), command, env, out);
  return toResult(server, advanceCommit(proposed, env, out), env, out);
}

// ————— the disk —————

export function handleDiskSynced(server: Server, { env }: Event): Result {
  const out = createOutput();
  return toResult(server, disk.completeWrite(createDraft(server), env, out), env, out);
}

export function hangDisk(server: Server, { command, env }: EventOf<ServerSpec, 'command.hangDisk'>): Result {
  const out = createOutput();
  return toResult(server, disk.hangDisk(createDraft(server), command.forMs, out), env, out);
}

export function freeDisk(server: Server, { env }: Event): Result {
  const out = createOutput();
  return toResult(server, disk.freeDisk(createDraft(server), out), env, out);
}
