import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { listEntries } from '../../../../../common/programs/levelHelpers.ts';
import { listServers } from '../../../../model/protocol/index.ts';
import type { RaftRun } from '../../../../model/types.ts';
import {
  type Call,
  countEntries,
  findLastCall,
  findNumber,
  findSender,
  getBody,
  getClusterAt,
  getMajority,
  getSentTerm,
  getStateAfter,
  isAppend,
  isYes,
  listCalls,
  listRepliesTo,
  sets,
} from '../history.ts';
import { countSharedEntries, hasNewerLog, isSameEntry, type LogEntry, type Saved } from '../state.ts';
import {
  type FalseAcknowledgement,
  getAcknowledgedIndex,
  getLastSentIndex,
  listAcceptances,
  listFalseAcknowledgements,
} from './acknowledgements.ts';
import { type Leader, listLeaders } from './elections.ts';
import { findSkippedEntry, type SkippedEntry } from './skippedEntries.ts';
import { listWithdrawals, type Withdrawal } from './withdrawals.ts';

/*
 * Log Matching, Leader Completeness and State Machine Safety, from the Raft paper's Figure 3.
 *
 * A commitIndex that goes down isn't a violation. Figure 2's "min(leaderCommit, index of last new entry)" can lower it, and
 * that undoes nothing, because an entry stays applied. So these checks read what was applied.
 */

type IndexedEntry = { readonly index: number; readonly entry: LogEntry };

export type Commit = IndexedEntry &
  Pick<Call, 'server' | 'entryId' | 'eventId' | 'atMicros'> & { readonly term: number };

/** What a follower did wrong with an appendEntries. `index` is the entry concerned. `safety.ts` explains each kind. */
export type BadAppend = {
  readonly kind:
    | 'noPrevLogIndex'
    | 'missingPrevious'
    | 'differentPrevious'
    | 'misnumbered'
    | 'keptConflict'
    | 'misplaced'
    | 'keptTail'
    | 'beyondRequest';
  readonly request: Call;
  readonly index: number;
};

export type Mismatch = {
  readonly kind: 'logMatching';
  readonly atMicros: Micros;
  /** After these two edits, the logs have the same term at `index`, but differ at `differingIndex`. */
  readonly edits: readonly [Call, Call];
  readonly index: number;
  readonly differingIndex: number;
  readonly cause: BadAppend | SkippedEntry | Withdrawal | undefined;
};

/** A server voted for the new leader, and then still stored the entry, with `add`, for an earlier term. */
export type StoredAfterVote = {
  readonly kind: 'storedAfterVote';
  readonly vote: Call;
  readonly add: Call;
  /** A crash in between that took the voter back to an earlier term. */
  readonly crash: Call | undefined;
};

export type LostCommit = {
  readonly kind: 'leaderCompleteness';
  readonly atMicros: Micros;
  readonly commit: Commit;
  readonly leader: Leader;
  /** The servers that had saved the entry when it was committed. */
  readonly onDisk: readonly Address[];
  readonly cause:
    | BadAppend
    | SkippedEntry
    | FalseAcknowledgement
    | StoredAfterVote
    | Withdrawal
    | { readonly kind: 'deleted' | 'staleReply' | 'earlierReply' | 'badVote' | 'beyondLog'; readonly call: Call }
    | { readonly kind: 'unsaved'; readonly servers: readonly Address[]; readonly crash: Call | undefined }
    | { readonly kind: 'fewCopies'; readonly lastReply: Call | undefined }
    | { readonly kind: 'oldTerm' | 'unknown' };
};

export type DifferentCommits = {
  readonly kind: 'stateMachineSafety';
  readonly atMicros: Micros;
  readonly commits: readonly [Commit, Commit];
  readonly cause: BadAppend | SkippedEntry | undefined;
};

/** Each entry that a server has applied, in the order of time. */
export const listApplied = cacheByRun((run: RaftRun): readonly Commit[] =>
  listEntries(run, 'committed').flatMap(({ id: entryId, causeId: eventId, address: server, atMicros, data }) => {
    const { from, to, term } = data;
    const entries = getClusterAt(run, entryId)[server]!.state.log.slice(from, to + 1);
    return entries.map((entry, offset) => ({ server, term, entryId, eventId, atMicros, index: from + offset, entry }));
  }),
);

const indexFirstCommits = cacheByRun((run: RaftRun): ReadonlyMap<number, Commit> => {
  const commits = new Map<number, Commit>();
  for (const commit of listApplied(run)) if (!commits.has(commit.index)) commits.set(commit.index, commit);
  return commits;
});

const holds = ({ log }: Saved, { index, entry }: IndexedEntry): boolean => isSameEntry(log[index], entry);

export const findCommitCall = (run: RaftRun, { server, entryId }: Commit): Call | undefined =>
  findLastCall(run, entryId, (call) => call.server === server && sets(call, 'commitIndex'));

export const findAddCall = (run: RaftRun, commit: Commit, server = commit.server): Call | undefined =>
  findLastCall(
    run,
    commit.entryId,
    (call) => call.server === server && !holds(call.before, commit) && holds(getStateAfter(call), commit),
  );

/** Compares a follower's log up to `index` with the request that it was handling, and with the sender's log. */
function findBadAppend(run: RaftRun, moment: Call | Commit, index: number): BadAppend | SkippedEntry | undefined {
  const request = findSender(run, moment.eventId);
  if (request === undefined || !isAppend(request)) return undefined;
  const before = getClusterAt(run, moment.eventId)[moment.server]!.state.log;
  const after = getClusterAt(run, moment.entryId)[moment.server]!.state.log;
  const leaderLog = request.before.log;
  if (countSharedEntries(after, leaderLog) > index) return undefined;
  const previous = findNumber(request, 'prevLogIndex');
  if (previous === undefined) return { kind: 'noPrevLogIndex', request, index };
  const sent = countEntries(request) > 0 ? (getBody(request).entries as readonly LogEntry[]) : [];
  if (countSharedEntries(sent, leaderLog.slice(previous + 1)) < sent.length)
    return { kind: 'misnumbered', request, index: previous };
  if (before[previous] === undefined)
    return findSkippedEntry(run, request) ?? { kind: 'missingPrevious', request, index: previous };
  if (!isSameEntry(before[previous], leaderLog[previous]))
    return { kind: 'differentPrevious', request, index: previous };
  const lastSent = previous + sent.length;
  const differing = countSharedEntries(after, leaderLog);
  if (!isSameEntry(before[differing], after[differing])) return { kind: 'misplaced', request, index: differing };
  if (differing <= previous) return undefined;
  if (differing <= lastSent) return { kind: 'keptConflict', request, index: differing };
  const replaced = countSharedEntries(before, after);
  if (replaced < differing) return { kind: 'keptTail', request, index: replaced };
  const isCommit = 'entry' in moment;
  return isCommit ? { kind: 'beyondRequest', request, index: lastSent } : undefined;
}

/** The latest withdrawal up to that trace entry that took this entry out of a log. */
const findWithdrawalOf = (run: RaftRun, lost: IndexedEntry, untilId: number): Withdrawal | undefined =>
  listWithdrawals(run).findLast(
    ({ call, index }) => call.entryId <= untilId && index <= lost.index && holds(call.before, lost),
  );

/** An index and a term stand for one command, and one term before it, in all logs at all times. */
function findMismatch(run: RaftRun): Mismatch | undefined {
  const firstEdits = new Map<string, Call>();
  // Only the last edit for each event counts, because nobody can see the log in between.
  const edits = listCalls(run)
    .filter(({ name }) => name === 'splice')
    .filter(({ eventId }, position, all) => eventId !== all[position + 1]?.eventId);
  for (const edit of edits) {
    const { log } = getStateAfter(edit);
    const before = getClusterAt(run, edit.eventId)[edit.server]!.state.log;
    for (let index = countSharedEntries(before, log); index < log.length; index++) {
      const key = `${index} ${log[index]!.term}`;
      const first = firstEdits.get(key) ?? edit;
      firstEdits.set(key, first);
      const differingIndex = [index, index - 1].find((at) => !isSameEntry(log[at], getStateAfter(first).log[at]));
      if (differingIndex === undefined) continue;
      const earlier = { index: differingIndex, entry: getStateAfter(first).log[differingIndex]! };
      const cause =
        findBadAppend(run, edit, index) ??
        findBadAppend(run, first, index) ??
        findWithdrawalOf(run, earlier, edit.entryId);
      return { kind: 'logMatching', atMicros: edit.atMicros, edits: [first, edit], index, differingIndex, cause };
    }
  }
  return undefined;
}

/** Whether commitIndex was still beyond the log when the program next waited. */
function isBeyondLog(run: RaftRun, call: Call): boolean {
  const { commitIndex, log } = getStateAfter(findLastCall(run, Infinity, ({ eventId }) => eventId === call.eventId)!);
  return commitIndex >= log.length;
}

/** Why a server committed an entry that no majority had saved. */
function explainEarlyCommit(run: RaftRun, commit: Commit, losses: readonly Call[]): LostCommit['cause'] {
  const cluster = getClusterAt(run, commit.entryId);
  const holders = listServers(run.end).filter(
    (server) =>
      holds(cluster[server]!.state, commit) ||
      losses.some((loss) => loss.server === server && loss.name === 'crash' && loss.entryId < commit.entryId),
  );
  if (holders.length >= getMajority(run)) {
    const servers = holders.filter((server) => !holds(cluster[server]!.saved, commit));
    return {
      kind: 'unsaved',
      servers,
      crash: losses.find(({ name, server }) => name === 'crash' && server === servers[0]),
    };
  }
  const call = findCommitCall(run, commit);
  if (call !== undefined && isBeyondLog(run, call)) return { kind: 'beyondLog', call };
  const leader = listLeaders(run).find(({ server, term }) => server === commit.server && term === commit.term);
  if (leader === undefined)
    return findBadAppend(run, commit, commit.index) ?? { kind: 'fewCopies', lastReply: undefined };
  const replies = listRepliesTo(run, commit.server, commit.entryId).filter(({ request }) => isAppend(request));
  const stale = replies
    .filter(isYes)
    .findLast(
      ({ server, request }) =>
        !holders.includes(server) && getSentTerm(request!) < commit.term && getLastSentIndex(request!) >= commit.index,
    );
  if (stale !== undefined)
    return { kind: stale.deliveryId! > leader.entryId ? 'staleReply' : 'earlierReply', call: stale };
  const acceptances = listAcceptances(run, { leader: commit.server, term: commit.term }, commit.entryId);
  const untrue = listFalseAcknowledgements(run, acceptances, commit.entryId).filter(
    ({ reply, loss }) => !loss && !holders.includes(reply.server) && getAcknowledgedIndex(reply) >= commit.index,
  );
  // Unless these replies complete a majority, the leader has miscounted anyway.
  const claimed = new Set([...holders, ...untrue.map(({ reply }) => reply.server)]);
  if (claimed.size >= getMajority(run)) return untrue[0]!;
  return { kind: 'fewCopies', lastReply: replies.find((reply) => reply === call?.trigger) };
}

function findStoredAfterVote(run: RaftRun, commit: Commit, leader: Leader): StoredAfterVote | undefined {
  for (const vote of leader.votes) {
    const add = findAddCall(run, commit, vote.server);
    if (add === undefined || add.entryId < vote.entryId) continue;
    const term = isAppend(add.trigger) ? getSentTerm(add.trigger!) : add.before.currentTerm;
    if (term >= leader.term) continue;
    const losesTerm = (call: Call) =>
      call.name === 'crash' &&
      call.server === vote.server &&
      call.before.currentTerm >= leader.term &&
      getStateAfter(call).currentTerm < leader.term;
    const crash = findLastCall(run, add.entryId, (call) => call.entryId > vote.entryId && losesTerm(call));
    return { kind: 'storedAfterVote', vote, add, crash };
  }
  return undefined;
}

/** The first step of the paper's safety argument (section 5.4.3) that doesn't hold in this run. */
function explainLoss(run: RaftRun, commit: Commit, leader: Leader, diskCount: number): LostCommit['cause'] {
  const losses = listCalls(run).filter(
    (call) => call.entryId < leader.entryId && holds(call.before, commit) && !holds(getStateAfter(call), commit),
  );
  const atElection = getClusterAt(run, leader.entryId);
  const deletion = losses.findLast(
    ({ name, server, before }) =>
      name === 'splice' && before.currentTerm >= commit.term && !holds(atElection[server]!.state, commit),
  );
  const isEarly = diskCount < getMajority(run);
  if (deletion && (!isEarly || deletion.entryId < commit.entryId))
    return listWithdrawals(run).find(({ call }) => call === deletion) ?? { kind: 'deleted', call: deletion };
  if (isEarly) return explainEarlyCommit(run, commit, losses);
  const badVote = leader.votes.find(({ before, request }) => hasNewerLog(before, request!.before));
  if (badVote !== undefined) return { kind: 'badVote', call: badVote };
  return findStoredAfterVote(run, commit, leader) ?? { kind: commit.entry.term < commit.term ? 'oldTerm' : 'unknown' };
}

function findLostCommit(run: RaftRun): LostCommit | undefined {
  const commits = [...indexFirstCommits(run).values()];
  for (const leader of listLeaders(run)) {
    const commit = commits.find((other) => other.term < leader.term && !holds(leader.call.before, other));
    if (commit === undefined) continue;
    const cluster = getClusterAt(run, commit.entryId);
    const onDisk = listServers(run.end).filter((server) => holds(cluster[server]!.saved, commit));
    const cause = explainLoss(run, commit, leader, onDisk.length);
    const atMicros = Math.max(commit.atMicros, leader.atMicros);
    return { kind: 'leaderCompleteness', atMicros, commit, leader, onDisk, cause };
  }
  return undefined;
}

function findDifferentCommits(run: RaftRun): DifferentCommits | undefined {
  for (const second of listApplied(run)) {
    const first = indexFirstCommits(run).get(second.index)!;
    if (isSameEntry(first.entry, second.entry)) continue;
    const cause = findBadAppend(run, second, second.index) ?? findBadAppend(run, first, first.index);
    return { kind: 'stateMachineSafety', atMicros: second.atMicros, commits: [first, second], cause };
  }
  return undefined;
}

/** Each violation leads to the others, so the earliest is nearest to the cause. */
export const findLogViolation = (run: RaftRun): Mismatch | LostCommit | DifferentCommits | undefined =>
  [findMismatch(run), findLostCommit(run), findDifferentCommits(run)]
    .filter((violation) => violation !== undefined)
    .sort((a, b) => a.atMicros - b.atMicros)[0];
