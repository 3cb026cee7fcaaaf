import { getProcess } from '../../../kernel/processLookup.ts';
import { emptySmallMap } from '../../../kernel/smallMap.ts';
import { matches, peersOf, type Server, termAt } from '../protocol/index.ts';
import type { RaftTraceEntry, RaftView } from '../types.ts';
import {
  type Acknowledged,
  type Matched,
  type Observation,
  type RaftHistory,
  recordViolation,
  sentence,
  withField,
} from './history.ts';

const NOTHING: Acknowledged = { term: 0, vote: undefined, index: 0, indexTerm: 0 };

/** A server has sent a message. What the message says must agree with the server's term, its votes and its disk. */
export function checkSent(before: RaftHistory, entry: RaftTraceEntry<'messageSent'>, view: RaftView): RaftHistory {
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
      return checkWritten(before, entry, view, message.term, message.matchIndex);
    case 'appendEntries':
    case 'installSnapshot':
    case 'timeoutNow':
      return checkOwnTerm(before, entry, view, message.term);
    default:
      return before;
  }
}

function checkOwnTerm(history: RaftHistory, entry: RaftTraceEntry, view: RaftView, term: number): RaftHistory {
  const server = getProcess(view, 'server', entry.address)?.data;
  if (server === undefined || term <= server.disk.currentTerm) return history;
  const because = `${sentence(entry.address)} has sent a message with term ${term}, but is only in term ${server.disk.currentTerm}.`;
  return recordViolation(history, 'messagesCarryOwnTerm', entry, because);
}

/** One vote in a term, even after a crash (DISS Figure 3.1: RequestVote, rule 2), and it is on the disk. */
function checkVote(
  before: RaftHistory,
  entry: RaftTraceEntry,
  view: RaftView,
  term: number,
  candidate: string,
): RaftHistory {
  const self = entry.address;
  const key = `${self}@${term}`;
  const known = before.votes.get(key);
  let history = before;
  if (known === undefined) history = withField(history, 'votes', history.votes.set(key, candidate));
  else if (known !== candidate) {
    const because = `${sentence(self)} has voted twice in term ${term}: for ${known.replace('-', ' ')} and for ${candidate.replace('-', ' ')}.`;
    history = recordViolation(history, 'oneVotePerTerm', entry, because);
  }
  const disk = getProcess(view, 'server', self)?.disk;
  const isWritten =
    disk !== undefined && (disk.currentTerm > term || (disk.currentTerm === term && disk.votedFor === candidate));
  if (!isWritten) {
    const because = `${sentence(self)} has sent its vote in term ${term} before the vote was on its disk.`;
    history = recordViolation(history, 'diskReturnsWhatWasAcknowledged', entry, because);
  }
  const old = history.acknowledged.get(self) ?? NOTHING;
  if (old.term > term || (old.term === term && old.vote === candidate)) return history;
  const next: Acknowledged = { term, vote: candidate, index: old.index, indexTerm: old.indexTerm };
  return withField(history, 'acknowledged', history.acknowledged.set(self, next));
}

/** A follower says how much of the leader's log it has. That much must be on its disk. */
function checkWritten(
  before: RaftHistory,
  entry: RaftTraceEntry,
  view: RaftView,
  term: number,
  index: number,
): RaftHistory {
  const self = entry.address;
  const old = before.acknowledged.get(self) ?? NOTHING;
  // The answer to a heartbeat confirms nothing new.
  if (old.term >= term && old.index >= index) return before;
  const process = getProcess(view, 'server', self);
  const disk = process?.disk;
  const server = process?.data;
  if (server === undefined) return before;
  const own = termAt(server.disk.log, index);
  // The entry was overwritten in the meantime: the answer was written before that, and is sent only now.
  if (own === undefined) return before;
  const written = disk === undefined ? undefined : termAt(disk.log, index);
  // The same, with a new entry at this place: the confirmed one is on the disk, and the new one is being written.
  if (server.disk.currentTerm > term && written !== undefined && written !== own && written <= term) return before;
  let history = before;
  const isWritten =
    index === 0 ||
    (disk !== undefined &&
      disk.currentTerm >= term &&
      (index <= disk.log.snapshotIndex || matches(disk.log, index, own)));
  if (!isWritten) {
    const because = `${sentence(self)} has confirmed entry ${index} before the entry was on its disk.`;
    history = recordViolation(history, 'diskReturnsWhatWasAcknowledged', entry, because);
  }
  const isLonger = index > old.index;
  const next: Acknowledged = {
    term: Math.max(old.term, term),
    vote: term > old.term ? undefined : old.vote,
    index: isLonger ? index : old.index,
    indexTerm: isLonger ? own : old.indexTerm,
  };
  return withField(history, 'acknowledged', history.acknowledged.set(self, next));
}

/** A server has restarted. It must still know everything that it had confirmed (DISS 3.8). */
export function checkBooted(before: RaftHistory, observation: Observation): RaftHistory {
  const { self, server, entry } = observation;
  const said = before.acknowledged.get(self);
  if (said === undefined) return before;
  const { currentTerm, votedFor, log } = server.disk;
  let lost: string | undefined;
  if (currentTerm < said.term) lost = `that it was in term ${said.term}`;
  else if (currentTerm === said.term && said.vote !== undefined && votedFor !== said.vote) {
    lost = `its vote for ${said.vote.replace('-', ' ')} in term ${said.term}`;
  } else if (said.index > log.snapshotIndex && !matches(log, said.index, said.indexTerm)) {
    lost = `entry ${said.index}, which it had confirmed`;
  }
  if (lost === undefined) return before;
  return recordViolation(
    before,
    'diskReturnsWhatWasAcknowledged',
    entry,
    `${sentence(self)} has restarted and has forgotten ${lost}.`,
  );
}

/** If a server leaves the cluster and joins again, the leader starts from zero with it. */
export function forgetMatches(before: RaftHistory, { self, server, before: seen }: Observation): RaftHistory {
  const { leadership, configurationIndex } = server;
  if (leadership === undefined || seen === undefined || seen.configurationIndex === configurationIndex) return before;
  let { matched } = before;
  for (const peer of peersOf(seen.configuration, self)) {
    if (!leadership.progress.has(peer))
      matched = matched.set(self, (matched.get(self) ?? emptySmallMap()).delete(peer));
  }
  return withField(before, 'matched', matched);
}

/** The leader believes that a follower has its log up to `matchIndex`. That must be true, and never go back (I18, I23). */
export function checkMatch(
  before: RaftHistory,
  server: Server,
  entry: RaftTraceEntry<'messageDelivered'>,
  view: RaftView,
): RaftHistory {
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
    const because = `${sentence(self)} believes that ${follower.replace('-', ' ')} has its log up to entry ${matchIndex}${was}. It would send entry ${nextIndex} next.`;
    history = recordViolation(history, 'matchIndexNeverFalls', entry, because);
  }
  if (old?.term !== currentTerm || old.index !== matchIndex) {
    const matched: Matched = known ?? emptySmallMap();
    const next = matched.set(follower, { term: currentTerm, index: matchIndex });
    history = withField(history, 'matched', history.matched.set(self, next));
  }
  const process = getProcess(view, 'server', follower);
  const theirs = process?.status === 'crashed' ? process.disk : process?.data?.disk;
  const term = termAt(log, matchIndex);
  if (theirs === undefined || theirs.currentTerm !== currentTerm || term === undefined) return history;
  if (matchIndex <= theirs.log.snapshotIndex || matches(theirs.log, matchIndex, term)) return history;
  const because = `${sentence(self)} believes that ${follower.replace('-', ' ')} has its log up to entry ${matchIndex}, but that is wrong.`;
  return recordViolation(history, 'matchIndexIsTrue', entry, because);
}
