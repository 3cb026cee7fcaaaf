import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { compareAddresses } from '#engine/simulation/kernel/addresses.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { DISPATCHER, getWorkerNumber, isEjected } from '../protocol/index.ts';
import { hasJob } from '../protocol/worker.ts';
import type { Distribution, View } from '../types.ts';

/** A shorter imbalance doesn't count. */
const MAX_IMBALANCE_MICROS = msToMicros(3_000);

/** An idle worker, and another with queued jobs. */
type Imbalance = { readonly idle: Address; readonly busy: Address };
type Since = Imbalance & { readonly atMicros: Micros; readonly entryId: number };

/** Updated incrementally, so that the cost of an event doesn't grow with the number of workers. */
type Workers = { readonly idle: PersistentMap<Address, true>; readonly busy: PersistentMap<Address, true> };
type State = Workers & { readonly since?: Since; readonly first?: Since };

const NONE: Workers = { idle: emptyMap(), busy: emptyMap() };

/** No worker stays idle for long while a job is queued at another. */
export const noIdleBesideQueue: Checker<State, Distribution> = {
  id: 'noIdleBesideQueue',
  title: 'No idle worker while jobs wait',
  sentence: 'No worker is idle for 3 seconds while a job waits for another worker.',
  entryKinds: [
    'workStarted',
    'workFinished',
    'workFailed',
    'messageDelivered',
    'parameterChanged',
    'started',
    'restarted',
    'terminated',
    'left',
    'crashed',
    'paused',
    'resumed',
    'stateEntered',
    'workerReady',
    'breakerOpened',
    'breakerClosed',
    'workerTakenOut',
    'workerTakenBack',
    'workerReplaced',
  ],
  start: NONE,
  step(state, { kind, address, atMicros, id: entryId, data }, view) {
    const { first, since } = state;
    if (first) return state;
    if (since && atMicros - since.atMicros >= MAX_IMBALANCE_MICROS) return { ...state, first: since };
    // A crashed dispatcher forgets which workers it had ejected.
    const affectsAll = kind === 'parameterChanged' || (kind === 'crashed' && address === DISPATCHER);
    const workers = affectsAll
      ? view.addresses().reduce((all, worker) => reclassify(all, worker, view), NONE)
      : reclassify(state, 'worker' in data ? data.worker : address, view);
    if (workers === state) return state;
    const { idle, busy } = workers;
    if (idle.size === 0 || busy.size === 0) return { idle, busy };
    return {
      idle,
      busy,
      since: since ?? { idle: getFirstAddress(idle), busy: getFirstAddress(busy), atMicros, entryId },
    };
  },
  verdict({ first, since }, { atMicros: endMicros }) {
    const found = first ?? (since && endMicros - since.atMicros >= MAX_IMBALANCE_MICROS ? since : undefined);
    if (found === undefined) return { kind: 'kept' };
    const { idle, busy, atMicros, entryId } = found;
    return {
      kind: 'broken',
      atMicros: atMicros + MAX_IMBALANCE_MICROS,
      entryId,
      because: `For 3 seconds there was always a worker with nothing to do, first ${idle}, while jobs waited for ${busy}.`,
    };
  },
};

/** Updates both sets for one address. Returns the same object if nothing changed. */
function reclassify(workers: Workers, address: Address, view: View): Workers {
  const process = getProcess(view, 'worker', address);
  const data = process?.data;
  const isBusy = data !== undefined && data.queue.size > 0;
  const isIdle =
    data !== undefined &&
    !isBusy &&
    !hasJob(data) &&
    process!.status === 'up' &&
    process!.termination === undefined &&
    process!.state !== 'preStop' &&
    process!.state !== 'starting' &&
    getWorkerNumber(address) <= view.parameters.workers &&
    !isExempt(address, view);
  if (isIdle === workers.idle.has(address) && isBusy === workers.busy.has(address)) return workers;
  const withMembership = (map: PersistentMap<Address, true>, isMember: boolean) =>
    isMember ? map.set(address, true) : map.delete(address);
  return { idle: withMembership(workers.idle, isIdle), busy: withMembership(workers.busy, isBusy) };
}

/** A worker that is starting or ejected doesn't count as idle. */
function isExempt(address: Address, view: View): boolean {
  const dispatcher = getProcess(view, DISPATCHER)?.data;
  const worker = getWorkerNumber(address);
  if (dispatcher === undefined) return false;
  return (
    (dispatcher.starting.includes(worker) && view.process(address)!.state !== 'idle') || isEjected(dispatcher, worker)
  );
}

const getFirstAddress = (workers: PersistentMap<Address, true>): Address =>
  [...workers].map(([address]) => address).reduce((a, b) => (compareAddresses(b, a) < 0 ? b : a));
