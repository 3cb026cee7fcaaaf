import type { Address, WorldView } from '../../../kernel/types.ts';
import {
  type Configuration,
  type Entry,
  entryAt,
  isQuorum,
  matches,
  type RaftDisk,
  termAt,
} from '../protocol/index.ts';
import { checkHasCommitted } from './elections.ts';
import { breaks, type Committed, committedAt, type Look, type RaftHistory, sentence, withField } from './history.ts';
import { checkBare, checkDone, checkJobLost } from './jobs.ts';
import { isSame } from './logs.ts';

/** A server has learnt of commits, or has applied entries. */
export function checkCommit(before: RaftHistory, look: Look): RaftHistory {
  const { self, server, entry } = look;
  const { commitIndex, lastApplied, disk } = server;
  const oldIndex = look.before?.commitIndex ?? 0;
  let history = before;
  if (look.before !== undefined && commitIndex < oldIndex) {
    history = breaks(
      history,
      'commitNeverFalls',
      entry,
      `The commit index of ${self.replace('-', ' ')} has gone back from ${oldIndex} to ${commitIndex}.`,
    );
  }
  if (commitIndex > disk.log.lastIndex || lastApplied > commitIndex) {
    history = breaks(
      history,
      'appliedInOrder',
      entry,
      `${sentence(self)} has applied entries up to ${lastApplied}. It knows of commits up to ${commitIndex}, and its log ends at ${disk.log.lastIndex}.`,
    );
  }
  if (commitIndex <= oldIndex) return history;
  if (hasLed(look)) history = checkLeaderCommits(history, look);
  for (let index = Math.max(oldIndex, look.comparedIndex) + 1; index <= commitIndex; index++) {
    const own = entryAt(disk.log, index) ?? compactedAway(look, index);
    if (own !== undefined) history = remember(history, look, own);
  }
  return checkDone(checkOtherLeaders(history, look), look);
}

/** Whether the server did this as the leader. A leader that is removed steps down in the same event that commits its removal. */
function hasLed({ server, before }: Look): boolean {
  return before !== undefined && (server.leadership !== undefined || before.ledTerm === server.disk.currentTerm);
}

/** One event can commit an entry and compact it away. A leader's log had it before; a follower's may have had another. */
function compactedAway(look: Look, index: number): Entry | undefined {
  return hasLed(look) ? entryAt(look.before!.disk.log, index) : undefined;
}

/** State-Machine Safety (Raft paper, figure 3): no server ever applies a different entry at the same index. */
function remember(before: RaftHistory, look: Look, own: Entry): RaftHistory {
  const committed = committedAt(before, own.index);
  const { currentTerm } = look.server.disk;
  if (committed !== undefined) {
    if (isSame(committed.entry, own)) return before;
    const because = `${sentence(look.self)} has applied entry ${own.index} of term ${own.term}, but ${committed.by.replace('-', ' ')} has applied an entry of term ${committed.entry.term} there.`;
    return checkJobLost(breaks(before, 'stateMachineSafety', look.entry, because), look.entry, own.index);
  }
  if (own.index !== before.committed.endIndex + 1) return before;
  const fresh: Committed = { entry: own, commitTerm: currentTerm, by: look.self };
  return checkBare(withField(before, 'committed', before.committed.append(fresh)), look, own);
}

/** A leader commits an entry: it must be of the leader's own term (I14), and on the disks of a quorum (I8). */
function checkLeaderCommits(before: RaftHistory, look: Look): RaftHistory {
  const { self, server, entry, view } = look;
  const { commitIndex, disk } = server;
  const term = termAt(disk.log, commitIndex);
  if (term === undefined) return before;
  let history = before;
  if (term !== disk.currentTerm) {
    const because = `${sentence(self)} leads term ${disk.currentTerm} and has committed entry ${commitIndex} of term ${term} by counting copies.`;
    history = breaks(history, 'leaderCommitsOwnTermOnly', entry, because);
  }
  const old = look.before!;
  // A change that the same event has appended may have counted already, or not yet.
  const isAppendedNow = server.configurationIndex > commitIndex && server.configurationIndex !== old.configurationIndex;
  const isHeld = (configuration: Configuration) =>
    isQuorum(configuration, (voter) => holds(view, voter, commitIndex, term));
  if (!isHeld(server.configuration) && !(isAppendedNow && isHeld(old.configuration))) {
    const because = `${sentence(self)} has committed entry ${commitIndex}, but no majority has it on disk.`;
    history = breaks(history, 'committedIsOnAQuorum', entry, because);
  }
  return history;
}

function holds(view: WorldView, server: Address, index: number, term: number): boolean {
  const disk = view.process(server)?.disk as RaftDisk | undefined;
  return disk !== undefined && (index <= disk.log.snapshotIndex || matches(disk.log, index, term));
}

/** All leaders of later terms must have what has just been committed (I7, the other way round). */
function checkOtherLeaders(before: RaftHistory, look: Look): RaftHistory {
  const { currentTerm } = look.server.disk;
  if (!before.seen.some(({ ledTerm }) => ledTerm > currentTerm)) return before;
  let history = before;
  for (const [address, seen] of before.seen) {
    if (seen.ledTerm <= currentTerm || address === look.self) continue;
    if (look.view.process(address)?.status === 'crashed') continue;
    history = checkHasCommitted(history, look, seen.disk.log, seen.ledTerm, address);
  }
  return history;
}
