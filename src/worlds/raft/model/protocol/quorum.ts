import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Configuration, LogIndex } from './entry.ts';

/** How many of `count` are a majority: more than half. */
export function getMajoritySize(count: number): number {
  return Math.floor(count / 2) + 1;
}

/** `pending`: the missing answers can still decide. */
export type VoteOutcome = 'won' | 'lost' | 'pending';

/**
 * The state of an election. In a joint configuration, the candidate needs both majorities (dissertation §4.3). Votes
 * are looked up by voter, so a repeated answer counts once. An empty set of voters is always won.
 */
export function tallyVotes(
  configuration: Configuration,
  granted: readonly Address[],
  refused: readonly Address[],
): VoteOutcome {
  const incoming = tally(configuration.voters, granted, refused);
  if (configuration.outgoing === undefined || incoming === 'lost') return incoming;
  const outgoing = tally(configuration.outgoing, granted, refused);
  if (outgoing === 'lost') return 'lost';
  return incoming === 'won' && outgoing === 'won' ? 'won' : 'pending';
}

function tally(voters: readonly Address[], granted: readonly Address[], refused: readonly Address[]): VoteOutcome {
  if (voters.length === 0) return 'won';
  const needed = getMajoritySize(voters.length);
  // Too few have answered to decide it either way.
  if (granted.length < needed && voters.length - refused.length >= needed) return 'pending';
  let yes = 0;
  let no = 0;
  for (const voter of voters) {
    if (granted.includes(voter)) yes++;
    else if (refused.includes(voter)) no++;
  }
  if (yes >= needed) return 'won';
  return voters.length - no < needed ? 'lost' : 'pending';
}

/**
 * The highest value that a quorum has reached: the median of the voters' values. In a joint configuration it is the lower one
 * of both sets. The commit index (with `matchIndex` as values), the confirmed round and the lease use it. An empty set of
 * voters has reached every value.
 */
export function quorumValue(configuration: Configuration, valueAt: (voter: Address) => number): number {
  const value = getMedian(configuration.voters, valueAt);
  if (configuration.outgoing === undefined) return value;
  return Math.min(value, getMedian(configuration.outgoing, valueAt));
}

function getMedian(voters: readonly Address[], valueAt: (voter: Address) => number): number {
  if (voters.length === 0) return Number.POSITIVE_INFINITY;
  // Insertion sort, highest first, because the sets are small and this runs at every answer.
  const values: number[] = [];
  for (const voter of voters) {
    const value = valueAt(voter);
    let place = values.length;
    for (; place > 0 && values[place - 1]! < value; place--) values[place] = values[place - 1]!;
    values[place] = value;
  }
  return values[getMajoritySize(voters.length) - 1]!;
}

/** The index up to which a quorum holds the leader's log. */
export function quorumIndex(configuration: Configuration, matchIndexOf: (voter: Address) => LogIndex): LogIndex {
  return quorumValue(configuration, matchIndexOf);
}

/** Whether the servers for which `has` is true are a majority (of both sets, if there are two). */
export function isQuorum(configuration: Configuration, has: (voter: Address) => boolean): boolean {
  return quorumValue(configuration, (voter) => (has(voter) ? 1 : 0)) >= 1;
}
