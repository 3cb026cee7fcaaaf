import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { RuleCall } from '../../../../common/exercises/ruleCall.ts';
import type { GrantVoteQuestion } from '../../../model/protocol/rules.ts';

export type VoteCall = RuleCall<GrantVoteQuestion, boolean>;

const hasVotedForAnother = ({ candidate, me }: GrantVoteQuestion): boolean =>
  me.votedFor !== null && me.votedFor !== candidate.name;

/** Negative if the candidate's log is less up to date than the voter's (Raft paper, section 5.4.1). */
const compareLogs = ({ candidate, me }: GrantVoteQuestion): number =>
  candidate.lastTerm - me.lastTerm || candidate.lastIndex - me.lastIndex;

export function describeSecondVote(calls: readonly VoteCall[]): string | undefined {
  const vote = calls.findLast(({ question, answer }) => answer && hasVotedForAnother(question));
  if (vote === undefined) return undefined;
  const { candidate, me } = vote.question;
  return `Your rule said yes to ${formatAddress(candidate.name)}, although the voter had already voted for ${formatAddress(me.votedFor!)}.`;
}

export function describeVoteForStaleLog(calls: readonly VoteCall[]): string | undefined {
  const vote = calls.findLast(({ question, answer }) => answer && compareLogs(question) < 0);
  if (vote === undefined) return undefined;
  const { candidate, me } = vote.question;
  const decision = `Your rule said yes to ${formatAddress(candidate.name)}`;
  if (candidate.lastTerm === me.lastTerm)
    return `${decision}, although its log ended at entry ${candidate.lastIndex}, and the voter’s at entry ${me.lastIndex}.`;
  const log = candidate.lastIndex > me.lastIndex ? 'longer log' : 'log';
  return `${decision}, although its ${log} ended in term ${candidate.lastTerm}, and the voter’s in term ${me.lastTerm}.`;
}

export function describeNeedlessRefusal(calls: readonly VoteCall[]): string | undefined {
  const deservesVote = (question: GrantVoteQuestion) => !hasVotedForAnother(question) && compareLogs(question) >= 0;
  const refusal = calls.findLast(({ question, answer }) => !answer && deservesVote(question));
  if (refusal === undefined) return undefined;
  const { candidate, me } = refusal.question;
  if (candidate.lastIndex < me.lastIndex)
    return `Your rule refused ${formatAddress(candidate.name)}, whose log was shorter but newer: it ended in term ${candidate.lastTerm}, and the voter’s in term ${me.lastTerm}.`;
  const comparison = compareLogs(refusal.question) === 0 ? 'exactly as up to date as' : 'more up to date than';
  const vote = me.votedFor === null ? 'had not voted yet' : 'had voted for it before';
  return `Your rule refused ${formatAddress(candidate.name)}, although its log was ${comparison} the voter’s, and the voter ${vote}.`;
}
