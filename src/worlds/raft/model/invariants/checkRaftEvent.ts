import type { RaftDisk, Server } from '../protocol/index.ts';
import type { RaftEntryKind, RaftTraceEntry, RaftView } from '../types.ts';
import { checkMatchIndex, checkRecovery, checkSentMessage, forgetMatches } from './acknowledgements.ts';
import { checkCommit } from './commitment.ts';
import { checkElected } from './elections.ts';
import {
  formatServerNameCapitalized,
  type LastServerState,
  type Observation,
  type RaftInvariantHistory,
  recordViolation,
  withField,
} from './history.ts';
import { checkReturned } from './jobs.ts';
import { checkLog, checkMembershipChange, firstDifference } from './logs.ts';

/** Entry kinds after which a server may have changed, or has sent a message. */
export const CHECKED_KINDS: readonly RaftEntryKind[] = [
  'started',
  'restarted',
  'messageSent',
  'messageDelivered',
  'timerFired',
  'diskSyncHeard',
  'commanded',
  'stateEntered',
  'crashed',
  'operationReturned',
];

/** Checks one event for all invariants of the cluster at once. */
export function checkRaftEvent(
  history: RaftInvariantHistory,
  entry: RaftTraceEntry,
  view: RaftView,
): RaftInvariantHistory {
  const self = entry.address;
  switch (entry.kind) {
    case 'messageSent':
      return checkSentMessage(history, entry, view);
    case 'operationReturned':
      return checkReturned(history, entry);
    case 'stateEntered':
      return self.startsWith('server-') ? checkRole(history, entry) : history;
    case 'crashed':
      return forgetLeadership(history, self);
    default:
      return observe(history, entry, view);
  }
}

function observe(before: RaftInvariantHistory, entry: RaftTraceEntry, view: RaftView): RaftInvariantHistory {
  const self = entry.address;
  const process = view.process(self);
  const server = process?.kind === 'server' ? process.data : undefined;
  if (server === undefined) return before;
  const { leadership, disk, commitIndex } = server;
  let history = before;
  const isBoot = entry.kind === 'started' || entry.kind === 'restarted';
  if (leadership !== undefined && entry.kind === 'messageDelivered') {
    const { kind } = entry.data.message;
    if (kind === 'appendEntriesReply' || kind === 'installSnapshotReply') {
      history = checkMatchIndex(history, server, entry, view);
    }
  }
  const ledTerm = leadership === undefined ? 0 : disk.currentTerm;
  const last = before.seen.get(self);
  const seen = isBoot ? undefined : last;
  // Most events are heartbeats, and they change none of this.
  if (seen !== undefined && seen.disk === disk && seen.commitIndex === commitIndex && seen.ledTerm === ledTerm) {
    return history;
  }
  const agreedIndex = getUnchangedIndex(last, disk.log);
  const comparedIndex = Math.min(last?.comparedIndex ?? 0, agreedIndex);
  return checkChanged(
    history,
    { entry, view, self, server, before: seen, unchangedIndex: agreedIndex, comparedIndex },
    isBoot,
    ledTerm,
  );
}

function checkChanged(
  before: RaftInvariantHistory,
  observation: Observation,
  isBoot: boolean,
  ledTerm: number,
): RaftInvariantHistory {
  const { entry, self, server, before: seen, comparedIndex } = observation;
  const { disk, commitIndex } = server;
  let history = before;
  if (isBoot) history = checkRecovery(history, observation);
  if (seen !== undefined && disk.currentTerm < seen.disk.currentTerm) {
    const because = `${formatServerNameCapitalized(self)} has gone back from term ${seen.disk.currentTerm} to term ${disk.currentTerm}.`;
    history = recordViolation(history, 'termsNeverFall', entry, because);
  }
  // Check the election first, because the leader's first entry belongs to the term that it has just won.
  if (ledTerm > 0 && ledTerm !== seen?.ledTerm) history = checkElected(history, observation);
  if (seen === undefined || seen.disk.log !== disk.log) {
    history = forgetMatches(checkMembershipChange(checkLog(history, observation), observation), observation);
  }
  if (seen === undefined || seen.commitIndex !== commitIndex) history = checkCommit(history, observation);
  // Entries rewritten below the commit index are compared when the server applies them again, after a restart.
  const isRewritten = comparedIndex < (seen?.commitIndex ?? 0);
  const compared = isRewritten ? comparedIndex : Math.max(comparedIndex, commitIndex);
  return withField(history, 'seen', history.seen.set(self, toLastServerState(server, ledTerm, compared)));
}

/** The last index up to which a log has not changed. */
function getUnchangedIndex(last: LastServerState | undefined, log: RaftDisk['log']): number {
  if (last === undefined) return 0;
  return last.disk.log === log ? log.lastIndex : firstDifference(last.disk.log, log) - 1;
}

function toLastServerState(server: Server, ledTerm: number, comparedIndex: number): LastServerState {
  const { disk, commitIndex, lastApplied, configuration, configurationIndex } = server;
  return { disk, commitIndex, lastApplied, ledTerm, configuration, configurationIndex, comparedIndex };
}

function forgetLeadership(history: RaftInvariantHistory, self: string): RaftInvariantHistory {
  const seen = history.seen.get(self);
  if (seen === undefined || seen.ledTerm === 0) return history;
  return withField(history, 'seen', history.seen.set(self, { ...seen, ledTerm: 0 }));
}

/** The allowed role transitions, by target role (dissertation, Figure 3.3, with the pre-vote of 9.6). */
const ALLOWED_PREVIOUS_ROLES: { readonly [role: string]: readonly string[] } = {
  follower: ['', 'off', 'preCandidate', 'candidate', 'leader'],
  preCandidate: ['follower', 'candidate'],
  candidate: ['follower', 'preCandidate'],
  leader: ['candidate'],
};

function checkRole(history: RaftInvariantHistory, entry: RaftTraceEntry<'stateEntered'>): RaftInvariantHistory {
  const { state: to, from } = entry.data;
  if (ALLOWED_PREVIOUS_ROLES[to]?.includes(from) === true) return history;
  return recordViolation(
    history,
    'rolesFollowTheRules',
    entry,
    `${formatServerNameCapitalized(entry.address)} has changed directly from ${from} to ${to}.`,
  );
}
