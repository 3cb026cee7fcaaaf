import { emptySmallMap } from '#engine/simulation/kernel/smallMap.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { appendEntry } from './append.ts';
import { broadcastAppend, createProgressMap, sendAppend } from './broadcast.ts';
import { advanceCommit } from './commitment.ts';
import { advanceCatchUp, giveUpOnSilentLearners } from './configChange.ts';
import type { RaftMessageOf } from './messages.ts';
import { isBlockedOnDisk, note, type Output, send } from './output.ts';
import { isQuorum } from './quorum.ts';
import { copyProgress, recordRejection, recordReply, recordSuccess } from './replication.ts';
import { type Draft, editLeadership, type Leadership, type Progress, type Server } from './server.ts';
import { NO_SESSIONS } from './sessions.ts';
import { isForCurrentSnapshot, recordChunks } from './snapshotTransfer.ts';
import { restartElectionTimer } from './term.ts';
import { maybeSendTimeoutNow } from './transfer.ts';

const LEADER_TIMERS = ['heartbeat', 'quorum', 'transfer'] as const;

/** Assumes nothing about the others, starts the term with a no-op, and sends it to all (dissertation §3.4, §6.4). */
export function becomeLeader(server: Draft, env: RaftEnv, out: Output): Server {
  const { currentTerm, log } = server.disk;
  const votes = server.candidacy?.granted.length ?? 0;
  note(out, { kind: 'leaderElected', term: currentTerm, votes });
  out.now.push({ kind: 'cancelTimer', name: 'election' });
  const empty: Leadership = {
    progress: emptySmallMap(),
    round: 1,
    // Entries that are still being written to the disk don't count yet.
    durableIndex: server.writes.length === 0 ? log.lastIndex : 0,
    waiting: [],
    reads: [],
    transfer: undefined,
    mayLease: true,
    catchUps: [],
    firstIndexOfTerm: log.lastIndex + 1,
    ownSessions: NO_SESSIONS,
    stepsDown: undefined,
  };
  server.leaderId = env.address;
  server.candidacy = undefined;
  server.incoming = undefined;
  server.lastLedTerm = currentTerm;
  server.leadership = empty;
  editLeadership(server).progress = createProgressMap(server, empty, env);
  startLeaderTimers(env, out);
  if (env.parameters.noOpAtTermStart) return advanceCommit(appendEntry(server, { kind: 'noOp' }, env, out), env, out);
  return advanceCommit(broadcastAppend(server, true, env, out), env, out);
}

function startLeaderTimers(env: RaftEnv, out: Output): void {
  startHeartbeat(env, out);
  startQuorumCheck(env, out);
}

function startHeartbeat(env: RaftEnv, out: Output): void {
  const afterMicros = msToMicros(env.parameters.heartbeatIntervalMs);
  out.now.push({ kind: 'startTimer', name: 'heartbeat', afterMicros });
}

function startQuorumCheck(env: RaftEnv, out: Output): void {
  const afterMicros = msToMicros(env.parameters.electionTimeoutMinMs);
  out.now.push({ kind: 'startTimer', name: 'quorum', afterMicros });
}

/** Waiting clients are told that the outcome is unknown: their entry may still be committed, or never. */
export function stepDown(server: Draft, env: RaftEnv, out: Output): Server {
  const { leadership } = server;
  for (const name of LEADER_TIMERS) out.now.push({ kind: 'cancelTimer', name });
  restartElectionTimer(env, out);
  if (leadership === undefined) return server;
  const { transfer, stepsDown } = leadership;
  if (transfer !== undefined) {
    note(out, { kind: 'transferEnded', to: transfer.to, succeeded: transfer.isTold && stepsDown === undefined });
  }
  note(out, { kind: 'steppedDown', term: server.disk.currentTerm, because: stepsDown ?? 'higherTerm' });
  const waiting = [...leadership.waiting, ...leadership.reads];
  for (const { client, number } of waiting) {
    out.now.push(send(client, { kind: 'reply', number, status: 'unknown', leader: undefined, result: undefined }));
  }
  server.leadership = undefined;
  return server;
}

/** The heartbeat (dissertation §3.4): a message to everyone, with entries for those that lack some. */
export function sendHeartbeats(server: Draft, env: RaftEnv, out: Output): Server {
  startHeartbeat(env, out);
  // One heartbeat waits for the disk already.
  if (isBlockedOnDisk(server, env) && server.writes.length > 1) return server;
  editLeadership(server).round += 1;
  return broadcastAppend(server, true, env, out);
}

/** Check quorum (dissertation §6.2): a leader that has not heard from a majority for an election timeout steps down. */
export function checkQuorum(server: Draft, env: RaftEnv, out: Output): Server {
  const leadership = editLeadership(server);
  startQuorumCheck(env, out);
  const hears = (voter: Address) => voter === env.address || leadership.progress.get(voter)?.isActive === true;
  if (env.parameters.checkQuorum && !isQuorum(server.configuration, hears)) {
    leadership.stepsDown = 'quorumLost';
    return server;
  }
  leadership.catchUps = giveUpOnSilentLearners(leadership, env, out);
  leadership.progress = leadership.progress.map(markInactive);
  return server;
}

function markInactive(progress: Progress): Progress {
  const next = copyProgress(progress);
  next.isActive = false;
  return next;
}

/** The answer to AppendEntries (dissertation, Figure 3.1: leaders, rule 3). */
export function receiveAppendEntriesReply(
  before: Server,
  reply: RaftMessageOf<'appendEntriesReply'>,
  from: Address,
  env: RaftEnv,
  out: Output,
): Server {
  const leadership = before.leadership!;
  const known = leadership.progress.get(from);
  const isStale = reply.term < before.disk.currentTerm && env.parameters.refusesStaleTerm;
  if (known === undefined || isStale) return before;
  if (!reply.success) {
    const updated = recordReply(known, reply);
    const back = recordRejection(before, updated, reply);
    editLeadership(before).progress = leadership.progress.set(from, back ?? updated);
    return afterReply(back === undefined ? before : sendAppend(before, from, false, env, out), from, env, out);
  }
  editLeadership(before).progress = leadership.progress.set(from, recordSuccess(known, reply));
  return afterReply(before, from, env, out);
}

/** The answer to InstallSnapshot. */
export function receiveInstallSnapshotReply(
  before: Server,
  reply: RaftMessageOf<'installSnapshotReply'>,
  from: Address,
  env: RaftEnv,
  out: Output,
): Server {
  const leadership = before.leadership!;
  const known = leadership.progress.get(from);
  if (known === undefined || reply.term < before.disk.currentTerm) return before;
  const updated = recordReply(known, reply);
  const isSame = isForCurrentSnapshot(updated, reply);
  const progress = isSame ? recordChunks(updated, reply.chunksTaken) : updated;
  editLeadership(before).progress = leadership.progress.set(from, progress);
  return afterReply(isSame ? sendAppend(before, from, true, env, out) : before, from, env, out);
}

/** Everything that an answer can lead to: a commit, confirmed reads, a learner's next round, a transfer, the next entries. */
function afterReply(before: Server, peer: Address, env: RaftEnv, out: Output): Server {
  const committed = advanceCommit(before, env, out);
  const hasLearners = committed.leadership!.catchUps.length > 0;
  const followed = maybeSendTimeoutNow(hasLearners ? advanceCatchUp(committed, peer, env, out) : committed, peer, out);
  return sendAppend(followed, peer, false, env, out);
}
