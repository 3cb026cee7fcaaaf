import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros, ProcessOf } from '#engine/simulation/kernel/types.ts';
import type { Entry, Kind, LeaderElection, View } from '../types.ts';
import type { Token } from './messages.ts';
import type { Coordinator } from './types.ts';

/*
 * Tracks which coordinators act as leader in true simulated time, for invariants and metrics. No process reads this.
 */

/** A coordinator that acts as leader, with its token, and the time and trace entry at which it started. */
export type ActingLeader = {
  readonly who: Address;
  readonly token: Token;
  readonly sinceMicros: Micros;
  readonly entryId: number;
};

/** Entry kinds after which a coordinator may have started or stopped acting as leader. */
export const ACTING_KINDS: readonly Kind[] = [
  'started',
  'restarted',
  'crashed',
  'paused',
  'resumed',
  'left',
  'messageDelivered',
  'timerFired',
  'diskSyncHeard',
  'commanded',
  'parameterHeard',
  'stateEntered',
];

export function isCoordinator(address: Address): boolean {
  return address.startsWith('coordinator-');
}

/** A coordinator's data if it believes that it is the leader, even while paused. */
export function getLeaderData(process: ProcessOf<LeaderElection, 'coordinator'> | undefined): Coordinator | undefined {
  return process?.data?.role === 'leading' ? process.data : undefined;
}

/**
 * The acting leaders after an entry, in the order in which they started. A coordinator acts as leader if it believes
 * that it leads and would write if a job arrived, so a paused one doesn't act until it resumes. Only the coordinator at
 * the entry's address is checked. Returns the same array if nothing changed.
 */
export function updateActingLeaders(
  before: readonly ActingLeader[],
  entry: Entry,
  view: View,
): readonly ActingLeader[] {
  const who = entry.address;
  if (!isCoordinator(who)) return before;
  const process = getProcess(view, 'coordinator', who);
  const data = process?.status === 'up' ? getLeaderData(process) : undefined;
  const known = before.find((leader) => leader.who === who);
  if (known?.token === data?.token && (known === undefined) === (data === undefined)) return before;
  if (data === undefined) return before.filter((leader) => leader !== known);
  const token = data.token ?? 0;
  // A leader that takes a higher token (bully algorithm) keeps its position in the list.
  if (known !== undefined) return before.map((leader) => (leader === known ? { ...leader, token } : leader));
  return [...before, { who, token, sinceMicros: entry.atMicros, entryId: entry.id }];
}
