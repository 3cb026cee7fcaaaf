import { getProcess } from '../../../kernel/processLookup.ts';
import type { Address, Micros, ProcessOf } from '../../../kernel/types.ts';
import type { Entry, Kind, LeaderElection, View } from '../types.ts';
import type { Token } from './messages.ts';
import type { Coordinator } from './types.ts';

/*
 * Which coordinators act as leader, by true simulated time, for invariants and metrics. No process reads this.
 */

/** A coordinator that acts as leader: since when, with which token, and the entry with which it began. */
export type ActingLeader = {
  readonly who: Address;
  readonly token: Token;
  readonly sinceMicros: Micros;
  readonly entryId: number;
};

/** Entries after which a coordinator may have begun or ceased to act as leader. */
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

/** Whether an address is a coordinator's. */
export function isCoordinator(address: Address): boolean {
  return address.startsWith('coordinator-');
}

/** A coordinator's data if it thinks that it leads, paused or not. */
export function getLeaderData(process: ProcessOf<LeaderElection, 'coordinator'> | undefined): Coordinator | undefined {
  return process?.data?.role === 'leading' ? process.data : undefined;
}

/**
 * The acting leaders after an entry, in the order in which they began. A coordinator acts as leader if it thinks that it leads and
 * would write if a job came. While it is paused it can do nothing, so it acts again from the instant at which it continues. Only the
 * coordinator of the entry is checked, and the same list is returned if nothing has changed.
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
  const known = before.find((one) => one.who === who);
  if (known?.token === data?.token && (known === undefined) === (data === undefined)) return before;
  if (data === undefined) return before.filter((one) => one !== known);
  const token = data.token ?? 0;
  // A leader that takes a higher token (bully algorithm) keeps its place.
  if (known !== undefined) return before.map((one) => (one === known ? { ...one, token } : one));
  return [...before, { who, token, sinceMicros: entry.atMicros, entryId: entry.id }];
}
