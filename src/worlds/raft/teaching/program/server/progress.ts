import { formatRunningSeconds } from '#common/format/clock.ts';
import { formatCounted } from '#common/format/format.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import { describeWholeWait } from '../../../../common/programs/extent.ts';
import type { RaftRun } from '../../../model/types.ts';
import { getLastSentIndex } from './findings/acknowledgements.ts';
import { listLeaders, type StalledElection } from './findings/elections.ts';
import { countDoneJobs, findStuckJob, getJobIndex, type StuckJob } from './findings/jobs.ts';
import {
  type DeposedLeader,
  findAgreementMicros,
  findDeposedLeader,
  findNoLeader,
  type NoLeader,
} from './findings/leadership.ts';
import { findSkippedEntry } from './findings/skippedEntries.ts';
import { LEVEL_PATIENCE, type Period } from './findings/stablePeriods.ts';
import {
  type Call,
  findLastCall,
  findNumber,
  getClusterAtTime,
  getEntryMicros,
  getMajority,
  getSentTerm,
  isAppend,
  isYes,
  listCallsBetween,
  sets,
} from './history.ts';
import {
  createCheck,
  formatContents,
  formatLogEnd,
  formatMissingField,
  formatOwnFields,
  formatServers,
  formatSubject,
  joinReports,
  mark,
  markAll,
  markLeader,
  type Report,
} from './report.ts';
import { describeFalseAcknowledgement, describeSkippedEntry, describeWithdrawal } from './safety.ts';

/* The checks that the cluster makes progress, and their wording. */

/** How many calls of one kind the evidence shows. */
const MAX_MARKS = { messages: 2, timerCalls: 2, resets: 3, leaders: 3 };

const formatConnected = (run: RaftRun, { servers }: Period): string =>
  `${servers.length === run.end.parameters.servers ? 'all servers' : formatServers(servers)} could reach each other`;

export function describeStall(stall: StalledElection, run: RaftRun): Report {
  const { kind, election, votes, unanswered, unasked, end } = stall;
  const candidate = formatSubject(election.candidate);
  const awaited = formatServers([...new Set(unanswered.map(({ sent }) => sent!.to))]);
  const marks = [
    ...markAll(unanswered.slice(0, MAX_MARKS.messages)),
    mark(election.requests[0]),
    // The candidate's own vote is the first.
    ...votes.map((vote, index) => mark(vote, `makes ${index + 2} votes`)),
  ];
  if (kind === 'unaskedPeers') {
    const waiting = awaited && ` was still waiting for ${awaited}, and`;
    return {
      sentence: `${candidate}${waiting} hadn’t asked ${formatServers(unasked)} for a vote. Ask all peers at the same time, because some may never answer.`,
      marks,
      cause: 'unaskedPeers',
    };
  }
  if (end !== undefined && sets(end, 'role') && end.eventId === votes[0]?.deliveryId)
    return {
      sentence: `${candidate} got a vote for term ${election.term}, but became a ${end.args[1]} when it arrived.`,
      marks: [mark(votes[0]!.request), mark(votes[0]), mark(end)],
    };
  if (awaited) return { sentence: `${candidate} had a majority, but was still waiting for ${awaited}.`, marks };
  return {
    sentence: `${candidate} had a majority in term ${election.term}, but didn’t become leader. Of ${run.end.parameters.servers} servers, ${getMajority(run)} are enough, including the candidate.`,
    marks,
  };
}

function describeSilence(
  { server, timer, timerCalls }: Extract<NoLeader['cause'], { kind: 'neverAsked' }>,
  run: RaftRun,
): Report {
  const subject = formatSubject(server);
  const last = timerCalls.at(-1);
  if (last === undefined) return { sentence: `${subject} never started its election timer.`, marks: [] };
  const lastRole = findLastCall(run, Infinity, (call) => call.server === server && sets(call, 'role'));
  const cause = timer === 'running' ? last.trigger : lastRole;
  const marks = markAll([cause, ...timerCalls.slice(-MAX_MARKS.timerCalls)]);
  if (timer === 'fired')
    return { sentence: `${subject}’s timer ran out, but it didn’t ask for votes in a new term.`, marks };
  if (timer === 'off') {
    const ending = last.name === 'timer.stop' ? 'was stopped' : 'ran out';
    return {
      sentence: `${subject}’s election timer ${ending} and was never reset, so it couldn’t start another election.`,
      marks,
      cause: 'stoppedTimer',
    };
  }
  const occasion =
    last.trigger?.name === 'rpc.requestVote' ? ` on a vote request from ${formatAddress(last.trigger.server)}` : '';
  return {
    sentence: `${subject} wasn’t starting elections, because its timer didn’t run out. It last reset the timer to ${Math.round(Number(last.args[0]))} ms${occasion}.`,
    marks,
  };
}

function describeRefusal(refusal: Call, run: RaftRun): Report {
  const { server, entryId, before: voter } = refusal;
  const request = refusal.request!;
  const fact = `${formatSubject(server)} refused to vote for ${formatAddress(request.server)} in term ${getSentTerm(request)}`;
  const marks = markAll([request, refusal]);
  if (voter.currentTerm !== getSentTerm(request))
    return { sentence: `${fact}, while its own term was ${voter.currentTerm}.`, marks };
  if (voter.votedFor !== null) {
    const vote = findLastCall(run, entryId, (call) => call.server === server && sets(call, 'votedFor'))!;
    const { currentTerm } = getClusterAtTime(run, vote.atMicros)[server]!.state;
    return {
      sentence: `${fact}. Its votedFor had been ${voter.votedFor} since term ${currentTerm}.`,
      marks: [mark(vote), ...marks],
    };
  }
  const logs = ` The voter’s ${formatLogEnd(voter)}, and the candidate’s ${formatLogEnd(request.before)}.${formatMissingField(request, 'lastLogIndex', 'lastLogTerm')}`;
  return { sentence: `${fact}, although it hadn’t voted yet.${run.end.parameters.clients > 0 ? logs : ''}`, marks };
}

function describeObstacle(cause: NoLeader['cause'], run: RaftRun): Report {
  switch (cause.kind) {
    case 'unusedMajority':
    case 'unaskedPeers':
      return describeStall(cause, run);
    case 'neverAsked':
      return describeSilence(cause, run);
    case 'otherTerm': {
      const { leader, server, term, lastHeard } = cause;
      return {
        sentence: `${formatSubject(leader.server)} led term ${leader.term}, but ${formatAddress(server)} was in term ${term}.`,
        marks: [
          markLeader(leader),
          mark(lastHeard?.request),
          mark(lastHeard, `in term ${lastHeard?.before.currentTerm}`),
        ],
      };
    }
    case 'shortLived':
      return {
        sentence: `Candidates won ${formatCounted(cause.leaders.length, 'election')}, but no winner stayed leader with all the others in its term.`,
        marks: cause.leaders.slice(-MAX_MARKS.leaders).map(markLeader),
      };
    case 'splitVotes':
    case 'lostElections': {
      const { kind, count, mostVotes, last, resets } = cause;
      const tally = `Between them, the servers started ${formatCounted(count, 'election')}. No candidate collected more than ${formatCounted(mostVotes, 'vote')} in time, and a majority is ${getMajority(run)}.`;
      const replies = markAll(last.replies.slice(0, MAX_MARKS.messages));
      if (kind === 'splitVotes')
        return {
          sentence: `${tally} Several servers ran in the same term and split the vote.`,
          marks: [...markAll(resets.slice(0, MAX_MARKS.resets)), ...replies],
        };
      const refusal = last.replies.find((reply) => !isYes(reply));
      if (refusal === undefined) return { sentence: tally, marks: [mark(last.requests[0]), ...replies] };
      return joinReports({ sentence: tally, marks: [] }, describeRefusal(refusal, run));
    }
  }
}

export function describeNoLeader({ period, cause }: NoLeader, run: RaftRun): Report {
  const obstacle = describeObstacle(cause, run);
  const extent = describeWholeWait(period.fromMicros, findAgreementMicros(run, period));
  return {
    ...obstacle,
    sentence: `There was no agreed leader for ${microsToMs(period.toMicros - period.fromMicros) / 1_000} s, although ${formatConnected(run, period)}. ${obstacle.sentence} ${extent}`,
  };
}

function describeTimeout(
  { atMicros, leader, candidate, reset, heartbeat, refusal }: DeposedLeader,
  run: RaftRun,
): string {
  if (heartbeat === undefined) return `No heartbeat for term ${leader.term} had reached ${formatAddress(candidate)}.`;
  const arrival = `The last heartbeat had arrived ${formatRunningSeconds(atMicros - getEntryMicros(run, heartbeat.deliveryId))} earlier`;
  if (reset === undefined) return `${arrival}.`;
  if (reset.entryId < heartbeat.deliveryId!)
    return `${arrival}, but ${formatAddress(candidate)} ${refusal ? 'refused it and didn’t reset its timer' : 'didn’t reset its timer then'}.`;
  return `${arrival}, and the next one didn’t come within the timeout of ${Math.round(Number(reset.args[0]))} ms.`;
}

function describeDeposedLeader(finding: DeposedLeader, run: RaftRun): Report {
  const { atMicros, leader, candidate, term, start, reset, heartbeat, refusal } = finding;
  const election = `${formatSubject(candidate)} started an election for term ${term}`;
  const marks = [
    markLeader(leader),
    mark(refusal ?? heartbeat, 'last heartbeat to arrive'),
    mark(reset, 'last reset'),
    mark(start),
  ];
  if (candidate === leader.server) return { sentence: `${election}, although it was already the leader.`, marks };
  const sentence = `${election}, although ${formatAddress(leader.server)} was a healthy leader. ${describeTimeout(finding, run)}`;
  if (heartbeat !== undefined && reset !== undefined && reset.entryId < heartbeat.deliveryId!)
    return { sentence, marks, cause: 'noTimerReset' };
  // A leader that awaits each peer in turn gets stuck at one that doesn't answer, and never reaches the candidate.
  const lastSent = listCallsBetween(run, leader.atMicros, atMicros).findLast(
    (call) => call.server === leader.server && isAppend(call),
  );
  if (lastSent === undefined || lastSent.deliveryId !== undefined) return { sentence, marks };
  const includesCandidate = lastSent.sent!.to === candidate || lastSent.eventId === heartbeat?.eventId;
  const isInFlight = lastSent.atMicros + msToMicros(run.end.parameters.linkMs) > atMicros;
  if (includesCandidate || isInFlight) return { sentence, marks };
  return {
    sentence: `${sentence} The leader’s last request went to ${formatAddress(lastSent.sent!.to)}, which didn’t answer.`,
    marks: [...marks, mark(lastSent, 'no reply')],
  };
}

const formatAnswer = (reply: Call): string => (isYes(reply) ? 'accepted' : 'refused');

function describeHoldup({ kind, job, server, state, replies, lastAcceptance }: StuckJob): string {
  const subject = formatSubject(server);
  const reply = replies.at(-1);
  if (kind === 'notAppended')
    return `${subject} got the job as leader, but no entry in its state.log has that command.`;
  const place = `${subject} has it as entry ${getJobIndex(state, job)}`;
  if (kind === 'notSaved') return `${place} in memory, but not on disk.`;
  if (kind === 'notCopied') {
    if (reply === undefined)
      return `${subject} doesn’t have it, and has answered no appendEntries from the leader since.`;
    const request = reply.request!;
    const missing = formatMissingField(request, 'prevLogIndex', isYes(reply) ? 'entries' : 'prevLogTerm');
    const isRepeat =
      !isYes(reply) && replies.length > 1 && formatContents(replies.at(-2)!.request!) === formatContents(request);
    const repeat = isRepeat ? ', like the one before' : '';
    const accepted =
      lastAcceptance && !isYes(reply) && missing === ''
        ? ` Its last acceptance to reach the leader was for a request that ended at index ${getLastSentIndex(lastAcceptance.request!)}.${formatOwnFields(lastAcceptance)}`
        : '';
    return `${subject} doesn’t have it, and its ${formatLogEnd(state)}. It ${formatAnswer(reply)} the last appendEntries, which had ${formatContents(request)}${repeat}.${missing}${accepted}`;
  }
  if (server === job.leader)
    return `A majority has the job. ${place}, but this leader’s commitIndex is ${state.commitIndex}.`;
  const fact = `${place}, but its commitIndex is ${state.commitIndex}.`;
  if (reply === undefined) return fact;
  const leaderCommit = findNumber(reply.request!, 'leaderCommit');
  const commitField = leaderCommit === undefined ? 'no leaderCommit' : `leaderCommit ${leaderCommit}`;
  return `${fact} It ${formatAnswer(reply)} the last appendEntries, which had ${commitField}.`;
}

/** The step that first kept the job from a server, if the trace shows one. */
function describeOrigin(
  { kind, replies, withdrawal, falseAcknowledgement }: StuckJob,
  run: RaftRun,
): Report | undefined {
  const skipped = kind === 'notCopied' ? findSkippedEntry(run, replies.at(-1)?.request) : undefined;
  const acknowledgedId = falseAcknowledgement?.reply.entryId ?? Infinity;
  if (skipped !== undefined && skipped.request.entryId < acknowledgedId) return describeSkippedEntry(skipped);
  if (withdrawal !== undefined) return describeWithdrawal(withdrawal);
  return falseAcknowledgement && describeFalseAcknowledgement(falseAcknowledgement);
}

export function createJobCheck(goal: 'saved' | 'applied', patience = LEVEL_PATIENCE) {
  return createCheck(
    `Jobs ${goal} everywhere`,
    (run) => findStuckJob(run, goal, patience),
    (stuck, run) => {
      const { atMicros, job, period, added, replies } = stuck;
      const leader = listLeaders(run).find(({ server, term }) => server === job.leader && term === job.term);
      const waitedSeconds = Math.floor(microsToMs(atMicros - job.atMicros) / 1_000);
      const reply = added && replies.at(-1);
      const lastCommit = listCallsBetween(run, 0, atMicros).findLast(
        (call) => stuck.kind === 'notCommitted' && call.server === stuck.server && sets(call, 'commitIndex'),
      );
      const fact = `Job ${job.jobId} wasn’t ${goal} everywhere after ${waitedSeconds} s, although ${formatConnected(run, period)}.`;
      const { done, total } = countDoneJobs(run, goal, stuck.server);
      const extent = `By the end of the run, ${formatAddress(stuck.server)} has ${goal} ${done} of ${formatCounted(total, 'job')}.`;
      const reason = describeOrigin(stuck, run);
      if (reason !== undefined) return { ...reason, sentence: `${fact} ${reason.sentence} ${extent}` };
      return {
        sentence: `${fact} ${describeHoldup(stuck)} ${extent}`,
        marks: [
          mark(leader?.call, `term ${job.term}`),
          mark(lastCommit, 'its last commit'),
          mark(reply && !isYes(reply) ? stuck.lastAcceptance?.request : undefined, 'last acceptance'),
          ...markAll([added, reply?.request, reply]),
        ],
      };
    },
  );
}

export const createLeaderCheck = (patience = LEVEL_PATIENCE) =>
  createCheck(
    `A leader within ${microsToMs(patience.micros) / 1_000} s`,
    (run) => findNoLeader(run, patience),
    describeNoLeader,
  );

export const electsLeader = createLeaderCheck();
export const keepsLeader = createCheck('A healthy leader stays', findDeposedLeader, describeDeposedLeader);
export const copiesJobs = createJobCheck('saved');
export const appliesJobs = createJobCheck('applied');
