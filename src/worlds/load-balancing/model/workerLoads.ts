import type { RunHistory } from '#engine/narration/runHistory.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { DISPATCHER, getCopyId, toJobId } from './protocol/index.ts';
import { toCopyId } from './protocol/job.ts';
import type { AnyEntry, Distribution, Entry } from './types.ts';

/** One worker's jobs at one moment. */
export type WorkerLoad = {
  readonly worker: Address;
  /** Its unfinished jobs, as the dispatcher counts them. */
  readonly counted: number;
  /** The start of its current job, or of a node's newest pod. */
  readonly working: Entry<'workStarted'> | undefined;
  /** The jobs that it was given and has not started, in order. */
  readonly waiting: readonly number[];
};

/**
 * Replays the trace while `isBefore` holds, and returns each worker's load then, worker 1 first. Surplus workers are
 * left out, unless they are among the first `minCount`.
 */
export function getWorkerLoads(
  run: RunHistory<Distribution>,
  isBefore: (entry: AnyEntry) => boolean,
  minCount = 0,
): readonly WorkerLoad[] {
  const queuedAt = new Map<number, Address>();
  const countedFor = new Map<number, Address>();
  const arrived = new Set<number>();
  const working = new Map<number, Entry<'workStarted'>>();
  const enqueue = (copyId: number, worker: Address) => {
    // A Map keeps the order of insertion, so this moves the copy to the end.
    queuedAt.delete(copyId);
    queuedAt.set(copyId, worker);
  };
  let count = run.recorded.scenario.parameters.workers;
  for (const entry of run.recorded.entries) {
    if (entry.atMicros > run.untilMicros || !isBefore(entry)) break;
    const { kind, address, data } = entry;
    switch (kind) {
      case 'jobDispatched':
        enqueue(getCopyId(data), data.to);
        countedFor.set(getCopyId(data), data.to);
        break;
      case 'jobStolen':
        enqueue(getCopyId(data), address);
        break;
      case 'jobLost':
        queuedAt.delete(getCopyId(data));
        break;
      case 'connectionFailed':
        queuedAt.delete(getCopyId(data));
        if (address === DISPATCHER) countedFor.delete(getCopyId(data));
        break;
      case 'slotFreed':
        countedFor.delete(getCopyId(data));
        break;
      case 'workStarted':
        queuedAt.delete(getCopyId(data));
        working.set(getCopyId(data), entry);
        break;
      case 'workFinished':
      case 'workFailed':
        working.delete(getCopyId(data));
        break;
      case 'workerRegistered':
        for (const [copyId, worker] of countedFor)
          if (data.isReplacement && worker === data.worker) countedFor.delete(copyId);
        break;
      case 'crashed':
        for (const [copyId, start] of working) if (start.address === address) working.delete(copyId);
        if (address === DISPATCHER) countedFor.clear();
        // A copy that is still in flight survives the crash.
        for (const [copyId, worker] of queuedAt) if (worker === address && arrived.has(copyId)) queuedAt.delete(copyId);
        break;
      case 'messageDropped':
        if (data.message.kind === 'job') queuedAt.delete(toCopyId(data.message.job.id, data.message.job.attempt));
        break;
      case 'parameterChanged':
        if (data.name === 'workers') count = data.value;
        break;
      case 'messageDelivered': {
        const { message, from } = data;
        if (message.kind === 'job') arrived.add(toCopyId(message.job.id, message.job.attempt));
        if (message.kind === 'finished') countedFor.delete(getCopyId(message));
        if (message.kind === 'moved')
          for (const copyId of message.itemIds) if (countedFor.has(copyId)) countedFor.set(copyId, from);
        break;
      }
    }
  }
  return Array.from({ length: Math.max(count, minCount) }, (_, index) => {
    const worker = createAddress('worker', index + 1);
    const jobsIn = (workerByCopy: ReadonlyMap<number, Address>) =>
      [...workerByCopy].flatMap(([copyId, at]) => (at === worker ? [toJobId(copyId)] : []));
    return {
      worker,
      counted: jobsIn(countedFor).length,
      working: [...working.values()].findLast(({ address }) => address === worker),
      waiting: jobsIn(queuedAt),
    };
  });
}
