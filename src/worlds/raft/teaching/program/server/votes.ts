import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { RaftRun } from '../../../model/types.ts';
import {
  type DoubleVote,
  type FewVotes,
  findStalledElection,
  findTwoLeaders,
  findUnelectedLeader,
  type TwoLeaders,
} from './findings/elections.ts';
import { findNoWinner } from './findings/leadership.ts';
import { type Call, getSentTerm, isAppend, isYes } from './history.ts';
import { describeNoLeader, describeStall } from './progress.ts';
import {
  createCheck,
  formatServers,
  formatSubject,
  joinReports,
  mark,
  markAll,
  markCause,
  markLeader,
  type Report,
} from './report.ts';

/* The checks about elections, and their wording. */

function describeNonLeader(request: Call, stepDown: Call | undefined): Report {
  const { server, before } = request;
  const action = stepDown ? 'had stepped down, but still sent' : 'sent';
  return {
    sentence: `${formatSubject(server)} ${action} appendEntries as a ${before.role}, for term ${getSentTerm(request)}. Its peers take any sender for that term’s leader, so check state.role before every request.`,
    marks: [mark(stepDown, 'steps down'), mark(request, `sent as a ${before.role}`)],
    cause: 'sentAsNonLeader',
  };
}

function describeCount({ leader, decidingReply, cause }: FewVotes): Report {
  switch (cause.kind) {
    case 'notLeader':
      return describeNonLeader(leader.call, cause.stepDown);
    case 'keptRole':
      return {
        sentence: `It moved on from term ${leader.call.before.currentTerm} without stepping down.`,
        marks: [mark(leader.call.trigger)],
        cause: 'keptRole',
      };
    case 'neverAsked':
      return {
        sentence: 'It hadn’t asked for votes in that term.',
        marks: [mark(leader.call.trigger)],
        cause: 'noMajority',
      };
    case 'staleVote': {
      const { vote } = cause;
      const term = getSentTerm(vote.request!);
      return {
        sentence: `The vote from ${formatAddress(vote.server)} was stale, because it was for term ${term}.`,
        marks: [mark(vote.request), mark(vote, `stale: arrived in term ${leader.term}`)],
        // A stale vote that merely arrived may have been ignored.
        cause: vote === decidingReply ? 'staleVote' : undefined,
      };
    }
    case 'otherReply': {
      const { reply } = cause;
      const request = reply.request!;
      const isPreVote = request.name === 'rpc.preVote' && isYes(reply);
      const answer = isYes(reply) ? 'yes' : 'no';
      return {
        sentence: `It became leader when ${formatAddress(reply.server)} said ${answer} to its ${request.sent!.message.kind} for term ${getSentTerm(request)}, but that reply isn’t a vote.`,
        marks: [mark(request), mark(reply, 'not a vote')],
        cause: isPreVote ? 'countedPreVote' : 'noMajority',
      };
    }
    case 'counted': {
      const { request, replies, preVotes, hadEarlierVotes, silentPeers } = cause;
      const marks = markAll([decidingReply?.request ?? request, ...replies.slice(-2)]);
      const repeated = replies.find((reply) => isYes(reply) && !leader.votes.includes(reply));
      if (repeated)
        return {
          sentence: `${formatSubject(repeated.server)} said yes more than once, but that’s still one vote.`,
          marks,
          cause: 'noMajority',
        };
      const blamed = hadEarlierVotes ? undefined : 'noMajority';
      const refusal = replies.findLast((reply) => !isYes(reply));
      if (refusal) return { sentence: `${formatSubject(refusal.server)} had refused its vote.`, marks, cause: blamed };
      const preVote = preVotes.at(-1);
      if (preVote) {
        const order = preVote.deliveryId! > request.entryId ? 'After' : 'Before';
        return {
          sentence: `${order} the election began, it also got a yes to its preVote from ${formatServers(preVotes.map(({ server }) => server))}, but a pre-vote isn’t a vote.`,
          marks: [...marks, mark(preVote.request), mark(preVote, 'not a vote')],
          cause: blamed,
        };
      }
      const earlier = hadEarlierVotes ? ' It had received votes in earlier terms.' : '';
      const silence =
        silentPeers.length > 0 ? ` Before this election, ${formatServers(silentPeers)} had stopped answering it.` : '';
      return {
        sentence: `No ${replies.length > 0 ? 'other ' : ''}reply had arrived for this election.${earlier}${silence}`,
        marks,
        cause: blamed,
      };
    }
  }
}

function describeFewVotes(finding: FewVotes, run: RaftRun): Report {
  const { leader, majority, decidingReply, cause } = finding;
  if (cause.kind === 'notLeader') return describeCount(finding);
  const action = isAppend(leader.call) ? 'sent appendEntries as the leader of' : 'led';
  const votes =
    leader.votes.length === 0 ? 'no votes from its peers' : `only ${leader.votes.length + 1} votes, including its own`;
  const sentence = `${formatSubject(leader.server)} ${action} term ${leader.term} with ${votes}, but a majority of ${run.end.parameters.servers} servers is ${majority}.`;
  const leaderMark =
    leader.votes.length === 0 ? mark(leader.call, `term ${leader.term}, no votes from peers`) : markLeader(leader);
  const count = describeCount(finding);
  const deciding = markAll([decidingReply?.request, decidingReply]);
  return joinReports({ sentence, marks: [leaderMark] }, { ...count, marks: [...count.marks, ...deciding] });
}

function describeDoubleVote({ voter, votes, erasure, wasRecorded }: DoubleVote): Report {
  const [first, second] = votes.map(({ request }) => (request ? formatAddress(request.server) : 'itself'));
  const fact = `${formatSubject(voter)} voted for ${first} and then for ${second}`;
  const marks = votes.map((vote) => mark(vote, vote.request ? '' : 'counts its own vote'));
  if (!wasRecorded)
    return { sentence: `${fact}. It hadn’t recorded the first vote in state.votedFor.`, marks, cause: 'doubleVote' };
  if (erasure === undefined) return { sentence: `${fact} in that term.`, marks, cause: 'doubleVote' };
  if (erasure.name === 'crash')
    return {
      sentence: `${fact}. It restarted in between, and the first vote wasn’t on its disk.`,
      marks: [...marks, mark(erasure, 'vote not saved')],
      cause: 'unsavedVote',
    };
  return {
    sentence: `${fact}. It cleared state.votedFor in between.`,
    marks: [...marks, markCause(erasure, `in term ${erasure.before.currentTerm}`)],
    cause: 'clearedVote',
  };
}

function describeTwoLeaders({ first, second, cause }: TwoLeaders, run: RaftRun): Report {
  const reason = cause.kind === 'fewVotes' ? describeFewVotes(cause, run) : describeDoubleVote(cause);
  return {
    sentence: `Election Safety is violated: ${formatServers([first.server, second.server])} both led term ${first.term}. ${reason.sentence}`,
    marks: [...reason.marks, markLeader(first), markLeader(second)],
    cause: reason.cause,
  };
}

export const needsMajority = createCheck('Leaders need a majority', findUnelectedLeader, describeFewVotes);

export const winsWithMajority = createCheck(
  'Candidates win without delay',
  (run) => findStalledElection(run) ?? findNoWinner(run),
  (finding, run) => (finding.kind === 'noLeader' ? describeNoLeader(finding, run) : describeStall(finding, run)),
);

export const electionSafety = createCheck(
  'One elected leader per term',
  (run) => findTwoLeaders(run) ?? findUnelectedLeader(run),
  (finding, run) => (finding.kind === 'twoLeaders' ? describeTwoLeaders(finding, run) : describeFewVotes(finding, run)),
);
