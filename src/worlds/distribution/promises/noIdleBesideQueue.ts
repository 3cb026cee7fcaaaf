import { compareAddresses, parseAddress } from '../../../kernel/addresses.ts';
import { emptyMap, type PersistentMap } from '../../../kernel/persistentMap.ts';
import { microsOfMs } from '../../../kernel/time.ts';
import type { Address, Micros, WorldView } from '../../../kernel/types.ts';
import type { Watcher } from '../../../promises/promise.ts';
import { DISPATCHER, type DispatcherData, isEjected, type WorkerData } from '../protocol/index.ts';

/** Idle and queued beside one another for this long is no passing moment. */
const MOST_MICROS = microsOfMs(3_000);

/** A worker with nothing to do beside one with waiting jobs. */
type Uneven = { readonly idle: Address; readonly busy: Address };
type Since = Uneven & { readonly atMicros: Micros; readonly entryId: number };

/** Kept from event to event, because a look at every worker would make events dearer the more workers there are. */
type Workers = { readonly idle: PersistentMap<Address, true>; readonly busy: PersistentMap<Address, true> };
type State = Workers & { readonly since?: Since; readonly first?: Since };

const NONE: Workers = { idle: emptyMap(), busy: emptyMap() };

/** No worker has nothing to do for long while a job waits for another one. */
export const noIdleBesideQueue: Watcher<State> = {
  id: 'noIdleBesideQueue',
  title: 'No worker idles beside a queue',
  sentence: 'No worker has nothing to do for 3 seconds while a job waits for another worker.',
  hears: [
    ...['workStarted', 'workFinished', 'workFailed', 'messageDelivered', 'parameterChanged'],
    ...['started', 'restarted', 'left', 'crashed', 'paused', 'resumed', 'workerReady'],
    ...['breakerOpened', 'breakerClosed', 'workerTakenOut', 'workerTakenBack'],
  ],
  start: NONE,
  step(state, { kind, address, atMicros, id: entryId, data }, view) {
    const { first, since } = state;
    if (first) return state;
    if (since && atMicros - since.atMicros >= MOST_MICROS) return { ...state, first: since };
    // A dispatcher that crashes forgets who gets no jobs.
    const isOfAll = kind === 'parameterChanged' || (kind === 'crashed' && address === DISPATCHER);
    const workers = isOfAll
      ? view.addresses().reduce((all, one) => look(all, one, view), NONE)
      : look(state, (data.worker as Address | undefined) ?? address, view);
    if (workers === state) return state;
    const { idle, busy } = workers;
    if (idle.size === 0 || busy.size === 0) return { idle, busy };
    return { idle, busy, since: since ?? { idle: firstOf(idle), busy: firstOf(busy), atMicros, entryId } };
  },
  verdict({ first, since }, { atMicros: endMicros }) {
    const found = first ?? (since && endMicros - since.atMicros >= MOST_MICROS ? since : undefined);
    if (found === undefined) return { kind: 'kept' };
    const { idle, busy, atMicros, entryId } = found;
    return {
      kind: 'broken',
      atMicros: atMicros + MOST_MICROS,
      entryId,
      because: `For 3 seconds there was always a worker with nothing to do, first ${idle}, while jobs waited for ${busy}.`,
    };
  },
};

/** The same workers after a look at one address. */
function look(workers: Workers, address: Address, view: WorldView): Workers {
  const process = view.process(address);
  const data = process?.kind === 'worker' ? (process.data as WorkerData | undefined) : undefined;
  const isBusy = data !== undefined && data.queue.size > 0;
  const isIdle =
    data !== undefined &&
    !isBusy &&
    data.working === undefined &&
    process!.status === 'up' &&
    parseAddress(address).number! <= (view.parameters.workers as number) &&
    !isLeftOut(address, view);
  if (isIdle === workers.idle.has(address) && isBusy === workers.busy.has(address)) return workers;
  const marked = (map: PersistentMap<Address, true>, is: boolean) =>
    is ? map.set(address, true) : map.delete(address);
  return { idle: marked(workers.idle, isIdle), busy: marked(workers.busy, isBusy) };
}

/** Nobody can expect work of those that are only starting, or that get none. */
function isLeftOut(address: Address, view: WorldView): boolean {
  const dispatcher = view.process(DISPATCHER)?.data as DispatcherData | undefined;
  const worker = parseAddress(address).number!;
  if (dispatcher === undefined) return false;
  return (
    (dispatcher.starting.includes(worker) && view.process(address)!.state !== 'idle') || isEjected(dispatcher, worker)
  );
}

const firstOf = (workers: PersistentMap<Address, true>): Address =>
  [...workers].map(([address]) => address).reduce((a, b) => (compareAddresses(b, a) < 0 ? b : a));
