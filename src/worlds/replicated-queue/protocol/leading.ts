import { emptySmallMap } from '../../../kernel/smallMap.ts';
import { microsOfMs } from '../../../kernel/time.ts';
import type { Address, Env } from '../../../kernel/types.ts';
import { appendOwn } from './appending.ts';
import { followCatchUp, giveUpOnSilent } from './changes.ts';
import { advanceCommit } from './commitment.ts';
import { isQuorum } from './quorum.ts';
import { acknowledged, copyOfProgress, heardFrom, refused } from './replication.ts';
import { progressOf, sendTo, sendToAll } from './sending.ts';
import { NO_SESSIONS } from './sessions.ts';
import { answersSending, snapshotTaken } from './snapshotTransfer.ts';
import { freshLeadership, isStuck, note, type Out, restartElectionTimer, type Step, send } from './step.ts';
import { followTransfer } from './transfer.ts';
import type { Draft, Leadership, MessageOf, Progress, Server } from './types.ts';

/** Becomes the leader: assumes nothing about the others, starts the term with a no-op, and tells everyone (DISS 3.4, 6.4). */
export function takeOffice(before: Server, env: Env, out: Out): Server {
  const { currentTerm, log } = before.disk;
  const votes = before.candidacy?.granted.length ?? 0;
  note(out, { kind: 'leaderElected', term: currentTerm, votes });
  out.now.push({ kind: 'cancelTimer', name: 'election' });
  const empty: Leadership = {
    progress: emptySmallMap(),
    round: 1,
    // Entries that are still being written to the disk don't count yet.
    durableIndex: before.writes.length === 0 ? log.lastIndex : 0,
    waiting: [],
    reads: [],
    transfer: undefined,
    mayLease: true,
    catchUps: [],
    firstIndexOfTerm: log.lastIndex + 1,
    ownSessions: NO_SESSIONS,
    stepsDown: undefined,
  };
  const server: Draft = before;
  server.leaderId = env.address;
  server.candidacy = undefined;
  server.incoming = undefined;
  server.lastLedTerm = currentTerm;
  server.leadership = empty;
  freshLeadership(server).progress = progressOf(server, empty, env);
  startLeaderTimers(env, out);
  if (env.parameters.noOpAtTermStart === true)
    return advanceCommit(appendOwn(server, { kind: 'noOp' }, env, out), env, out);
  return advanceCommit(sendToAll(server, true, env, out), env, out);
}

function startLeaderTimers(env: Env, out: Out): void {
  startHeartbeat(env, out);
  startQuorumCheck(env, out);
}

function startHeartbeat(env: Env, out: Out): void {
  const afterMicros = microsOfMs(env.parameters.heartbeatIntervalMs as number);
  out.now.push({ kind: 'startTimer', name: 'heartbeat', afterMicros });
}

function startQuorumCheck(env: Env, out: Out): void {
  const afterMicros = microsOfMs(env.parameters.electionTimeoutMinMs as number);
  out.now.push({ kind: 'startTimer', name: 'quorum', afterMicros });
}

/** Steps down. Waiting clients are told that the outcome is unknown: their entry may still be committed, or never. */
export function leaveOffice(server: Draft, env: Env, out: Out): Server {
  const { leadership } = server;
  for (const name of ['heartbeat', 'quorum', 'transfer']) out.now.push({ kind: 'cancelTimer', name });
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

/** The heartbeat (DISS 3.4): a message to everyone, with entries for those that lack some. */
export function beat(server: Draft, env: Env, out: Out): Server {
  startHeartbeat(env, out);
  // One heartbeat waits for the disk already.
  if (isStuck(server, env) && server.writes.length > 1) return server;
  freshLeadership(server).round += 1;
  return sendToAll(server, true, env, out);
}

/** Check quorum (DISS 6.2): a leader that has not heard from a majority for an election timeout steps down. */
export function checkQuorum(server: Draft, env: Env, out: Out): Server {
  const leadership = freshLeadership(server);
  startQuorumCheck(env, out);
  const hears = (voter: Address) => voter === env.address || leadership.progress.get(voter)?.isActive === true;
  if (env.parameters.checkQuorum === true && !isQuorum(server.configuration, hears)) {
    leadership.stepsDown = 'quorumLost';
    return server;
  }
  leadership.catchUps = giveUpOnSilent(leadership, env, out);
  leadership.progress = leadership.progress.map(unheard);
  return server;
}

function unheard(progress: Progress): Progress {
  const next = copyOfProgress(progress);
  next.isActive = false;
  return next;
}

/** The answer to AppendEntries (DISS Figure 3.1: leaders, rule 3). */
export const receiveAppendReply: Step<MessageOf<'appendEntriesReply'>> = (before, reply, env, out, from) => {
  const leadership = before.leadership!;
  const known = leadership.progress.get(from);
  const isStale = reply.term < before.disk.currentTerm && env.parameters.refusesStaleTerm === true;
  if (known === undefined || isStale) return before;
  if (!reply.success) {
    const heard = heardFrom(known, reply);
    const back = refused(before, heard, reply);
    freshLeadership(before).progress = leadership.progress.set(from, back ?? heard);
    return answered(back === undefined ? before : sendTo(before, from, false, env, out), from, env, out);
  }
  freshLeadership(before).progress = leadership.progress.set(from, acknowledged(known, reply));
  return answered(before, from, env, out);
};

/** The answer to InstallSnapshot. */
export const receiveSnapshotReply: Step<MessageOf<'installSnapshotReply'>> = (before, reply, env, out, from) => {
  const leadership = before.leadership!;
  const known = leadership.progress.get(from);
  if (known === undefined || reply.term < before.disk.currentTerm) return before;
  const heard = heardFrom(known, reply);
  const isSame = answersSending(heard, reply);
  const progress = isSame ? snapshotTaken(heard, reply.chunksTaken) : heard;
  freshLeadership(before).progress = leadership.progress.set(from, progress);
  return answered(isSame ? sendTo(before, from, true, env, out) : before, from, env, out);
};

/** Everything that an answer can lead to: a commit, confirmed reads, a learner's next round, a transfer, the next entries. */
function answered(before: Server, peer: Address, env: Env, out: Out): Server {
  const committed = advanceCommit(before, env, out);
  const hasLearners = committed.leadership!.catchUps.length > 0;
  const followed = followTransfer(hasLearners ? followCatchUp(committed, peer, env, out) : committed, peer, out);
  return sendTo(followed, peer, false, env, out);
}
