import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { emptySmallMap } from '#engine/simulation/kernel/smallMap.ts';
import { getPeers, matches, type Server, termAt } from '../protocol/index.ts';
import type { RaftTraceEntry, RaftView } from '../types.ts';
import {
  type Acknowledged,
  formatServerNameCapitalized,
  type MatchIndexes,
  type Observation,
  type RaftInvariantHistory,
  recordViolation,
  withField,
} from './history.ts';

const NOTHING_ACKNOWLEDGED: Acknowledged = { term: 0, vote: undefined, index: 0, indexTerm: 0 };

/** Checks that a message that a server sent is consistent with its term, its votes and its disk. */
export function checkSentMessage(
  before: RaftInvariantHistory,
  entry: RaftTraceEntry<'messageSent'>,
  view: RaftView,
): RaftInvariantHistory {
  const self = entry.address;
  const message = entry.data.message;
  switch (message.kind) {
    case 'requestVote':
      return checkVote(checkOwnTerm(before, entry, view, message.term), entry, view, message.term, self);
    case 'requestVoteReply': {
      const history = checkOwnTerm(before, entry, view, message.term);
      return message.granted ? checkVote(history, entry, view, message.forTerm, entry.data.to) : history;
    }
    case 'appendEntriesReply':
      if (!message.success) return before;
      return checkAckIsPersisted(before, entry, view, message.term, message.matchIndex);
    case 'appendEntries':
    case 'installSnapshot':
    case 'timeoutNow':
      return checkOwnTerm(before, entry, view, message.term);
    default:
      return before;
  }
}

function checkOwnTerm(
  history: RaftInvariantHistory,
  entry: RaftTraceEntry,
  view: RaftView,
  term: number,
): RaftInvariantHistory {
  const server = getProcess(view, 'server', entry.address)?.data;
  if (server === undefined || term <= server.disk.currentTerm) return history;
  const because = `${formatServerNameCapitalized(entry.address)} has sent a message with term ${term}, but is only in term ${server.disk.currentTerm}.`;
  return recordViolation(history, 'messagesCarryOwnTerm', entry, because);
}

/**
 * A server votes once per term, even across a crash (dissertation, Figure 3.1: RequestVote, rule 2), and persists the
 * vote before sending it.
 */
function checkVote(
  before: RaftInvariantHistory,
  entry: RaftTraceEntry,
  view: RaftView,
  term: number,
  candidate: string,
): RaftInvariantHistory {
  const self = entry.address;
  const key = `${self}@${term}`;
  const known = before.votes.get(key);
  let history = before;
  if (known === undefined) history = withField(history, 'votes', history.votes.set(key, candidate));
  else if (known !== candidate) {
    const because = `${formatServerNameCapitalized(self)} has voted twice in term ${term}: for ${known.replace('-', ' ')} and for ${candidate.replace('-', ' ')}.`;
    history = recordViolation(history, 'oneVotePerTerm', entry, because);
  }
  const disk = getProcess(view, 'server', self)?.disk;
  const isPersisted =
    disk !== undefined && (disk.currentTerm > term || (disk.currentTerm === term && disk.votedFor === candidate));
  if (!isPersisted) {
    const because = `${formatServerNameCapitalized(self)} has sent its vote in term ${term} before the vote was on its disk.`;
    history = recordViolation(history, 'diskReturnsWhatWasAcknowledged', entry, because);
  }
  const old = history.acknowledged.get(self) ?? NOTHING_ACKNOWLEDGED;
  if (old.term > term || (old.term === term && old.vote === candidate)) return history;
  const next: Acknowledged = { term, vote: candidate, index: old.index, indexTerm: old.indexTerm };
  return withField(history, 'acknowledged', history.acknowledged.set(self, next));
}

/** The entries that a follower acknowledges must be on its disk. */
function checkAckIsPersisted(
  before: RaftInvariantHistory,
  entry: RaftTraceEntry,
  view: RaftView,
  term: number,
  index: number,
): RaftInvariantHistory {
  const self = entry.address;
  const old = before.acknowledged.get(self) ?? NOTHING_ACKNOWLEDGED;
  // A heartbeat reply acknowledges nothing new.
  if (old.term >= term && old.index >= index) return before;
  const process = getProcess(view, 'server', self);
  const disk = process?.disk;
  const server = process?.data;
  if (server === undefined) return before;
  const termInMemory = termAt(server.disk.log, index);
  // The entry has been overwritten since: the reply was created earlier, and is only sent now.
  if (termInMemory === undefined) return before;
  const termOnDisk = disk === undefined ? undefined : termAt(disk.log, index);
  // Likewise, but with a new entry at this index: the acknowledged one is on disk, and the new one is still being
  // written.
  if (server.disk.currentTerm > term && termOnDisk !== undefined && termOnDisk !== termInMemory && termOnDisk <= term)
    return before;
  let history = before;
  const isPersisted =
    index === 0 ||
    (disk !== undefined &&
      disk.currentTerm >= term &&
      (index <= disk.log.snapshotIndex || matches(disk.log, index, termInMemory)));
  if (!isPersisted) {
    const because = `${formatServerNameCapitalized(self)} has acknowledged entry ${index} before the entry was on its disk.`;
    history = recordViolation(history, 'diskReturnsWhatWasAcknowledged', entry, because);
  }
  const isLonger = index > old.index;
  const next: Acknowledged = {
    term: Math.max(old.term, term),
    vote: term > old.term ? undefined : old.vote,
    index: isLonger ? index : old.index,
    indexTerm: isLonger ? termInMemory : old.indexTerm,
  };
  return withField(history, 'acknowledged', history.acknowledged.set(self, next));
}

/** After a restart, a server must still have everything that it acknowledged (dissertation §3.8). */
export function checkRecovery(before: RaftInvariantHistory, observation: Observation): RaftInvariantHistory {
  const { self, server, entry } = observation;
  const acknowledged = before.acknowledged.get(self);
  if (acknowledged === undefined) return before;
  const { currentTerm, votedFor, log } = server.disk;
  let lost: string | undefined;
  if (currentTerm < acknowledged.term) lost = `that it was in term ${acknowledged.term}`;
  else if (currentTerm === acknowledged.term && acknowledged.vote !== undefined && votedFor !== acknowledged.vote) {
    lost = `its vote for ${acknowledged.vote.replace('-', ' ')} in term ${acknowledged.term}`;
  } else if (acknowledged.index > log.snapshotIndex && !matches(log, acknowledged.index, acknowledged.indexTerm)) {
    lost = `entry ${acknowledged.index}, which it had acknowledged`;
  }
  if (lost === undefined) return before;
  return recordViolation(
    before,
    'diskReturnsWhatWasAcknowledged',
    entry,
    `${formatServerNameCapitalized(self)} has restarted and has forgotten ${lost}.`,
  );
}

/** Forgets the match index of removed servers: if one rejoins, the leader starts from zero with it. */
export function forgetMatches(
  before: RaftInvariantHistory,
  { self, server, before: seen }: Observation,
): RaftInvariantHistory {
  const { leadership, configurationIndex } = server;
  if (leadership === undefined || seen === undefined || seen.configurationIndex === configurationIndex) return before;
  let { matched } = before;
  for (const peer of getPeers(seen.configuration, self)) {
    if (!leadership.progress.has(peer))
      matched = matched.set(self, (matched.get(self) ?? emptySmallMap()).delete(peer));
  }
  return withField(before, 'matched', matched);
}

/** The leader's `matchIndex` for a follower must be true, and must never decrease (I18, I23). */
export function checkMatchIndex(
  before: RaftInvariantHistory,
  server: Server,
  entry: RaftTraceEntry<'messageDelivered'>,
  view: RaftView,
): RaftInvariantHistory {
  const self = entry.address;
  const follower = entry.data.from;
  const progress = server.leadership!.progress.get(follower);
  if (progress === undefined) return before;
  const { matchIndex, nextIndex } = progress;
  const { currentTerm, log } = server.disk;
  const known = before.matched.get(self);
  const old = known?.get(follower);
  let history = before;
  const hasFallen = old !== undefined && old.term === currentTerm && matchIndex < old.index;
  if (hasFallen || nextIndex <= matchIndex) {
    const was = old === undefined ? '' : `, and before that up to entry ${old.index}`;
    const because = `${formatServerNameCapitalized(self)} believes that ${follower.replace('-', ' ')} has its log up to entry ${matchIndex}${was}. It would send entry ${nextIndex} next.`;
    history = recordViolation(history, 'matchIndexNeverFalls', entry, because);
  }
  if (old?.term !== currentTerm || old.index !== matchIndex) {
    const matched: MatchIndexes = known ?? emptySmallMap();
    const next = matched.set(follower, { term: currentTerm, index: matchIndex });
    history = withField(history, 'matched', history.matched.set(self, next));
  }
  const process = getProcess(view, 'server', follower);
  const followerDisk = process?.status === 'crashed' ? process.disk : process?.data?.disk;
  const term = termAt(log, matchIndex);
  if (followerDisk === undefined || followerDisk.currentTerm !== currentTerm || term === undefined) return history;
  if (matchIndex <= followerDisk.log.snapshotIndex || matches(followerDisk.log, matchIndex, term)) return history;
  const because = `${formatServerNameCapitalized(self)} believes that ${follower.replace('-', ' ')} has its log up to entry ${matchIndex}, but that is wrong.`;
  return recordViolation(history, 'matchIndexIsTrue', entry, because);
}
