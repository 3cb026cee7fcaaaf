import type { GrantVoteQuestion } from '../../../model/protocol/rules.ts';

type Candidate = GrantVoteQuestion['candidate'];
type Voter = GrantVoteQuestion['me'];

export function starter(candidate: Candidate, me: Voter): boolean {
  return true;
}

export function solution(candidate: Candidate, me: Voter): boolean {
  // One vote per term. The same candidate may ask twice, because an answer can get lost.
  if (me.votedFor !== null && me.votedFor !== candidate.name) return false;
  // Never vote for a server that lacks what I have. The newer term counts first, then the length.
  if (candidate.lastTerm !== me.lastTerm) return candidate.lastTerm > me.lastTerm;
  return candidate.lastIndex >= me.lastIndex;
}

export function anyLog(candidate: Candidate, me: Voter): boolean {
  return me.votedFor === null || me.votedFor === candidate.name;
}

export function forgetsItsVote(candidate: Candidate, me: Voter): boolean {
  if (candidate.lastTerm !== me.lastTerm) return candidate.lastTerm > me.lastTerm;
  return candidate.lastIndex >= me.lastIndex;
}

export function longerLog(candidate: Candidate, me: Voter): boolean {
  if (me.votedFor !== null && me.votedFor !== candidate.name) return false;
  return candidate.lastIndex >= me.lastIndex;
}

export function newerLogOnly(candidate: Candidate, me: Voter): boolean {
  if (me.votedFor !== null && me.votedFor !== candidate.name) return false;
  if (candidate.lastTerm !== me.lastTerm) return candidate.lastTerm > me.lastTerm;
  return candidate.lastIndex > me.lastIndex;
}

export function lengthFirst(candidate: Candidate, me: Voter): boolean {
  if (me.votedFor !== null && me.votedFor !== candidate.name) return false;
  if (candidate.lastIndex > me.lastIndex) return true;
  if (candidate.lastIndex < me.lastIndex) return false;
  return candidate.lastTerm >= me.lastTerm;
}
