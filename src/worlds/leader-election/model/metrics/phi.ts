import { readElapsed } from '#engine/simulation/kernel/processClock.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Clock, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import { ACTING_KINDS, isCoordinator } from '../protocol/actingLeaders.ts';
import { getPhi } from '../protocol/detector.ts';
import type { Coordinator, Detector } from '../protocol/types.ts';
import type { Entry, Kind, View } from '../types.ts';

/** The coordinators that monitor a leader's heartbeats, each with its failure detector and local clock. */
export type Observers = { readonly [observer: Address]: { readonly detector: Detector; readonly clock: Clock } };

/** The suspicion level φ by observer. */
export type PhiByObserver = { readonly [observer: Address]: number };

/** Entry kinds after which a coordinator may have received a heartbeat, or stopped monitoring. */
export const OBSERVER_KINDS: readonly Kind[] = [...ACTING_KINDS, 'skewed'];

/** Applies a trace entry. Only the coordinator at the entry's address can have changed. */
export function updateObservers(before: Observers, entry: Entry, view: View): Observers {
  const { address } = entry;
  if (!isCoordinator(address)) return before;
  const process = getProcess(view, 'coordinator', address);
  const data = process?.status === 'up' ? process.data : undefined;
  const known = before[address];
  if (process === undefined || data === undefined || !isMonitoring(data)) {
    if (known === undefined) return before;
    const { [address]: _, ...others } = before;
    return others;
  }
  const { clock } = process;
  const { detector } = data;
  if (known?.detector === detector && known.clock === clock) return before;
  return { ...before, [address]: { detector, clock } };
}

/** A leader doesn't monitor heartbeats. With a lock service, nobody does. */
function isMonitoring({ role, detector }: Coordinator): boolean {
  return role !== 'leading' && detector.watched !== undefined && detector.lastHeardMicros !== undefined;
}

/** Every observer's φ at the given true simulated time. */
export function getPhiByObserver(observers: Observers, atMicros: Micros, parameters: Params): PhiByObserver {
  const phi: { [observer: Address]: number } = {};
  for (const observer of Object.keys(observers)) {
    const { detector, clock } = observers[observer]!;
    phi[observer] = getPhi(detector, readElapsed(clock, atMicros), parameters);
  }
  return phi;
}
