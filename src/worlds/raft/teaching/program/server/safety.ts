import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { ProgramExit } from '#engine/simulation/programs/protocol.ts';
import type { RaftRun } from '../../../model/types.ts';
import { getShortName } from '../../../picture/servers.ts';
import type { Cause } from './causes.ts';
import { type FalseAcknowledgement, findMatchField, getAcknowledgedIndex } from './findings/acknowledgements.ts';
import {
  type BadAppend,
  type Commit,
  type DifferentCommits,
  findAddCall,
  findCommitCall,
  findLogViolation,
  type LostCommit,
  type Mismatch,
  type StoredAfterVote,
} from './findings/logs.ts';
import { findSkippedEntry, type SkippedEntry } from './findings/skippedEntries.ts';
import type { Withdrawal } from './findings/withdrawals.ts';
import {
  type Call,
  findLastCall,
  findNumber,
  findSender,
  getClusterAt,
  getMajority,
  getSentTerm,
  getStateAfter,
  isAppend,
  isYes,
  listCalls,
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
  markCause,
  type Report,
} from './report.ts';
import { findJobId, formatEntry, isSameEntry, type LogEntry } from './state.ts';

/* The checks that the logs stay consistent and that no server throws, and their wording. */

const formatWithTerm = (entry: LogEntry): string => `${formatEntry(entry)} of term ${entry.term}`;

export function describeSkippedEntry({ index, request, undelivered, replyBeforeJump }: SkippedEntry): Report {
  const fact = `The leader skipped entry ${index} for ${formatAddress(request.sent!.to)}`;
  const skip = mark(request, `skips entry ${index}`);
  if (undelivered !== undefined)
    return {
      sentence: `${fact}: it moved nextIndex on, although the request with that entry hadn’t arrived.`,
      marks: [mark(undelivered, 'hadn’t arrived'), skip],
      cause: 'skippedEntry',
    };
  if (replyBeforeJump === undefined)
    return {
      sentence: `${fact}: it moved nextIndex past that entry without sending it.`,
      marks: [skip],
      cause: 'skippedEntry',
    };
  const nextIndex = findNumber(request, 'prevLogIndex')! + 1;
  return {
    sentence: `${fact}: after a reply, its nextIndex became ${nextIndex}, which was its log’s length by then. Advance nextIndex only past the entries in the request.`,
    marks: [mark(replyBeforeJump.request, `doesn’t have entry ${index}`), skip],
    cause: 'skippedEntry',
  };
}

export function describeWithdrawal({ call, index }: Withdrawal): Report {
  const { server, before } = call;
  const change = index < getStateAfter(call).log.length ? 'overwritten' : 'removed';
  const rule = before.role === 'leader' ? 'a leader may only append to its log' : 'no leader had told it to';
  return {
    sentence: `${formatSubject(server)} had ${change} entry ${index} as a ${before.role}, although ${rule}.`,
    marks: [markCause(call, `${change} ${formatEntry(before.log[index]!)}`)],
    cause: 'withdrawnEntry',
  };
}

export function describeFalseAcknowledgement({ reply, index, loss }: FalseAcknowledgement): Report {
  const request = reply.request!;
  const field = findMatchField(reply);
  const last = getAcknowledgedIndex(reply);
  const claim = field === undefined ? '' : `, and replied with ${field} ${last}`;
  const fact = `${formatSubject(reply.server)} had accepted a request with ${formatContents(request)}${claim}`;
  if (loss !== undefined) {
    const isCrash = loss.name === 'crash';
    return {
      sentence: `${fact}. But then it ${isCrash ? `crashed without entry ${index} on its disk` : `removed entry ${index}`}.`,
      marks: [
        mark(request),
        mark(reply, `acknowledges entry ${index}`),
        isCrash ? mark(loss, `entry ${index} not saved`) : markCause(loss),
      ],
      cause: isCrash ? 'unsavedCopy' : undefined,
    };
  }
  const state = getStateAfter(reply);
  const own = state.log[index];
  const gap = own === undefined ? `had no entry ${index}` : `didn’t have the leader’s entry at index ${index}`;
  const truth = own === undefined ? `its ${formatLogEnd(state)}` : `its entry ${index} is ${formatWithTerm(own)}`;
  return {
    sentence: `${fact}. That told the leader that their logs matched up to entry ${last}, but ${formatAddress(reply.server)} ${gap}.`,
    marks: [mark(request), markCause(reply, `but ${truth}`)],
    cause: 'falseAcknowledgement',
  };
}

const BAD_APPEND_CAUSES: Record<BadAppend['kind'], Cause | undefined> = {
  noPrevLogIndex: undefined,
  misnumbered: undefined,
  missingPrevious: 'missingPrevious',
  differentPrevious: 'differentPrevious',
  misplaced: 'misplacedEntries',
  keptConflict: 'keptConflict',
  keptTail: 'keptConflict',
  beyondRequest: 'commitBeyondRequest',
};

function describeBadAppend(cause: BadAppend | SkippedEntry): Report {
  if (cause.kind === 'skippedEntry') return describeSkippedEntry(cause);
  const { kind, request, index } = cause;
  const follower = formatSubject(request.sent!.to);
  const missingTerm = formatMissingField(request, 'prevLogTerm');
  const sentences: Record<BadAppend['kind'], string> = {
    noPrevLogIndex: 'The leader’s request had no prevLogIndex to say where its entries belong.',
    misnumbered: `The leader sent prevLogIndex ${index}, but not the entries that follow that index in its log.`,
    missingPrevious: `${follower} changed its log or commitIndex for a request with prevLogIndex ${index}, although it had no entry there.`,
    differentPrevious: `${follower} changed its log or commitIndex for a request with prevLogIndex ${index}, although its entry there differed from the leader’s.${missingTerm}`,
    misplaced: `${follower} was sent ${formatContents(request)}, but what it stored at index ${index} doesn’t belong there.`,
    keptConflict: `${follower} kept its own entry ${index}, although the leader sent a different one.`,
    keptTail: `${follower} replaced entry ${index}, but kept old entries further on.`,
    beyondRequest: `${follower} committed beyond index ${index}, although the leader’s request only showed that their logs match up to there.`,
  };
  // Until a program has the consistency check, a gap may just as well come from its leader.
  const isUnclear = kind === 'missingPrevious' && missingTerm !== '';
  return { sentence: sentences[kind], marks: [mark(request)], cause: isUnclear ? undefined : BAD_APPEND_CAUSES[kind] };
}

function describeMismatch({ edits, index, differingIndex, cause }: Mismatch): Report {
  const getEntry = (edit: Call) => formatWithTerm(getStateAfter(edit).log[differingIndex]!);
  const [first, second] = edits;
  const { term } = getStateAfter(first).log[index]!;
  const sentence = `Log Matching is violated: logs with term ${term} at index ${index} must be identical up to there. But entry ${differingIndex} was ${getEntry(first)} on ${formatAddress(first.server)}, and is ${getEntry(second)} on ${first.server === second.server ? 'the same server now' : formatAddress(second.server)}.`;
  const marks = edits.map((edit) => mark(edit, `entry ${differingIndex} is ${getEntry(edit)}`));
  // The last marked step is the one that the editor shows, and it must not be the follower's.
  if (cause?.kind === 'skippedEntry')
    return joinReports({ sentence, marks: marks.slice(0, 1) }, describeSkippedEntry(cause));
  if (cause?.kind === 'withdrawn') {
    // A call's first note counts, and an overwrite is also one of the edits.
    const withdrawal = describeWithdrawal(cause);
    return { ...withdrawal, sentence: `${sentence} ${withdrawal.sentence}`, marks: [...withdrawal.marks, ...marks] };
  }
  return joinReports({ sentence, marks }, cause && describeBadAppend(cause));
}

const isRestamped = (edit: Call, { index, entry }: Commit): boolean =>
  findJobId(entry) !== undefined && getStateAfter(edit).log[index]?.command === entry.command;

function describeDeletion(deletion: Call, commit: Commit): Report {
  const { trigger: request, server, before } = deletion;
  const { index, entry } = commit;
  if (isRestamped(deletion, commit))
    return {
      sentence: `${formatSubject(server)} changed the entry’s term from ${entry.term} to ${getStateAfter(deletion).log[index]!.term}, which makes it a different entry.`,
      marks: [markCause(deletion)],
      cause: 'changedTerm',
    };
  const fact = `${formatSubject(server)} had the entry, but removed it`;
  if (request === undefined || !isAppend(request)) return { sentence: `${fact}.`, marks: [mark(deletion)] };
  const marks = [mark(request), markCause(deletion)];
  const term = getSentTerm(request);
  if (term < before.currentTerm)
    return {
      sentence: `${fact} in term ${before.currentTerm} because of a stale request from term ${term}.`,
      marks,
      cause: 'obeyedOldLeader',
    };
  if (request.before.log.length <= index)
    return {
      sentence: `${fact} for a late request, which was sent before the leader had that entry.`,
      marks,
      cause: 'deletedMatch',
    };
  const cause = isSameEntry(request.before.log[index], entry) ? 'deletedMatch' : undefined;
  return { sentence: `${fact} for a request with ${formatContents(request)}.`, marks, cause };
}

function describeBadVote(vote: Call): Report {
  const request = vote.request!;
  const { log } = request.before;
  const fact = `${formatSubject(vote.server)} voted for it despite having a newer log: the voter’s ${formatLogEnd(vote.before)}, and the candidate’s ${formatLogEnd(request.before)}.`;
  const marks = [mark(request), mark(vote, formatLogEnd(vote.before))];
  for (const [field, actual] of Object.entries({ lastLogTerm: log.at(-1)!.term, lastLogIndex: log.length - 1 })) {
    const claimed = findNumber(request, field);
    if (claimed === undefined) return { sentence: `${fact} The request had no ${field}.`, marks };
    if (claimed !== actual)
      return {
        sentence: `${formatSubject(request.server)} had sent ${field} ${claimed}, but its ${formatLogEnd(request.before)}.`,
        marks: [mark(request, `${field} ${claimed} instead of ${actual}`), mark(vote)],
      };
  }
  return { sentence: fact, marks };
}

function describeStoredAfterVote({ vote, add, crash }: StoredAfterVote): Report {
  const term = getSentTerm(vote.request!);
  const oldTerm = isAppend(add.trigger) ? getSentTerm(add.trigger!) : add.before.currentTerm;
  const fact = `${formatSubject(vote.server)} voted in term ${term}, but then stored the entry for the leader of term ${oldTerm}`;
  const stored = `for term ${oldTerm}`;
  if (crash !== undefined)
    return {
      sentence: `${fact}. It restarted in between, and term ${term} wasn’t on its disk.`,
      marks: [markCause(vote), mark(crash, `term ${term} not saved`), mark(add, stored)],
      cause: 'unsavedVote',
    };
  if (vote.before.currentTerm < term)
    return {
      sentence: `${fact}, because it hadn’t raised state.currentTerm when it voted.`,
      marks: [markCause(vote, `still in term ${vote.before.currentTerm}`), mark(add, stored)],
      cause: 'keptTerm',
    };
  return { sentence: `${fact}.`, marks: [mark(vote), markCause(add, stored)], cause: 'obeyedOldLeader' };
}

function describeLossCause({ commit, leader, onDisk, cause }: LostCommit, run: RaftRun): Report | undefined {
  const copies = `At the commit, ${onDisk.length === 0 ? 'no server' : `only ${formatServers(onDisk)}`} had saved the entry, and a majority is ${getMajority(run)}.`;
  const added = mark(findAddCall(run, commit), `term ${commit.entry.term}`);
  switch (cause.kind) {
    case 'unknown':
      return undefined;
    case 'deleted':
      return describeDeletion(cause.call, commit);
    case 'badVote':
      return { ...describeBadVote(cause.call), cause: 'voteForOlderLog' };
    case 'falseAcknowledgement':
      return joinReports({ sentence: copies, marks: [] }, describeFalseAcknowledgement(cause));
    case 'storedAfterVote':
      return describeStoredAfterVote(cause);
    case 'withdrawn':
      return isRestamped(cause.call, commit) ? describeDeletion(cause.call, commit) : describeWithdrawal(cause);
    case 'unsaved': {
      const isOwnCopy = cause.servers.every((server) => server === commit.server) && !isAppend(added.call?.trigger);
      const ownCopy = isOwnCopy ? ' A leader’s own copy only counts once it’s saved.' : '';
      return {
        sentence: `At the commit, ${formatServers(cause.servers)} had added the entry, but hadn’t saved it to disk.${ownCopy}`,
        marks: [
          markCause(findAddCall(run, commit, cause.servers[0])),
          mark(cause.crash, `entry ${commit.index} not saved`),
        ],
        cause: isOwnCopy ? 'unsavedOwnCopy' : 'unsavedCopy',
      };
    }
    case 'beyondLog':
      return {
        sentence: `${copies} ${formatSubject(commit.server)} had set commitIndex to ${cause.call.args[1]}, beyond the end of its log.`,
        marks: [added],
        cause: 'earlyCommit',
      };
    case 'earlierReply':
    case 'staleReply': {
      const term = getSentTerm(cause.call.request!);
      const arrival = cause.kind === 'staleReply' ? 'after' : 'before';
      return {
        sentence: `${copies} ${formatSubject(cause.call.server)} had confirmed that index, but its reply was stale: it was for term ${term}, and arrived ${arrival} ${formatAddress(commit.server)} won term ${commit.term}.`,
        marks: [mark(cause.call.request), mark(cause.call, `stale in term ${commit.term}`), added],
        cause: cause.kind === 'staleReply' ? 'staleReply' : 'earlyCommit',
      };
    }
    case 'fewCopies': {
      const { lastReply } = cause;
      if (lastReply === undefined) return { sentence: copies, marks: [added], cause: 'earlyCommit' };
      const request = lastReply.request!;
      const staleness = getSentTerm(request) < commit.term ? `, in a stale reply for term ${getSentTerm(request)}` : '';
      return {
        sentence: `${copies} The leader had just heard that ${formatAddress(lastReply.server)} ${isYes(lastReply) ? 'accepted' : 'refused'} a request with ${formatContents(request)}${staleness}.${formatOwnFields(lastReply)}`,
        marks: [added, mark(lastReply)],
        cause: 'earlyCommit',
      };
    }
    case 'oldTerm':
      return {
        sentence: `A majority had the entry, but it was from term ${commit.entry.term} and was committed in term ${commit.term}. So ${formatAddress(leader.server)}, whose ${formatLogEnd(leader.call.before)}, could still win.`,
        marks: [added, ...leader.votes.slice(0, 1).map((vote) => mark(vote, formatLogEnd(vote.before)))],
        cause: 'oldTermCommit',
      };
    default:
      return describeBadAppend(cause);
  }
}

function describeLostCommit(finding: LostCommit, run: RaftRun): Report {
  const { commit, leader, onDisk } = finding;
  const sentence = `Leader Completeness is violated: ${formatAddress(commit.server)} committed ${formatEntry(commit.entry)} as entry ${commit.index}, but ${formatAddress(leader.server)} became leader of term ${leader.term} without it.`;
  const marks = [
    mark(
      findCommitCall(run, commit),
      `entry ${commit.index} on disk: ${onDisk.map(getShortName).join(' ') || 'nowhere'}`,
    ),
    mark(leader.call, formatLogEnd(leader.call.before)),
  ];
  return joinReports({ sentence, marks }, describeLossCause(finding, run));
}

function describeDifferentCommits({ commits, cause }: DifferentCommits, run: RaftRun): Report {
  const [first, second] = commits.map(
    ({ server, entry }) => `${formatAddress(server)} applied ${formatWithTerm(entry)}`,
  );
  const sentence = `State Machine Safety is violated: as entry ${commits[0].index}, ${first}, but ${second}.`;
  const marks = commits.flatMap((commit) => [
    mark(findAddCall(run, commit), `entry ${commit.index} is ${formatWithTerm(commit.entry)}`),
    mark(findCommitCall(run, commit), `covers entry ${commit.index}`),
  ]);
  return joinReports({ sentence, marks }, cause && describeBadAppend(cause));
}

export const logSafety = createCheck('Logs stay consistent', findLogViolation, (violation, run) => {
  if (violation.kind === 'logMatching') return describeMismatch(violation);
  if (violation.kind === 'leaderCompleteness') return describeLostCommit(violation, run);
  return describeDifferentCommits(violation, run);
});

const findExit = (run: RaftRun): TraceEntry | undefined =>
  (run.entries as readonly TraceEntry[]).find(({ kind }) => kind === 'programExited');

function describeExit({ id, address, causeId, data }: TraceEntry, run: RaftRun): Report {
  const { error, line } = data as ProgramExit;
  const place = line ? ` in line ${line}` : '';
  const ending = error === undefined ? `exited${place}` : `crashed${place}: ${error.replace(/\.$/, '')}`;
  const fact = `${formatSubject(address)} ${ending}.`;
  const { state } = getClusterAt(run, id)[address]!;
  const trigger = findSender(run, causeId);
  if (trigger === undefined) {
    const timedOut = listCalls(run).find(
      ({ sent, endId }) => sent && endId && run.entries[endId - 1]!.causeId === causeId,
    );
    if (timedOut)
      return {
        sentence: `${fact} Its ${timedOut.name} had just returned null, because no reply came in time.`,
        marks: [mark(timedOut)],
      };
    const lastCall = findLastCall(run, id, ({ server, name }) => server === address && name !== 'sleep');
    const lastAppend = findLastCall(run, id, (call) => call.server === address && isAppend(call));
    return {
      sentence: state.log.length > 1 ? `${fact} Its ${formatLogEnd(state)}.` : fact,
      marks: [mark(lastAppend), mark(lastCall)],
    };
  }
  const request = trigger.request ?? trigger;
  const handling = `It was handling ${formatAddress(trigger.server)}’s ${trigger.request ? 'reply to ' : ''}${request.sent!.message.kind}`;
  const marks = markAll([request, trigger]);
  // Before the levels with jobs, the log and its fields have nothing to do with an error.
  if (!isAppend(request) || run.end.parameters.clients === 0) return { sentence: `${fact} ${handling}.`, marks };
  const skipped = findSkippedEntry(run, trigger);
  if (skipped !== undefined) return joinReports({ sentence: fact, marks: [] }, describeSkippedEntry(skipped));
  const missing = formatMissingField(request, 'prevLogIndex', 'entries');
  return {
    sentence: `${fact} ${handling} with ${formatContents(request)}, and its ${formatLogEnd(state)}.${missing}`,
    marks,
  };
}

export const noCrash = createCheck('No uncaught error', findExit, describeExit);
