import { readElapsed } from '#engine/simulation/kernel/processClock.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { isUpToDate } from '../../model/protocol/log.ts';
import type { RaftMessageOf } from '../../model/protocol/messages.ts';
import type { RaftView } from '../../model/types.ts';
import type { Objection } from './election.ts';

/** A request for a vote, with the cluster as it is just before the voter handles it. */
export type Arrival = {
  readonly request: RaftMessageOf<'preVote' | 'requestVote'>;
  readonly candidate: Address;
  readonly voter: Address;
  readonly view: RaftView;
};

function findLeaderObjection({ voter, view }: Arrival): Objection | undefined {
  const { data, clock } = getProcess(view, 'server', voter)!;
  const { leadership, leaderHeardMicros, leaderId } = data!;
  if (leadership !== undefined) return { kind: 'isLeader' };
  const silentMicros = readElapsed(clock, view.nowMicros) - leaderHeardMicros;
  if (silentMicros >= msToMicros(view.parameters.electionTimeoutMinMs)) return undefined;
  return { kind: leaderId === undefined ? 'justRestarted' : 'recentLeader' };
}

/** Why the voter doesn't reply at all, if it doesn't. */
export function findReasonToIgnore(arrival: Arrival): Objection | undefined {
  const { request, view } = arrival;
  const isSticky = request.kind === 'requestVote' && view.parameters.leaderStickiness && !request.isTransfer;
  return isSticky ? findLeaderObjection(arrival) : undefined;
}

/** The first of Raft's conditions that the request fails. */
export function findObjection(arrival: Arrival, hasCustomRule: boolean): Objection | undefined {
  const { request, candidate, voter, view } = arrival;
  const { currentTerm, votedFor, log } = getProcess(view, 'server', voter)!.data!.disk;
  const isBehind = view.parameters.checksLogUpToDate && !isUpToDate(log, request.lastLogIndex, request.lastLogTerm);
  const logObjection: Objection | undefined = isBehind ? { kind: 'newerLog' } : undefined;
  if (request.kind === 'preVote') {
    if (request.term <= currentTerm) return { kind: 'laterTerm', term: currentTerm };
    return findLeaderObjection(arrival) ?? logObjection;
  }
  if (request.term < currentTerm) return { kind: 'laterTerm', term: currentTerm };
  if (hasCustomRule) return { kind: 'customRule' };
  const hasVotedForAnother = request.term === currentTerm && votedFor !== undefined && votedFor !== candidate;
  return hasVotedForAnother ? { kind: 'alreadyVoted', candidate: votedFor } : logObjection;
}
