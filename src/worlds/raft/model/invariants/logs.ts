import { type Entry, entriesFrom, entryAt, type Log, termAt } from '../protocol/index.ts';
import {
  type Acknowledged,
  committedAt,
  formatServerNameCapitalized,
  type KnownEntry,
  type Observation,
  type RaftInvariantHistory,
  recordViolation,
  withField,
} from './history.ts';

/** The first index at which two versions of a server's log differ, or the index after the end of the shorter one. */
export function firstDifference(before: Log, after: Log): number {
  let index = Math.min(before.lastIndex, after.lastIndex);
  const floor = Math.max(before.snapshotIndex, after.snapshotIndex);
  while (index > floor && termAt(before, index) !== termAt(after, index)) index--;
  return index + 1;
}

/** Checks the entries that were deleted from and added to a server's log. */
export function checkLog(before: RaftInvariantHistory, observation: Observation): RaftInvariantHistory {
  const { server } = observation;
  const { log, currentTerm } = server.disk;
  const old = observation.before?.disk.log;
  let history = before;
  // Entries that were appended and compacted in the same event are already gone.
  const from = Math.max(observation.unchangedIndex, log.snapshotIndex) + 1;
  if (old !== undefined && from <= old.lastIndex) history = checkDeleted(history, observation, old, from);
  let previousTerm = termAt(log, from - 1) ?? 0;
  for (const added of entriesFrom(log, from, Number.MAX_SAFE_INTEGER)) {
    history = checkAdded(history, observation, added, previousTerm);
    previousTerm = added.term;
  }
  if (log.lastTerm > currentTerm) {
    const because = `${formatServerNameCapitalized(observation.self)} has an entry of term ${log.lastTerm}, but is only in term ${currentTerm}.`;
    history = recordViolation(history, 'termsInLogRise', observation.entry, because);
  }
  return history;
}

function checkDeleted(
  before: RaftInvariantHistory,
  observation: Observation,
  old: Log,
  from: number,
): RaftInvariantHistory {
  const { self, server, entry } = observation;
  let history = before;
  if (
    observation.before!.ledTerm > 0 &&
    observation.before!.ledTerm === server.disk.currentTerm &&
    server.leadership !== undefined
  ) {
    const because = `${formatServerNameCapitalized(self)} leads term ${server.disk.currentTerm} and has truncated its own entry ${from}.`;
    history = recordViolation(history, 'leaderAppendOnly', entry, because);
  }
  for (let index = from; index <= old.lastIndex; index++) {
    if (index <= server.disk.log.snapshotIndex) continue;
    const committed = committedAt(history, index);
    if (committed === undefined) break;
    if (committed.entry.term !== termAt(old, index)) continue;
    const because = `${formatServerNameCapitalized(self)} has truncated entry ${index} of term ${committed.entry.term}, which was committed.`;
    history = recordViolation(history, 'committedNeverRewritten', entry, because);
    break;
  }
  // An acknowledged entry that was then legitimately deleted need not survive a crash.
  const acknowledged = history.acknowledged.get(self);
  if (acknowledged !== undefined && acknowledged.index >= from) {
    const index = from - 1;
    const { term, vote } = acknowledged;
    const truncated: Acknowledged = { term, vote, index, indexTerm: termAt(server.disk.log, index) ?? 0 };
    history = withField(history, 'acknowledged', history.acknowledged.set(self, truncated));
  }
  return history;
}

/** Log Matching (Raft paper, §5.3): entries with the same index and term are the same, and so is everything before them. */
function checkAdded(
  before: RaftInvariantHistory,
  observation: Observation,
  added: Entry,
  previousTerm: number,
): RaftInvariantHistory {
  const { self, server, entry } = observation;
  const atIndex = before.known.get(added.index) ?? [];
  const known = findByTerm(atIndex, added.term);
  let history = before;
  if (previousTerm > added.term) {
    const because = `${formatServerNameCapitalized(self)} has entry ${added.index} of term ${added.term} after an entry of the newer term ${previousTerm}.`;
    history = recordViolation(history, 'termsInLogRise', entry, because);
  }
  if (known === undefined) {
    history = withField(history, 'known', history.known.set(added.index, [...atIndex, { entry: added, previousTerm }]));
    if (!history.termsInLogs.has(added.term)) {
      history = withField(history, 'termsInLogs', history.termsInLogs.set(added.term, true));
    }
    const isOwn = server.leadership !== undefined && server.disk.currentTerm === added.term;
    // Initial logs from the scenario contain entries from before the run.
    if (!isOwn && observation.before !== undefined) {
      const because = `${formatServerNameCapitalized(self)} has entry ${added.index} of term ${added.term}, but no leader of that term has written it.`;
      history = recordViolation(history, 'leaderOwnsItsTerm', entry, because);
    }
    return history;
  }
  if (known.previousTerm !== previousTerm || !isSameEntry(known.entry, added)) {
    const because = `Entry ${added.index} of term ${added.term} on ${self.replace('-', ' ')} differs from the same entry on another server, or the entry before it does.`;
    history = recordViolation(history, 'logMatching', entry, because);
  }
  return history;
}

const findByTerm = (known: readonly KnownEntry[], term: number) => known.find(({ entry }) => entry.term === term);

/** Servers share entries by reference. Only entries that were read back from a disk need a deep comparison. */
export function isSameEntry(a: Entry, b: Entry): boolean {
  return a === b || (a.term === b.term && JSON.stringify(a) === JSON.stringify(b));
}

/**
 * Only one membership change at a time, and none before the leader has committed an entry of its term (dissertation
 * §4.1; Ongaro 2015).
 */
export function checkMembershipChange(before: RaftInvariantHistory, observation: Observation): RaftInvariantHistory {
  const { self, server, entry } = observation;
  const { configurationIndex, leadership, commitIndex, disk } = server;
  const old = observation.before;
  if (leadership === undefined || old === undefined || configurationIndex <= old.configurationIndex) return before;
  if (entryAt(disk.log, configurationIndex)?.term !== disk.currentTerm) return before;
  if (old.configurationIndex > commitIndex && entryAt(disk.log, old.configurationIndex) !== undefined) {
    const because = `${formatServerNameCapitalized(self)} has started a membership change (entry ${configurationIndex}), but the change before it (entry ${old.configurationIndex}) is not committed yet.`;
    return recordViolation(before, 'oneChangeAtATime', entry, because);
  }
  if (commitIndex < leadership.firstIndexOfTerm) {
    const because = `${formatServerNameCapitalized(self)} has started a membership change before it committed anything in term ${disk.currentTerm}.`;
    return recordViolation(before, 'oneChangeAtATime', entry, because);
  }
  return before;
}
