import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftEnv } from '../parameters.ts';
import { commitTo } from './apply.ts';
import { entriesFrom, lastIndexOfTermAtMost, matches, merge, termAt } from './log.ts';
import { configurationIn, initialConfiguration } from './membership.ts';
import type { PeerMessage, RaftMessageOf } from './messages.ts';
import { note, type Output, send } from './output.ts';
import { type Draft, editDisk, type Progress, type Server } from './server.ts';
import { adoptTerm, restartElectionTimer } from './term.ts';

// ————— the follower —————

/** A message from a leader: notes its term and its address, and restarts the election timer (dissertation §3.4). */
export function acceptLeader(before: Server, from: Address, term: number, env: RaftEnv, out: Output): Server {
  restartElectionTimer(env, out);
  const server: Draft = adoptTerm(before, term);
  server.leaderId = from;
  server.leaderHeardMicros = env.elapsedMicros;
  return server;
}

/** AppendEntries, the follower's side (dissertation, Figure 3.1: AppendEntries, rules 1 to 5). */
export function receiveAppendEntries(
  before: Server,
  append: RaftMessageOf<'appendEntries'>,
  from: Address,
  env: RaftEnv,
  out: Output,
): Server {
  const { round, sentMicros, prevLogIndex, prevLogTerm, entries } = append;
  const { currentTerm } = before.disk;
  if (append.term < currentTerm && env.parameters.refusesStaleTerm) {
    out.durably.push(send(from, createRejection(before, append, currentTerm)));
    return before;
  }
  const server = acceptLeader(before, from, append.term, env, out);
  const { log } = server.disk;
  const term = server.disk.currentTerm;
  // Everything in a snapshot is committed, so the leader has it too (Leader Completeness).
  const isInSnapshot = prevLogIndex < log.snapshotIndex;
  if (!isInSnapshot && !matches(log, prevLogIndex, prevLogTerm)) {
    out.durably.push(send(from, createRejection(server, append, term)));
    return server;
  }
  const lastNewIndex = prevLogIndex + entries.length;
  const success = {
    kind: 'appendEntriesReply' as const,
    term,
    success: true,
    // This is not the length of the log: entries after the new ones may differ from the leader's (rule 5).
    matchIndex: Math.max(lastNewIndex, log.snapshotIndex),
    refusedIndex: 0,
    hintIndex: 0,
    hintTerm: 0,
    round,
    sentMicros,
  };
  out.durably.push(send(from, success));
  const written = entries.length === 0 ? server : appendFromLeader(server, entries, env, out);
  return commitTo(written, Math.min(append.leaderCommit, lastNewIndex), env, out);
}

function appendFromLeader(
  server: Server,
  entries: RaftMessageOf<'appendEntries'>['entries'],
  env: RaftEnv,
  out: Output,
): Server {
  const { log, snapshot } = server.disk;
  const merged = merge(log, entries);
  if (merged.log === log) return server;
  const { discardedFrom } = merged;
  if (discardedFrom !== undefined) note(out, { kind: 'entriesDiscarded', from: discardedFrom, to: log.lastIndex });
  editDisk(server).log = merged.log;
  const changesMembers =
    entries.some((entry) => entry.kind === 'configuration') ||
    (discardedFrom !== undefined && discardedFrom <= server.configurationIndex);
  if (!changesMembers) return server;
  const initial = initialConfiguration(env.address, env.parameters);
  return { ...server, ...configurationIn(merged.log, snapshot, initial) };
}

/**
 * A refusal says where the logs may still agree: at the follower's last entry, at or before the place in question, with a term
 * that is not newer than the leader's term there. So the leader skips a whole term at a time (dissertation §3.5, the
 * optimisation).
 */
function createRejection(server: Server, append: RaftMessageOf<'appendEntries'>, term: number): PeerMessage {
  const { log } = server.disk;
  const hintIndex = lastIndexOfTermAtMost(log, append.prevLogIndex, append.prevLogTerm);
  return {
    kind: 'appendEntriesReply',
    term,
    success: false,
    matchIndex: 0,
    refusedIndex: append.prevLogIndex,
    hintIndex,
    hintTerm: termAt(log, hintIndex)!,
    round: append.round,
    sentMicros: append.sentMicros,
  };
}

// ————— the leader —————

/**
 * What the leader assumes about a server before its first answer (dissertation, Figure 3.1: volatile state on leaders).
 */
export function createProgress(lastIndex: number): Progress {
  return {
    nextIndex: lastIndex + 1,
    matchIndex: 0,
    mode: 'probing',
    inFlight: NONE,
    sending: undefined,
    heardRound: 0,
    heardSentMicros: Number.NEGATIVE_INFINITY,
    isActive: false,
  };
}

const NONE: readonly number[] = [];

export function copyProgress(progress: Progress): MutableCopy<Progress> {
  return {
    nextIndex: progress.nextIndex,
    matchIndex: progress.matchIndex,
    mode: progress.mode,
    inFlight: progress.inFlight,
    sending: progress.sending,
    heardRound: progress.heardRound,
    heardSentMicros: progress.heardSentMicros,
    isActive: progress.isActive,
  };
}

/** One AppendEntries from `nextIndex` on, with at most `limit` entries. */
export function createAppendEntries(server: Server, progress: Progress, limit: number, env: RaftEnv): PeerMessage {
  const { log, currentTerm } = server.disk;
  const prevLogIndex = progress.nextIndex - 1;
  return {
    kind: 'appendEntries',
    term: currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(log, prevLogIndex)!,
    entries: limit === 0 ? [] : entriesFrom(log, progress.nextIndex, limit),
    leaderCommit: server.commitIndex,
    round: server.leadership!.round,
    sentMicros: env.elapsedMicros,
  };
}

/** What the leader knows about a follower after an answer. Any answer counts as contact. */
export function recordReply(
  progress: Progress,
  reply: { readonly round: number; readonly sentMicros: number },
): MutableCopy<Progress> {
  const updated = copyProgress(progress);
  updated.heardRound = Math.max(progress.heardRound, reply.round);
  updated.heardSentMicros = Math.max(progress.heardSentMicros, reply.sentMicros);
  updated.isActive = true;
  return updated;
}

/**
 * A follower has the leader's log up to the `matchIndex` of its reply. That index never goes back (dissertation, Figure
 * 3.1).
 */
export function recordSuccess(
  progress: Progress,
  reply: { readonly matchIndex: number; readonly round: number; readonly sentMicros: number },
): Progress {
  const updated = recordReply(progress, reply);
  const match = Math.max(progress.matchIndex, reply.matchIndex);
  const { inFlight, sending } = progress;
  // The leader stops sending a snapshot when the follower has more than that.
  const isSending = sending !== undefined && match < sending.snapshot.lastIndex;
  updated.nextIndex = Math.max(progress.nextIndex, match + 1);
  updated.matchIndex = match;
  if (isSending) return updated;
  updated.mode = 'replicating';
  updated.sending = undefined;
  if (inFlight.length > 0 && inFlight[0]! <= match) updated.inFlight = beyond(inFlight, match);
  return updated;
}

const beyond = (inFlight: readonly number[], match: number) => inFlight.filter((last) => last > match);

/**
 * A follower has refused: `nextIndex` goes back to where the logs may agree (dissertation §3.5). A late refusal changes
 * nothing if the logs are known to agree there, or if the leader no longer asks about that place. Undefined: nothing
 * changes.
 */
export function recordRejection(
  server: Server,
  progress: Progress,
  reply: RaftMessageOf<'appendEntriesReply'>,
): Progress | undefined {
  if (progress.mode === 'sendingSnapshot' || reply.refusedIndex <= progress.matchIndex) return undefined;
  if (progress.mode === 'probing' && reply.refusedIndex !== progress.nextIndex - 1) return undefined;
  const { log } = server.disk;
  const agreeing = lastIndexOfTermAtMost(log, Math.min(reply.hintIndex, reply.refusedIndex - 1), reply.hintTerm);
  const next = copyProgress(progress);
  next.mode = 'probing';
  next.inFlight = NONE;
  // The hint may point to entries that have been compacted since. Then the follower needs the snapshot.
  next.nextIndex = Math.max(progress.matchIndex, Math.min(agreeing, reply.hintIndex)) + 1;
  return next;
}
