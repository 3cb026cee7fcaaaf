import type { Address } from '../../../kernel/types.ts';
import { type RulePlace, yesOrNo } from '../../../machines/ruled.ts';
import type { LogIndex, Term } from './entry.ts';

/** A server wants to lead a term, and asks for a vote. A server that asks in an older term is refused before this question. */
export type GrantVoteQuestion = {
  readonly candidate: {
    readonly name: Address;
    /** Its last entry: the index in the log, and the term in which it was written. */
    readonly lastIndex: LogIndex;
    readonly lastTerm: Term;
  };
  readonly me: {
    /** The server that has your vote in this term, or null. */
    readonly votedFor: Address | null;
    /** Your own last entry. */
    readonly lastIndex: LogIndex;
    readonly lastTerm: Term;
  };
};

export const GRANT_VOTE: RulePlace<boolean> = yesOrNo('grantVote');

/** The same for people, one of whom is this server. It names voter and term, so nobody answers for another server, or for another term. */
export type CastVoteQuestion = GrantVoteQuestion & { readonly voter: Address; readonly term: Term };

export const CAST_VOTE: RulePlace<boolean> = yesOrNo('castVote');

/**
 * You are the leader. Is this entry committed, so that clients may be told? You are asked about your newest entry first, then
 * about the one before it, until you say yes. Everything before a committed entry is committed, too.
 */
export type IsCommittedQuestion = {
  readonly entry: {
    /** How many servers have it on disk, with yours. */
    readonly copies: number;
    /** The term in which it was written. */
    readonly term: Term;
  };
  readonly cluster: {
    /** How many servers there are. While the members change, you are asked once for the old ones and once for the new ones. */
    readonly servers: number;
    /** The term that you lead. */
    readonly term: Term;
  };
};

export const IS_COMMITTED: RulePlace<boolean> = yesOrNo('isCommitted');
