import type { Address } from '#engine/simulation/kernel/types.ts';
import { getMajoritySize } from '../../../model/protocol/index.ts';
import { hasNewerLog, type RaftState, type Saved } from './state.ts';

/** `state` is undefined while the server is down. */
type Member = { readonly server: Address; readonly state: RaftState | undefined; readonly saved: Saved };

export type SecondMajority = { readonly term: number; readonly rival: Address; readonly voters: readonly Address[] };

export const canVoteIn = (term: number, state: Saved | undefined): boolean =>
  state !== undefined && (state.currentTerm < term || (state.currentTerm === term && state.votedFor === null));

/**
 * A rival that could win a term that already has a winner, if need be after its voters restart. There is one only if
 * a vote for the winner was forgotten or never saved (Raft paper, section 5.2).
 */
export function findSecondMajority(
  members: readonly Member[],
  term: number,
  winner: Address,
): SecondMajority | undefined {
  const neededVotes = getMajoritySize(members.length) - 1;
  const free = members.filter(({ state, saved }) => canVoteIn(term, state) || canVoteIn(term, saved));
  for (const { server: rival, state } of members) {
    if (rival === winner || state === undefined) continue;
    const canRun =
      state.currentTerm < term ||
      (state.currentTerm === term && state.role === 'candidate' && state.votedFor === rival);
    const voters = free.filter(({ server, saved }) => server !== rival && !hasNewerLog(saved, state));
    if (canRun && voters.length >= neededVotes)
      return { term, rival, voters: voters.slice(0, neededVotes).map(({ server }) => server) };
  }
  return undefined;
}
