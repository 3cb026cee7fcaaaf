import type { Address } from '../../../kernel/types.ts';
import { isFollowed, leadersOf, serversOf, serverUp, type Term } from '../protocol/index.ts';
import type { RaftEntryKind, RaftTraceEntry, RaftView } from '../types.ts';

/** The leader at one moment. */
export type Reign = {
  /** The leader that a majority can follow; undefined if there is none. */
  readonly leader: Address | undefined;
  /** The term of that leader; 0 if there is none. */
  readonly term: Term;
  /** How many servers that are up believe that they lead, whatever their terms. */
  readonly leaders: number;
  /** A term in which two servers lead, against the rule of Raft; 0 if there is none. */
  readonly disputedTerm: Term;
  /** How many servers that are up have a log that ends differently from the leader's (all of them, without one). */
  readonly logsDiffering: number;
};

export const NO_REIGN: Reign = { leader: undefined, term: 0, leaders: 0, disputedTerm: 0, logsDiffering: 0 };

/** The kinds of entry that can change which leader a majority can follow. */
export const REIGN_KINDS: readonly RaftEntryKind[] = [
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

const kinds = new Set(REIGN_KINDS);

/**
 * Whether an entry can do so. A server that refuses its vote has heard of the newer term all the same; but where nobody leads,
 * a request for a vote changes nothing, and a large cluster sends thousands.
 */
export const mayEndReign = ({ kind, data }: RaftTraceEntry, hasLeader: boolean): boolean =>
  kind === 'messageDelivered' ? hasLeader && data.message.kind === 'requestVote' : kinds.has(kind);

/**
 * The current leader. A leader counts if it is up, and if a quorum of its configuration (including itself, if it has a vote)
 * is up, can be reached in both directions, and knows no newer term. So a leader no longer counts when it is cut off from the
 * majority or has been replaced, even if it does not know that yet. From that moment on, the cluster has no leader.
 */
export function reignOf(view: RaftView): Reign {
  const leaders = leadersOf(view);
  const termOf = (server: Address): Term => serverUp(server, view)!.disk.currentTerm;
  const followed = leaders.filter((one) => isFollowed(view, one));
  const leader = followed.reduce<Address | undefined>(
    (newest, one) => (newest === undefined || termOf(one) > termOf(newest) ? one : newest),
    undefined,
  );
  const terms = leaders.map(termOf);
  return {
    leader,
    term: leader === undefined ? 0 : termOf(leader),
    leaders: leaders.length,
    disputedTerm: terms.find((term, place) => terms.indexOf(term) !== place) ?? 0,
    logsDiffering: countDiffering(leader, view),
  };
}

/** By Log Matching, two logs that end with the same index and term are the same. */
export function countDiffering(leader: Address | undefined, view: RaftView): number {
  const end = leader === undefined ? undefined : serverUp(leader, view)!.disk.log;
  let differing = 0;
  for (const server of serversOf(view)) {
    const log = serverUp(server, view)?.disk.log;
    if (log !== undefined && (log.lastIndex !== end?.lastIndex || log.lastTerm !== end.lastTerm)) differing++;
  }
  return differing;
}
