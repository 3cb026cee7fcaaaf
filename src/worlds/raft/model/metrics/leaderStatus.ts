import type { Address } from '#engine/simulation/kernel/types.ts';
import { getRunningServer, isFollowed, listLeaders, listServers, type Term } from '../protocol/index.ts';
import type { RaftEntryKind, RaftTraceEntry, RaftView } from '../types.ts';

/** The cluster's leadership at one instant. */
export type LeaderStatus = {
  /** The leader that a majority can follow; undefined if there is none. */
  readonly leader: Address | undefined;
  /** The term of that leader; 0 if there is none. */
  readonly term: Term;
  /** How many running servers believe that they lead, in any term. */
  readonly leaders: number;
  /** How many servers run: they are neither crashed nor paused. */
  readonly serversUp: number;
  /** A term with two leaders, which violates Election Safety; 0 if there is none. */
  readonly disputedTerm: Term;
  /**
   * How many running servers have a log that ends differently from the leader's (all of them if there is no leader).
   */
  readonly logsDiffering: number;
};

export const NO_LEADER_STATUS: LeaderStatus = {
  leader: undefined,
  term: 0,
  leaders: 0,
  serversUp: 0,
  disputedTerm: 0,
  logsDiffering: 0,
};

/** Entry kinds that can change which leader a majority can follow. */
export const LEADER_CHANGE_KINDS: readonly RaftEntryKind[] = [
  'started',
  'restarted',
  'crashed',
  'paused',
  'resumed',
  'left',
  'partitioned',
  'healed',
  'linkCut',
  'linkMended',
  'voteGranted',
  'electionStarted',
  'leaderElected',
  'steppedDown',
  'configurationChanged',
  'messageDelivered',
];

const kinds = new Set(LEADER_CHANGE_KINDS);

/**
 * Whether this entry can change the effective leader. A server that refuses its vote still learns of the newer term.
 * But without a leader a vote request changes nothing, and a large cluster sends thousands of them.
 */
export const mayChangeLeader = ({ kind, data }: RaftTraceEntry, hasLeader: boolean): boolean =>
  kind === 'messageDelivered' ? hasLeader && data.message.kind === 'requestVote' : kinds.has(kind);

/**
 * Finds the effective leader. A leader counts if it is up, and if a quorum of its configuration (including itself, if
 * it is a voter) is up, is reachable in both directions, and knows no newer term. So a leader stops counting as soon as
 * it is cut off from the majority or replaced, even if it does not know that yet.
 */
export function getLeaderStatus(view: RaftView): LeaderStatus {
  const leaders = listLeaders(view);
  const getTerm = (server: Address): Term => getRunningServer(server, view)!.disk.currentTerm;
  const followed = leaders.filter((candidate) => isFollowed(view, candidate));
  const leader = followed.reduce<Address | undefined>(
    (newest, candidate) => (newest === undefined || getTerm(candidate) > getTerm(newest) ? candidate : newest),
    undefined,
  );
  const terms = leaders.map(getTerm);
  return {
    leader,
    term: leader === undefined ? 0 : getTerm(leader),
    leaders: leaders.length,
    serversUp: listServers(view).filter((server) => getRunningServer(server, view) !== undefined).length,
    disputedTerm: terms.find((term, index) => terms.indexOf(term) !== index) ?? 0,
    logsDiffering: countDifferingLogs(leader, view),
  };
}

/** By Log Matching, two logs that end with the same index and term are identical. */
export function countDifferingLogs(leader: Address | undefined, view: RaftView): number {
  const leaderLog = leader === undefined ? undefined : getRunningServer(leader, view)!.disk.log;
  let differing = 0;
  for (const server of listServers(view)) {
    const log = getRunningServer(server, view)?.disk.log;
    if (log !== undefined && (log.lastIndex !== leaderLog?.lastIndex || log.lastTerm !== leaderLog.lastTerm))
      differing++;
  }
  return differing;
}
