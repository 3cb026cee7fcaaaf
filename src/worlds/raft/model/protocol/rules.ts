import type { Address } from '#engine/simulation/kernel/types.ts';
import { booleanRuleHook, type RuleHook } from '#engine/simulation/machines/ruleHook.ts';
import type { LogIndex, Term } from './entry.ts';

/** A candidate requests your vote for a term. A request from an older term is refused before your rule is asked. */
export type GrantVoteQuestion = {
  readonly candidate: {
    readonly name: Address;
    /** The index and term of the candidate's last log entry. */
    readonly lastIndex: LogIndex;
    readonly lastTerm: Term;
  };
  readonly me: {
    /** The server that has your vote in this term, or null. */
    readonly votedFor: Address | null;
    /** The index and term of your own last log entry. */
    readonly lastIndex: LogIndex;
    readonly lastTerm: Term;
  };
};

export const GRANT_VOTE: RuleHook<boolean> = booleanRuleHook('grantVote');

/**
 * The same question for a person who plays this server. It names the voter and the term, so that an answer can't apply
 * to another server or term.
 */
export type CastVoteQuestion = GrantVoteQuestion & { readonly voter: Address; readonly term: Term };

export const CAST_VOTE: RuleHook<boolean> = booleanRuleHook('castVote');

/**
 * You are the leader. Is this entry committed, so that clients may be told? You are asked about your newest entry first, then
 * about the one before it, until you say yes. Everything before a committed entry is committed, too.
 */
export type IsCommittedQuestion = {
  readonly entry: {
    /** How many servers have the entry on disk, including yours. */
    readonly copies: number;
    /** The term in which the entry was written. */
    readonly term: Term;
  };
  readonly cluster: {
    /**
     * How many servers there are. During a membership change, you are asked once for the old members and once for the
     * new ones.
     */
    readonly servers: number;
    /** The term that you lead. */
    readonly term: Term;
  };
};

export const IS_COMMITTED: RuleHook<boolean> = booleanRuleHook('isCommitted');
