import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type Configuration, type Entry, entryAt, isQuorum, matches, termAt } from '../protocol/index.ts';
import type { RaftView } from '../types.ts';
import { checkHasCommitted } from './elections.ts';
import {
  type CommittedEntry,
  committedAt,
  formatServerNameCapitalized,
  type Observation,
  type RaftInvariantHistory,
  recordViolation,
  withField,
} from './history.ts';
import { checkDone, checkJobLost, checkSessionless } from './jobs.ts';
import { isSameEntry } from './logs.ts';

/** Runs when a server's commit index changes, or it has just started. */
export function checkCommit(before: RaftInvariantHistory, observation: Observation): RaftInvariantHistory {
  const { self, server, entry } = observation;
  const { commitIndex, lastApplied, disk } = server;
  const oldIndex = observation.before?.commitIndex ?? 0;
  let history = before;
  if (observation.before !== undefined && commitIndex < oldIndex) {
    history = recordViolation(
      history,
      'commitNeverFalls',
      entry,
      `The commit index of ${self.replace('-', ' ')} has gone back from ${oldIndex} to ${commitIndex}.`,
    );
  }
  if (commitIndex > disk.log.lastIndex || lastApplied > commitIndex) {
    history = recordViolation(
      history,
      'appliedInOrder',
      entry,
      `${formatServerNameCapitalized(self)} has applied entries up to ${lastApplied}. It knows of commits up to ${commitIndex}, and its log ends at ${disk.log.lastIndex}.`,
    );
  }
  if (commitIndex <= oldIndex) return history;
  if (actedAsLeader(observation)) history = checkLeaderCommits(history, observation);
  for (let index = Math.max(oldIndex, observation.comparedIndex) + 1; index <= commitIndex; index++) {
    const logEntry = entryAt(disk.log, index) ?? getCompactedEntry(observation, index);
    if (logEntry !== undefined) history = recordCommitted(history, observation, logEntry);
  }
  return checkDone(checkOtherLeaders(history, observation), observation);
}

/** Whether the server did this as the leader. A leader that is removed steps down in the same event that commits its removal. */
function actedAsLeader({ server, before }: Observation): boolean {
  return before !== undefined && (server.leadership !== undefined || before.ledTerm === server.disk.currentTerm);
}

/**
 * One event can commit an entry and compact it away. A leader's previous log had that entry; a follower's may have had
 * a different one.
 */
function getCompactedEntry(observation: Observation, index: number): Entry | undefined {
  return actedAsLeader(observation) ? entryAt(observation.before!.disk.log, index) : undefined;
}

/** State-Machine Safety (Raft paper, figure 3): no server ever applies a different entry at the same index. */
function recordCommitted(
  before: RaftInvariantHistory,
  observation: Observation,
  logEntry: Entry,
): RaftInvariantHistory {
  const committed = committedAt(before, logEntry.index);
  const { currentTerm } = observation.server.disk;
  if (committed !== undefined) {
    if (isSameEntry(committed.entry, logEntry)) return before;
    const because = `${formatServerNameCapitalized(observation.self)} has applied entry ${logEntry.index} of term ${logEntry.term}, but ${committed.by.replace('-', ' ')} has applied an entry of term ${committed.entry.term} there.`;
    return checkJobLost(
      recordViolation(before, 'stateMachineSafety', observation.entry, because),
      observation.entry,
      logEntry.index,
    );
  }
  if (logEntry.index !== before.committed.endIndex + 1) return before;
  const added: CommittedEntry = { entry: logEntry, commitTerm: currentTerm, by: observation.self };
  return checkSessionless(withField(before, 'committed', before.committed.append(added)), observation, logEntry);
}

/** A leader commits an entry: it must be of the leader's own term (I14), and on the disks of a quorum (I8). */
function checkLeaderCommits(before: RaftInvariantHistory, observation: Observation): RaftInvariantHistory {
  const { self, server, entry, view } = observation;
  const { commitIndex, disk } = server;
  const term = termAt(disk.log, commitIndex);
  if (term === undefined) return before;
  let history = before;
  if (term !== disk.currentTerm) {
    const because = `${formatServerNameCapitalized(self)} leads term ${disk.currentTerm} and has committed entry ${commitIndex} of term ${term} by counting copies.`;
    history = recordViolation(history, 'leaderCommitsOwnTermOnly', entry, because);
  }
  const old = observation.before!;
  // A configuration appended in this same event may or may not have counted yet.
  const isAppendedNow = server.configurationIndex > commitIndex && server.configurationIndex !== old.configurationIndex;
  const isOnQuorum = (configuration: Configuration) =>
    isQuorum(configuration, (voter) => hasOnDisk(view, voter, commitIndex, term));
  if (!isOnQuorum(server.configuration) && !(isAppendedNow && isOnQuorum(old.configuration))) {
    const because = `${formatServerNameCapitalized(self)} has committed entry ${commitIndex}, but no majority has it on disk.`;
    history = recordViolation(history, 'committedIsOnAQuorum', entry, because);
  }
  return history;
}

function hasOnDisk(view: RaftView, server: Address, index: number, term: number): boolean {
  const disk = getProcess(view, 'server', server)?.disk;
  return disk !== undefined && (index <= disk.log.snapshotIndex || matches(disk.log, index, term));
}

/**
 * All leaders of later terms must have what has just been committed (I7, checked at commit time instead of at
 * election).
 */
function checkOtherLeaders(before: RaftInvariantHistory, observation: Observation): RaftInvariantHistory {
  const { currentTerm } = observation.server.disk;
  if (!before.seen.some(({ ledTerm }) => ledTerm > currentTerm)) return before;
  let history = before;
  for (const [address, seen] of before.seen) {
    if (seen.ledTerm <= currentTerm || address === observation.self) continue;
    if (observation.view.process(address)?.status === 'crashed') continue;
    history = checkHasCommitted(history, observation, seen.disk.log, seen.ledTerm, address);
  }
  return history;
}
