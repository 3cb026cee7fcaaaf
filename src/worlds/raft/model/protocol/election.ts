import type { Address } from '#engine/simulation/kernel/types.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { RaftEnv } from '../parameters.ts';
import { isUpToDate } from './log.ts';
import { configurationIn, initialConfiguration, isVoter, otherVoters } from './membership.ts';
import type { RaftMessageOf } from './messages.ts';
import { note, type Output, send } from './output.ts';
import { tallyVotes, type VoteOutcome } from './quorum.ts';
import { CAST_VOTE, type CastVoteQuestion, GRANT_VOTE, type GrantVoteQuestion } from './rules.ts';
import { type Draft, editDisk, type Server } from './server.ts';
import { adoptTerm, hasRecentLeader, restartElectionTimer } from './term.ts';

/**
 * Whether this server may become a candidate at all: only with a vote. A server that has just lost it may still do so while
 * that change is not committed, because it may have to complete the change (dissertation §4.2.2).
 */
export function mayCampaign(server: Server, env: RaftEnv): boolean {
  const { configuration, configurationIndex, commitIndex, disk } = server;
  if (isVoter(configuration, env.address)) return true;
  if (configurationIndex <= commitIndex) return false;
  const initial = initialConfiguration(env.address, env.parameters);
  return isVoter(configurationIn(disk.log, disk.snapshot, initial, configurationIndex - 1).configuration, env.address);
}

/** Pre-vote: asks the others whether they would vote for this server, without changing any term (dissertation §9.6). */
export function startPreVote(server: Draft, env: RaftEnv, out: Output): Server {
  const term = server.disk.currentTerm + 1;
  note(out, { kind: 'electionStarted', term, isPreVote: true, isTransfer: false });
  restartElectionTimer(env, out);
  const { lastIndex, lastTerm } = server.disk.log;
  for (const voter of otherVoters(server.configuration, env.address)) {
    out.now.push(
      send(voter, { kind: 'preVote', term, lastLogIndex: lastIndex, lastLogTerm: lastTerm, isTransfer: false }),
    );
  }
  server.candidacy = { term, granted: getOwnVote(server, env), refused: [], isTransfer: false };
  return server;
}

/**
 * Starts a new term and votes for itself. When that vote is on the disk, it asks all others for theirs (dissertation
 * §3.4).
 */
export function startElection(server: Draft, isTransfer: boolean, env: RaftEnv, out: Output): Server {
  const term = server.disk.currentTerm + 1;
  note(out, { kind: 'electionStarted', term, isPreVote: false, isTransfer });
  restartElectionTimer(env, out);
  const { lastIndex, lastTerm } = server.disk.log;
  for (const voter of otherVoters(server.configuration, env.address)) {
    out.durably.push(
      send(voter, { kind: 'requestVote', term, lastLogIndex: lastIndex, lastLogTerm: lastTerm, isTransfer }),
    );
  }
  const disk = editDisk(server);
  disk.currentTerm = term;
  disk.votedFor = env.address;
  server.leaderId = undefined;
  server.leaderHeardMicros = Number.NEGATIVE_INFINITY;
  server.candidacy = { term, granted: getOwnVote(server, env), refused: [], isTransfer };
  return server;
}

/** A candidate that is not in its own configuration asks, but does not count itself (dissertation §4.2.2). */
function getOwnVote(server: Server, env: RaftEnv): readonly Address[] {
  return isVoter(server.configuration, env.address) ? [env.address] : [];
}

/** Whether the server ignores a request for a vote completely, including its term (dissertation §4.2.3). */
export function ignoresVoteRequest(server: Server, request: RaftMessageOf<'requestVote'>, env: RaftEnv): boolean {
  if (!env.parameters.leaderStickiness || request.isTransfer) return false;
  return server.leadership !== undefined || hasRecentLeader(server, env);
}

/** RequestVote, the voter's side (dissertation, Figure 3.1: RequestVote, rules 1 and 2). */
export function receiveRequestVote(
  before: Server,
  request: RaftMessageOf<'requestVote'>,
  from: Address,
  env: RaftEnv,
  out: Output,
): Server {
  const isStale = request.term < before.disk.currentTerm;
  const server = adoptTerm(before, request.term);
  const { currentTerm, votedFor } = server.disk;
  const granted =
    !isStale &&
    (askLearnerRule(env, GRANT_VOTE, () => createVoteQuestion(server, request, from)) ??
      askLearnerRule(
        env,
        CAST_VOTE,
        (): CastVoteQuestion => ({
          voter: env.address,
          term: currentTerm,
          ...createVoteQuestion(server, request, from),
        }),
      ) ??
      shouldGrantVote(server, request, env, from));
  out.durably.push(send(from, { kind: 'requestVoteReply', term: currentTerm, forTerm: request.term, granted }));
  if (!granted) return server;
  note(out, { kind: 'voteGranted', term: currentTerm, candidate: from });
  restartElectionTimer(env, out);
  if (votedFor !== from) editDisk(server).votedFor = from;
  return server;
}

/** One vote in each term, and only for a candidate whose log is at least as up to date (dissertation §3.4, §3.6.1). */
function shouldGrantVote(server: Server, request: RaftMessageOf<'requestVote'>, env: RaftEnv, from: Address): boolean {
  const { votedFor, log } = server.disk;
  if (votedFor !== undefined && votedFor !== from) return false;
  return !env.parameters.checksLogUpToDate || isUpToDate(log, request.lastLogIndex, request.lastLogTerm);
}

function createVoteQuestion({ disk }: Server, request: RaftMessageOf<'requestVote'>, from: Address): GrantVoteQuestion {
  const { lastIndex, lastTerm } = disk.log;
  return {
    candidate: { name: from, lastIndex: request.lastLogIndex, lastTerm: request.lastLogTerm },
    me: { votedFor: disk.votedFor ?? null, lastIndex, lastTerm },
  };
}

/** Pre-vote, the voter's side: it answers, but nothing changes on this server (dissertation §9.6). */
export function receivePreVote(
  server: Server,
  request: RaftMessageOf<'preVote'>,
  from: Address,
  env: RaftEnv,
  out: Output,
): Server {
  const { currentTerm, log } = server.disk;
  const isFit = !env.parameters.checksLogUpToDate || isUpToDate(log, request.lastLogIndex, request.lastLogTerm);
  const isLeader = server.leadership !== undefined;
  const granted = request.term > currentTerm && isFit && !isLeader && !hasRecentLeader(server, env);
  out.durably.push(send(from, { kind: 'preVoteReply', term: currentTerm, forTerm: request.term, granted }));
  return server;
}

/** A vote counts once, and only in the current election. Late votes of older terms don't count (dissertation §3.4). */
export function receiveVote(
  server: Draft,
  reply: RaftMessageOf<'requestVoteReply' | 'preVoteReply'>,
  from: Address,
): Server {
  const { candidacy } = server;
  if (candidacy === undefined || candidacy.term !== reply.forTerm) return server;
  const { granted, refused } = candidacy;
  if (granted.includes(from) || refused.includes(from)) return server;
  server.candidacy = reply.granted
    ? { ...candidacy, granted: [...granted, from] }
    : { ...candidacy, refused: [...refused, from] };
  return server;
}

export function getElectionOutcome(server: Server): VoteOutcome {
  const { candidacy } = server;
  if (candidacy === undefined) return 'pending';
  return tallyVotes(server.configuration, candidacy.granted, candidacy.refused);
}
