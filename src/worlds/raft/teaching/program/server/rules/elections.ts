import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { ROUND_TRIP_MS } from '../director.ts';
import { hasTimingFault } from '../findings/stablePeriods.ts';
import {
  type Call,
  findLastCall,
  findNumber,
  getEntryMicros,
  getSentTerm,
  getStateAfter,
  isAppend,
  isYes,
  listCallsBetween,
  sets,
} from '../history.ts';
import { formatLogEnd } from '../report.ts';
import { hasNewerLog } from '../state.ts';
import { getStateOnArrival, type Rule } from './rule.ts';

/* Raft's rules about terms and votes (the paper's Figure 2). */

/** A program may read its replies only as often as it sends heartbeats. */
const REACTION_MICROS = 1_000_000;

const isVoteRequest = (call: Call | undefined): boolean => call?.name === 'rpc.requestVote';
const isPreVote = (call: Call | undefined): boolean => call?.name === 'rpc.preVote';

/** The vote that a call makes public. A server that asks for votes counts its own. */
function findVote(call: Call): { readonly candidate: Address; readonly term: number } | undefined {
  const request = call.request ?? call;
  if (!isVoteRequest(request) || (call !== request && !isYes(call))) return undefined;
  return { candidate: request.server, term: getSentTerm(request) };
}

const formatCandidate = ({ server }: Call, candidate: Address): string =>
  candidate === server ? 'itself' : formatAddress(candidate);

export const ELECTION_RULES: readonly Rule[] = [
  {
    id: 'term-only-rises',
    level: 'one-vote',
    advice: 'Never lower the term, or a server could vote in it again.',
    findBreach(call, { before, after }) {
      if (!sets(call, 'currentTerm') || after.currentTerm >= before.currentTerm) return undefined;
      return { call, fact: `went back from term ${before.currentTerm} to term ${after.currentTerm}` };
    },
  },
  {
    id: 'adopt-request-term',
    level: 'one-vote',
    advice: 'Adopt a higher term and become a follower before you answer.',
    findBreach(call, { after }) {
      const { request } = call;
      if (request === undefined || isPreVote(request)) return undefined;
      const term = getSentTerm(request);
      // A server that still hears from a leader may refuse a candidate without adopting its term (section 6).
      if (after.currentTerm < term && isYes(call))
        return { call, fact: `said yes to a request from term ${term}, but stayed in term ${after.currentTerm}` };
      return undefined;
    },
  },
  {
    id: 'adopt-reply-term',
    level: 'one-vote',
    advice: 'Adopt a higher term from replies too, and become a follower.',
    findBreach(reply, { run }) {
      const { request, deliveryId = Infinity } = reply;
      if (request === undefined || isYes(reply) || deliveryId > (request.endId ?? 0)) return undefined;
      // A reply to a pre-vote may repeat a term that hasn't begun.
      const term = Math.min(getSentTerm(reply), reply.before.currentTerm);
      const { currentTerm, role } = getStateOnArrival(run, reply);
      const fromMicros = getEntryMicros(run, deliveryId);
      const toMicros = fromMicros + REACTION_MICROS;
      // It's safe to drop a reply unread once the program has stopped waiting for it.
      const isLate = fromMicros - request.atMicros > msToMicros(ROUND_TRIP_MS);
      const hasMovedOn = currentTerm !== request.before.currentTerm || role !== request.before.role;
      if (term <= currentTerm || isLate || hasMovedOn || toMicros > run.end.nowMicros) return undefined;
      const hasReacted = listCallsBetween(run, fromMicros, toMicros).some(
        (call) => call.server === request.server && (call.name === 'crash' || getStateAfter(call).currentTerm >= term),
      );
      if (hasReacted || hasTimingFault(run, { servers: [request.server], fromMicros, toMicros })) return undefined;
      return {
        call: request,
        fact: `was in term ${currentTerm}, and ignored term ${term} in the reply to this request`,
      };
    },
  },
  {
    id: 'start-term-afresh',
    level: 'one-vote',
    advice: 'When you adopt a higher term, become a follower and clear your vote.',
    findBreach(call, { calls, before, after }) {
      const { trigger, server } = call;
      if (!sets(call, 'currentTerm') || trigger === undefined || after.currentTerm <= before.currentTerm)
        return undefined;
      const startsElection = after.votedFor === server && (isPreVote(trigger.request) || calls.some(isVoteRequest));
      if (startsElection || getSentTerm(trigger) !== after.currentTerm) return undefined;
      const adoption = `adopted term ${after.currentTerm}`;
      if (after.role !== 'follower') return { call, fact: `${adoption}, but stayed a ${after.role}` };
      if (after.votedFor === null || after.votedFor === trigger.server) return undefined;
      return { call, fact: `${adoption}, but kept its old vote for ${formatCandidate(call, after.votedFor)}` };
    },
  },
  {
    id: 'reply-with-term',
    level: 'one-vote',
    advice: 'Reply with your current term, so that the sender learns that it’s behind.',
    findBreach(call, { run }) {
      const { request } = call;
      if (request === undefined || isPreVote(request) || getSentTerm(call) >= call.before.currentTerm) return undefined;
      const { currentTerm } = getStateOnArrival(run, request);
      if (getSentTerm(call) >= currentTerm) return undefined;
      return { call, fact: `replied with term ${getSentTerm(call)}, although it was in term ${currentTerm}` };
    },
  },
  {
    id: 'refuse-lower-term',
    level: 'one-vote',
    advice: 'Refuse any request from a lower term.',
    findBreach(call, { run }) {
      const { request } = call;
      if (request === undefined || isPreVote(request) || !isYes(call)) return undefined;
      const { currentTerm } = getStateOnArrival(run, request);
      if (getSentTerm(request) >= currentTerm) return undefined;
      return { call, fact: `was in term ${currentTerm}, but said yes to a request from term ${getSentTerm(request)}` };
    },
  },
  {
    id: 'keep-vote',
    level: 'one-vote',
    advice: 'Keep a vote until the term rises, because a second vote could elect a second leader.',
    findBreach(call, { before, after }) {
      if (!sets(call, 'votedFor') || before.votedFor === null) return undefined;
      if (after.currentTerm !== before.currentTerm || after.votedFor === before.votedFor) return undefined;
      const change = after.votedFor === null ? 'cleared' : 'changed';
      return {
        call,
        fact: `had voted for ${formatCandidate(call, before.votedFor)} in term ${before.currentTerm}, but ${change} state.votedFor in that term`,
      };
    },
  },
  {
    id: 'record-vote',
    level: 'one-vote',
    advice: 'Record every vote, so that you can refuse other candidates in that term.',
    findBreach(call, { after }) {
      const vote = findVote(call);
      if (vote?.term !== after.currentTerm || after.votedFor === vote.candidate) return undefined;
      return {
        call,
        fact: `voted for ${formatCandidate(call, vote.candidate)} in term ${vote.term}, but state.votedFor was ${after.votedFor}`,
      };
    },
  },
  {
    id: 'keep-timer',
    level: 'one-vote',
    advice: 'Leave the timer running, or a server that can’t win could keep the others from starting an election.',
    findBreach(call, { calls, before, after }) {
      const { name, trigger } = call;
      // A server that steps down may have to start its timer.
      if (name !== 'timer.reset' || before.role !== after.role || before.currentTerm !== after.currentTerm)
        return undefined;
      if (isPreVote(trigger)) return { call, fact: 'reset its election timer for a pre-vote' };
      const hasRefused = isVoteRequest(trigger) && calls.some((reply) => reply.request === trigger && !isYes(reply));
      return hasRefused ? { call, fact: 'reset its election timer for a candidate that it refused' } : undefined;
    },
  },
  {
    id: 'pre-vote-changes-nothing',
    level: 'one-vote',
    advice: 'A pre-vote only asks what you would do, so its election may never happen.',
    findBreach(call, { after }) {
      if (!isPreVote(call.trigger)) return undefined;
      if (sets(call, 'votedFor') && after.votedFor !== null) return { call, fact: 'recorded a pre-vote as its vote' };
      if (sets(call, 'currentTerm') && after.currentTerm > call.trigger!.before.currentTerm)
        return { call, fact: `adopted term ${after.currentTerm} from a pre-vote` };
      return undefined;
    },
  },
  {
    id: 'follow-leader',
    level: 'heartbeats',
    advice: 'Become a follower when you hear from your term’s leader.',
    findBreach(call, { after }) {
      if (after.role === 'follower' || !isAppend(call.request) || !isYes(call)) return undefined;
      if (getSentTerm(call.request!) !== after.currentTerm) return undefined;
      return { call, fact: `accepted appendEntries in term ${after.currentTerm}, but stayed a ${after.role}` };
    },
  },
  {
    id: 'save-before-sending',
    level: 'restart',
    advice: 'Call disk.save() before you send anything, because a crash would undo this change.',
    findBreach(call, { run }) {
      if (call.sent === undefined) return undefined;
      const { state, saved } = call.cluster[call.server]!;
      const term = Math.min(getSentTerm(call), state.currentTerm);
      const vote = findVote(call);
      const lacksVote = vote?.term === saved.currentTerm && vote.candidate !== saved.votedFor;
      if (saved.currentTerm >= term && !lacksVote) return undefined;
      const field = lacksVote ? 'votedFor' : 'currentTerm';
      if (state[field] === saved[field]) return undefined;
      const change = findLastCall(run, call.entryId, (other) => other.server === call.server && sets(other, field))!;
      return {
        call: change,
        fact: `sent a ${call.request ? 'reply' : 'request'} before it had saved ${lacksVote ? 'its vote in ' : ''}term ${term}`,
      };
    },
  },
  {
    id: 'describe-log',
    level: 'old-log',
    advice: 'Describe your last entry, because the voters compare it with theirs.',
    findBreach(call) {
      const { log, role, currentTerm } = call.before;
      if (!isVoteRequest(call) || role !== 'candidate' || getSentTerm(call) !== currentTerm) return undefined;
      // The log's length compares just like its last index.
      const allowed = { lastLogTerm: [log.at(-1)!.term], lastLogIndex: [log.length - 1, log.length] };
      for (const [field, values] of Object.entries(allowed)) {
        const claimed = findNumber(call, field);
        if (claimed !== undefined && !values.includes(claimed))
          return { call, fact: `sent ${field} ${claimed}, but its ${formatLogEnd(call.before)}` };
      }
      return undefined;
    },
  },
  {
    id: 'compare-logs',
    level: 'old-log',
    advice: 'Compare the last entries’ terms first, and then the logs’ lengths. An equal log gets the vote.',
    findBreach(call, { run }) {
      const { request, before: voter } = call;
      if (request === undefined || !isVoteRequest(request) || getSentTerm(request) !== voter.currentTerm)
        return undefined;
      if (isYes(call) !== hasNewerLog(voter, request.before)) return undefined;
      if (!isYes(call) && voter.votedFor !== null) return undefined;
      // Once a voter has heard from the term's leader, its answer can't decide the election.
      const isFromLeader = (other: Call) =>
        other.server === call.server && isAppend(other.trigger) && getSentTerm(other.trigger!) === voter.currentTerm;
      if (findLastCall(run, call.entryId, isFromLeader) !== undefined) return undefined;
      const answer = isYes(call) ? 'voted for' : 'hadn’t voted yet, but refused';
      return {
        call,
        fact: `${answer} a candidate whose ${formatLogEnd(request.before)}, while its own ${formatLogEnd(voter)}`,
      };
    },
  },
];
