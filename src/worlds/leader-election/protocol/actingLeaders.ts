import type { Address, Micros, ProcessView, TraceEntry, WorldView } from '../../../kernel/types.ts';
import type { Coordinator, Token } from './types.ts';

/*
 * Which coordinators act as leader, by true simulated time, for promises and measures. No process reads this.
 */

/** A coordinator that acts as leader: since when, with which token, and the entry with which it began. */
export type Acting = {
  readonly who: Address;
  readonly token: Token;
  readonly sinceMicros: Micros;
  readonly entryId: number;
};

/** Entries after which a coordinator may have begun or ceased to act as leader. */
export const ACTING_KINDS: readonly string[] = [
  ...['started', 'restarted', 'crashed', 'paused', 'resumed', 'left'],
  ...['messageDelivered', 'timerFired', 'diskSyncHeard', 'commanded', 'parameterHeard', 'stateEntered'],
];

/** Whether an address is a coordinator's. */
export function isCoordinator(address: Address): boolean {
  return address.startsWith('coordinator-');
}

/** A coordinator's data if it thinks that it leads, paused or not; otherwise undefined. */
export function leadingData(process: ProcessView | undefined): Coordinator | undefined {
  if (process === undefined || process.status === 'crashed') return undefined;
  const data = process.data as Coordinator | undefined;
  return data?.role === 'leading' ? data : undefined;
}

/**
 * The acting leaders after an entry, in the order in which they began. A coordinator acts as leader if it thinks that it leads and
 * would write if a job came. While it is paused it can do nothing, so it acts again from the instant at which it continues. Only the
 * coordinator of the entry is checked, and the same list is returned if nothing has changed.
 */
export function followActing(before: readonly Acting[], entry: TraceEntry, view: WorldView): readonly Acting[] {
  const who = entry.address;
  if (!isCoordinator(who)) return before;
  const process = view.process(who);
  const data = process?.status === 'up' ? leadingData(process) : undefined;
  const known = before.find((one) => one.who === who);
  if (known?.token === data?.token && (known === undefined) === (data === undefined)) return before;
  if (data === undefined) return before.filter((one) => one !== known);
  const token = data.token ?? 0;
  // A leader that takes a higher token (bully algorithm) keeps its place.
  if (known !== undefined) return before.map((one) => (one === known ? { ...one, token } : one));
  return [...before, { who, token, sinceMicros: entry.atMicros, entryId: entry.id }];
}
