import { useSession } from './useSession.ts';

/** The name of Raft's `CAST_VOTE` rule, repeated here so that the player doesn't load that world. */
const VOTE_RULE_NAME = 'castVote';

/** Whether people cast the servers' votes in this run (*You are the servers*). */
export const useIsVoteRun = (): boolean => useSession(({ opened }) => opened.rule?.name === VOTE_RULE_NAME);
