import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Question } from '../../../../common/programs/program.ts';
import type { RaftRun } from '../../../model/types.ts';
import { findTwoLeaders } from './findings/elections.ts';
import { findNoLeader } from './findings/leadership.ts';
import { findAddCall, findCommitCall, findLogViolation } from './findings/logs.ts';
import { getClusterAt } from './history.ts';
import { createHarm, formatLogEnd, formatServers, formatSubject, mark, markAll, markLeader } from './report.ts';
import { formatEntry } from './state.ts';

/* The questions that levels open with. Each fits only a run that fails in the way that its level teaches. */

export function findSplitVoteQuestion(run: RaftRun): Question | undefined {
  const finding = findNoLeader(run);
  if (finding?.cause.kind !== 'splitVotes') return undefined;
  const { last, mostVotes, resets } = finding.cause;
  const timeoutMs = resets[0]?.args[0];
  if (mostVotes > 1 || typeof timeoutMs !== 'number') return undefined;
  if (resets.some(({ args }) => args[0] !== timeoutMs)) return undefined;
  return {
    symptom: createHarm(
      finding.atMicros,
      'The servers keep holding elections, but no candidate gets any vote except its own.',
      markAll([...resets, ...last.replies]),
    ),
    text: `In term ${last.term}, the servers tied yet again: each had voted for itself before the others’ requests arrived. Which change is safe, and can’t leave them tied forever?`,
    answers: [
      {
        text: 'Double the timeout after every lost election',
        explanation: `They all lose together, so they’d all wait ${2 * timeoutMs} ms instead of ${timeoutMs} ms, and tie again. Backing off doesn’t separate them.`,
      },
      {
        text: 'Draw a random timeout for each server at startup',
        explanation:
          'That usually works, so it survives testing. But two servers can draw almost the same timeout, and then they’re stuck with it, tie after tie.',
      },
      {
        text: 'Draw a random timeout before every wait',
        isRight: true,
        explanation:
          'A tie can still happen, but each round is a fresh chance. Soon one server wakes early enough to ask while the others still have a vote to give.',
      },
      {
        text: 'Let a candidate also vote for the first rival that asks',
        explanation: `It has already counted its own vote. Two candidates could then vote for each other, and both would lead term ${last.term}.`,
      },
    ],
  };
}

export function findRestartQuestion(run: RaftRun): Question | undefined {
  const finding = findTwoLeaders(run);
  if (finding?.cause.kind !== 'doubleVote') return undefined;
  const { voter, votes, erasure, wasRecorded } = finding.cause;
  const [first, second] = votes.map(({ request }) => request && formatAddress(request.server));
  if (!wasRecorded || erasure?.name !== 'crash' || !first || !second) return undefined;
  const { term } = finding.first;
  return {
    symptom: createHarm(finding.atMicros, `Term ${term} has two leaders: ${first} and ${second}.`, [
      ...markAll([...votes, erasure]),
      markLeader(finding.first),
      markLeader(finding.second),
    ]),
    text: `${formatSubject(voter)} voted for ${first}, restarted, and then voted for ${second}, all in term ${term}. What would stop that second vote, no matter when the crash comes?`,
    answers: [
      {
        text: 'Saving who got its vote, just before it replies',
        explanation: `A vote means nothing without its term. ${formatSubject(voter)} would restart in term 0, take term ${term} for a new one, and clear the vote that it had saved.`,
      },
      {
        text: 'Saving its term and vote, just after it replies',
        explanation: `The crash can come between the reply and the save. Then ${first} counts a vote that ${formatAddress(voter)} doesn’t remember.`,
      },
      {
        text: 'Asking its peers who leads, just after it restarts',
        explanation: `Only ${first} knows about that vote, and it may be out of reach. Silence doesn’t prove that nobody leads.`,
      },
      {
        text: 'Saving its term and vote, just before it replies',
        isRight: true,
        explanation: `If the crash comes before the save, nobody has heard of the vote. If it comes after, ${formatAddress(voter)} remembers term ${term} and its vote, so it refuses ${second}.`,
      },
    ],
  };
}

export function findOldLogQuestion(run: RaftRun): Question | undefined {
  const finding = findLogViolation(run);
  if (finding?.kind !== 'leaderCompleteness' || finding.cause.kind !== 'badVote') return undefined;
  const { commit, leader } = finding;
  const vote = finding.cause.call;
  const job = formatEntry(commit.entry);
  const winner = formatAddress(leader.server);
  const voterState = getClusterAt(run, vote.entryId)[vote.server]!.state;
  const unheardCommit =
    voterState.commitIndex < commit.index
      ? ` ${formatSubject(vote.server)} doesn’t know of that commit, so its copy is dashed.`
      : '';
  return {
    symptom: createHarm(
      finding.atMicros,
      `${formatSubject(commit.server)} committed ${job} as entry ${commit.index}, but ${winner} now leads without it.${unheardCommit}`,
      [mark(findCommitCall(run, commit)), mark(vote), markLeader(leader)],
    ),
    text: `${formatSubject(vote.server)} voted for ${winner}, which lacks the committed ${job}. In other runs, a cut-off leader keeps adding jobs in its old term, while a new leader commits others. What should a voter compare to tell that a candidate is behind?`,
    answers: [
      {
        text: 'The last entry’s term, and if that’s equal, the log’s length',
        isRight: true,
        explanation: `An entry from a later term came from a later leader, which had all earlier commits. Within a term, the longer log has more. Every majority includes a server with ${job}, so ${winner} can’t win.`,
      },
      {
        text: 'The log’s length, and if that’s equal, the last entry’s term',
        explanation:
          'A leader that’s cut off keeps adding jobs that never commit. It comes back with the longest log, but without the jobs that the others have committed since.',
      },
      {
        text: 'The commit index, and if that’s equal, the current term',
        explanation: `Followers hear of a commit late, and forget it when they restart. So a voter can have ${job} without knowing that it’s committed. And any server can raise its term just by timing out.`,
      },
    ],
  };
}

export function findFigure8Question(run: RaftRun): Question | undefined {
  const finding = findLogViolation(run);
  if (finding?.kind !== 'leaderCompleteness' || finding.cause.kind !== 'oldTerm') return undefined;
  const { commit, leader, onDisk } = finding;
  const rivalLog = leader.call.before.log;
  const rivalEnd = { index: rivalLog.length - 1, entry: rivalLog.at(-1)! };
  const rivalTerm = rivalEnd.entry.term;
  if (rivalTerm <= commit.entry.term || rivalTerm >= commit.term) return undefined;
  const job = formatEntry(commit.entry);
  const committer = formatAddress(commit.server);
  const rival = formatAddress(leader.server);
  return {
    symptom: createHarm(
      finding.atMicros,
      `${formatSubject(commit.server)} committed ${job} as entry ${commit.index} once ${formatServers(onDisk)} had it, but ${rival} now leads without it.`,
      [
        mark(findAddCall(run, commit), `in term ${commit.entry.term}`),
        mark(findAddCall(run, { ...commit, ...rivalEnd }, leader.server), `in term ${rivalTerm}`),
        mark(findCommitCall(run, commit), `in term ${commit.term}`),
        ...leader.votes.map((vote) => mark(vote, `own ${formatLogEnd(vote.before)}`)),
        mark(leader.call, formatLogEnd(leader.call.before)),
      ],
    ),
    text: `${formatSubject(commit.server)} took ${job} in term ${commit.entry.term}. Leading again in term ${commit.term}, it copied the job to a majority and committed it. Yet ${rival}, whose last entry is from term ${rivalTerm}, then won an election without it. When would it have been safe to commit ${job}?`,
    answers: [
      {
        text: `Once a majority had confirmed it again in term ${commit.term}`,
        explanation: `That’s what happened here. The copies still carry term ${commit.entry.term}, however often they’re confirmed, so ${rival}’s entry from term ${rivalTerm} beats them in an election.`,
      },
      {
        text: `Once a majority also had an entry from term ${commit.term}`,
        isRight: true,
        explanation: `Voters compare last entries, and don’t count copies. A log that ends in term ${commit.entry.term} loses to ${rival}’s term ${rivalTerm}. Once a majority’s logs end in term ${commit.term}, they refuse ${rival}, which protects ${job} too.`,
      },
      {
        text: `Once ${committer} had saved a new entry from term ${commit.term}`,
        explanation: `Then ${committer} would refuse ${rival}, but the others wouldn’t have that entry yet, and their votes are enough.`,
      },
      {
        text: 'It was safe, but the voters broke the “Old log” rule',
        explanation: `They followed it. That rule compares the last entries’ terms first, and ${rival}’s term ${rivalTerm} beats ${job}’s term ${commit.entry.term}.`,
      },
    ],
  };
}
