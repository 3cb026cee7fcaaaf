import type { EntryIndex } from '#engine/narration/entryIndex.ts';
import type { RunHistory } from '#engine/narration/runHistory.ts';
import { getDataOrDisk, getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, EntryOf, ProcessOf, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import type { ImageWorkItem } from '../../common/model/workItem.ts';
import { emptyQueue, getDeliveryOrder } from '../model/protocol/broker.ts';
import type { BrokerDisk, ImageWorker, QueueMessage } from '../model/protocol/index.ts';
import type { WorkQueue } from '../model/types.ts';

/* Queries for the "Why?" explanations, over trace entries and the final process states. */

/** A trace entry about one job. */
export type JobEntry = Extract<TraceEntry<WorkQueue>, { data: { itemId: number } }>;

export type WorkerProcess = ProcessOf<WorkQueue, 'worker'>;

export const getItemId = ({ data }: JobEntry): number => data.itemId;
export const isAboutItem = (itemId: number) => (entry: JobEntry) => getItemId(entry) === itemId;

/** The queue, from the broker's disk while it is crashed. */
export const getQueue = ({ recorded }: RunHistory<WorkQueue>): BrokerDisk =>
  getDataOrDisk(getProcess(recorded.end, BROKER)) ?? emptyQueue();

export const getWorkers = ({ recorded }: RunHistory<WorkQueue>): readonly WorkerProcess[] =>
  getProcesses(recorded.end, 'worker');

/** The delivery that a worker works on; undefined if it has none, or is down. */
export function getHeldJob(worker: WorkerProcess | undefined): ImageWorker['holding'] {
  if (worker === undefined || worker.status === 'crashed' || !worker.state.startsWith('working')) return undefined;
  return worker.data?.holding;
}

/** The jobs that can be delivered, the next one first. */
export function getReadyMessages(run: RunHistory<WorkQueue>): readonly QueueMessage[] {
  const queue = getQueue(run);
  return [...getDeliveryOrder(queue, run.recorded.end.parameters)].map((messageId) => queue.messages.get(messageId)!);
}

const getFifoGroup = ({ item }: QueueMessage, { recorded }: RunHistory<WorkQueue>): number | undefined => {
  const groups = recorded.end.parameters.fifoGroups;
  return groups === 0 ? undefined : item.id % groups;
};

/** The hidden job of the same FIFO group that blocks this one. */
export function findBlocker(message: QueueMessage, run: RunHistory<WorkQueue>): QueueMessage | undefined {
  const group = getFifoGroup(message, run);
  if (group === undefined) return undefined;
  return [...getQueue(run).messages.values()]
    .filter((other) => other.state !== 'ready' && getFifoGroup(other, run) === group)
    .sort((a, b) => a.messageId - b.messageId)[0];
}

/** The start of a worker's current attempt. */
export const findAttemptStart = (
  worker: Address,
  itemId: number,
  run: RunHistory<WorkQueue>,
): EntryOf<WorkQueue, 'workStarted'> | undefined =>
  run.last('workStarted', (entry) => entry.address === worker && getItemId(entry) === itemId);

/** The start of the attempt that a worker was running just before an entry; by default, now. */
export function findRunningAttempt(
  worker: Address,
  run: EntryIndex<WorkQueue>,
  beforeId = Number.POSITIVE_INFINITY,
): EntryOf<WorkQueue, 'workStarted'> | undefined {
  const last = run.last(
    ['workStarted', 'workFinished', 'workFailed', 'workInterrupted', 'crashed'],
    ({ address, id }) => address === worker && id < beforeId,
  );
  return last?.kind === 'workStarted' ? last : undefined;
}

/** The latest signal that a worker has ignored, unless it has gone down since. */
export function findIgnoredSignal(
  worker: Address,
  run: EntryIndex<WorkQueue>,
): EntryOf<WorkQueue, 'signalIgnored'> | undefined {
  const last = run.last(['signalIgnored', 'crashed', 'left'], ({ address }) => address === worker);
  return last?.kind === 'signalIgnored' ? last : undefined;
}

/** Whether its file is broken, and the workers can't handle that. */
export const isBroken = ({ poison }: ImageWorkItem, { recorded }: RunHistory<WorkQueue>): boolean =>
  poison && !recorded.end.parameters.poisonMended;
