import type { CastVoteQuestion } from '../model/protocol/rules.ts';

/**
 * Raft's own vote, for a server that no participant plays: one vote per term (paper, section 5.2), and only for a
 * candidate whose log is at least as up-to-date as the voter's (section 5.4.1).
 */
export function getDefaultVote({ candidate, me }: CastVoteQuestion): boolean {
  if (me.votedFor !== null && me.votedFor !== candidate.name) return false;
  if (candidate.lastTerm !== me.lastTerm) return candidate.lastTerm > me.lastTerm;
  return candidate.lastIndex >= me.lastIndex;
}
