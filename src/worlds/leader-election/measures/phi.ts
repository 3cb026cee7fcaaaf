import { readElapsed } from '../../../kernel/clock.ts';
import { getProcess } from '../../../kernel/processLookup.ts';
import type { Address, Clock, Micros } from '../../../kernel/types.ts';
import type { Params } from '../parameters.ts';
import { ACTING_KINDS, isCoordinator } from '../protocol/actingLeaders.ts';
import { getPhi } from '../protocol/detector.ts';
import type { Coordinator, Detector } from '../protocol/types.ts';
import type { Entry, Kind, View } from '../types.ts';

/** Coordinators that are listening for a leader's heartbeats, each with its failure detector and its own clock. */
export type Observers = { readonly [observer: Address]: { readonly detector: Detector; readonly clock: Clock } };

/** The suspicion level φ by observer. */
export type Phi = { readonly [observer: Address]: number };

/** Entries after which a coordinator may have heard a heartbeat, or may have stopped listening. */
export const OBSERVER_KINDS: readonly Kind[] = [...ACTING_KINDS, 'skewed'];

/** After an entry. Only the coordinator that the entry is about can have changed. */
export function followObservers(before: Observers, entry: Entry, view: View): Observers {
  const { address } = entry;
  if (!isCoordinator(address)) return before;
  const process = getProcess(view, 'coordinator', address);
  const data = process?.status === 'up' ? process.data : undefined;
  const known = before[address];
  if (process === undefined || data === undefined || !isListening(data)) {
    if (known === undefined) return before;
    const { [address]: _, ...others } = before;
    return others;
  }
  const { clock } = process;
  const { detector } = data;
  if (known?.detector === detector && known.clock === clock) return before;
  return { ...before, [address]: { detector, clock } };
}

/** A leader doesn't listen for heartbeats. With a lock service, nobody does. */
function isListening({ role, detector }: Coordinator): boolean {
  return role !== 'leading' && detector.watched !== undefined && detector.lastHeardMicros !== undefined;
}

/** φ of every observer at a true instant. */
export function phiAtMicros(observers: Observers, atMicros: Micros, parameters: Params): Phi {
  const phi: { [observer: Address]: number } = {};
  for (const observer of Object.keys(observers)) {
    const { detector, clock } = observers[observer]!;
    phi[observer] = getPhi(detector, readElapsed(clock, atMicros), parameters);
  }
  return phi;
}
