import { BROKER } from '../../jobs/addresses.ts';
import type { ImageWorkItem } from '../../jobs/workItem.ts';
import { getDataOrDisk, getProcess, getProcesses } from '../../kernel/processLookup.ts';
import type { Address, EntryOf, ProcessOf, TraceEntry } from '../../kernel/types.ts';
import type { Chronicle } from '../../telling/chronicle.ts';
import { emptyQueue } from './protocol/broker.ts';
import type { BrokerDisk, ImageWorker, QueueMessage } from './protocol/index.ts';
import type { WorkQueue } from './types.ts';

/* Queries for the "Why?" explanations, over trace entries and the final process states. */

/** A trace entry about one job. */
export type JobEntry = Extract<TraceEntry<WorkQueue>, { data: { itemId: number } }>;

export type WorkerProcess = ProcessOf<WorkQueue, 'worker'>;

export const itemOf = ({ data }: JobEntry): number => data.itemId;
export const about = (itemId: number) => (entry: JobEntry) => itemOf(entry) === itemId;

/** The queue, from the broker's disk while it is crashed. */
export const queueOf = ({ run }: Chronicle<WorkQueue>): BrokerDisk =>
  getDataOrDisk(getProcess(run.end, BROKER)) ?? emptyQueue();

export const workersOf = ({ run }: Chronicle<WorkQueue>): readonly WorkerProcess[] => getProcesses(run.end, 'worker');

/** The delivery that a worker works on; undefined if it has none, or is down. */
export function holdingOf(worker: WorkerProcess | undefined): ImageWorker['holding'] {
  if (worker === undefined || worker.status === 'crashed' || !worker.state.startsWith('working')) return undefined;
  return worker.data?.holding;
}

/** The jobs that can be delivered, the next one first. */
export const readyIn = (queue: BrokerDisk): readonly QueueMessage[] =>
  [...queue.line].map((messageId) => queue.messages.get(messageId)!);

export const groupOf = ({ item }: QueueMessage, { run }: Chronicle<WorkQueue>): number | undefined => {
  const groups = run.end.parameters.fifoGroups;
  return groups === 0 ? undefined : item.id % groups;
};

/** The hidden job of the same FIFO group that blocks this one. */
export function blockerOf(message: QueueMessage, run: Chronicle<WorkQueue>): QueueMessage | undefined {
  const group = groupOf(message, run);
  if (group === undefined) return undefined;
  return [...queueOf(run).messages.values()]
    .filter((other) => other.state !== 'ready' && groupOf(other, run) === group)
    .sort((one, other) => one.messageId - other.messageId)[0];
}

/** The start of a worker's current attempt. */
export const startOf = (
  worker: Address,
  itemId: number,
  run: Chronicle<WorkQueue>,
): EntryOf<WorkQueue, 'workStarted'> | undefined =>
  run.last('workStarted', (one) => one.address === worker && itemOf(one) === itemId);

/** Whether its file is broken, and the workers can't handle that. */
export const isBroken = ({ poison }: ImageWorkItem, { run }: Chronicle<WorkQueue>): boolean =>
  poison && !run.end.parameters.poisonMended;
