import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import { emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { VISIBILITY_TIMEOUT_REASON } from '../../../common/model/workItem.ts';
import type { LogIndex } from './entry.ts';

/*
 * The work queue that the cluster replicates. Every job is in exactly one place: waiting, in flight, done, or in the
 * dead-letter queue. It uses only the times in the commands, so all servers that applied the same commands have the same queue.
 */

/** A job in the queue. */
export type QueuedJob = {
  /** The index of the entry that submitted it. It identifies the job even if the same `jobId` was submitted twice. */
  readonly position: LogIndex;
  readonly jobId: number;
  /** How many times it was delivered. */
  readonly receiveCount: number;
};

/** A job that a worker has. The queue keeps it, but hides it from the other workers. */
export type JobInFlight = QueuedJob & {
  /** The index of the entry that delivered it. Only this receipt can complete or return the job. */
  readonly receipt: LogIndex;
  readonly holder: Address;
  /** The first command at or after this time makes the job visible again. It is the leader's time, as written in the log. */
  readonly visibleAtMicros: Micros;
};

/** A completed job, and the worker that did it. */
export type DoneJob = QueuedJob & { readonly by: Address };

/** A job in the dead-letter queue, and the reason. */
export type DeadLetter = QueuedJob & { readonly reason: string };

export type JobQueue = {
  /** In the order of delivery. A job that comes back is added at the end. */
  readonly waiting: PersistentDeque<QueuedJob>;
  /** By position. */
  readonly inFlight: PersistentMap<LogIndex, JobInFlight>;
  /** The earliest `visibleAtMicros` of all jobs in flight; undefined if there are none. */
  readonly nextVisibleMicros: Micros | undefined;
  /** In the order of completion. */
  readonly done: ChunkedVector<DoneJob>;
  readonly deadLetters: ChunkedVector<DeadLetter>;
  /** The job of each idempotency key. Keys are never deleted (a real queue keeps them for minutes or days). */
  readonly positionsByKey: PersistentMap<string, LogIndex>;
};

export const EMPTY_QUEUE: JobQueue = {
  waiting: emptyDeque(),
  inFlight: emptyMap(),
  nextVisibleMicros: undefined,
  done: emptyVector(),
  deadLetters: emptyVector(),
  positionsByKey: emptyMap(),
};

function copyQueue(queue: JobQueue): MutableCopy<JobQueue> {
  const { waiting, inFlight, nextVisibleMicros, done, deadLetters, positionsByKey } = queue;
  return { waiting, inFlight, nextVisibleMicros, done, deadLetters, positionsByKey };
}

/** How many jobs are in each place. The sum is the number of all jobs that were ever submitted. */
export type QueueCounts = {
  readonly waiting: number;
  readonly inFlight: number;
  readonly done: number;
  readonly deadLetters: number;
};

export function countJobs(queue: JobQueue): QueueCounts {
  const { waiting, inFlight, done, deadLetters } = queue;
  return { waiting: waiting.size, inFlight: inFlight.size, done: done.size, deadLetters: deadLetters.size };
}

/** Adds a job at the end of the queue, unless there was one with the same key. */
export function submitJob(
  queue: JobQueue,
  jobId: number,
  idempotencyKey: string | undefined,
  index: LogIndex,
): { readonly queue: JobQueue; readonly position: LogIndex; readonly isDuplicate: boolean } {
  const known = idempotencyKey === undefined ? undefined : queue.positionsByKey.get(idempotencyKey);
  if (known !== undefined) return { queue, position: known, isDuplicate: true };
  const next = copyQueue(queue);
  next.waiting = queue.waiting.pushBack({ position: index, jobId, receiveCount: 0 });
  if (idempotencyKey !== undefined) next.positionsByKey = queue.positionsByKey.set(idempotencyKey, index);
  return { queue: next, position: index, isDuplicate: false };
}

/** Delivers the first waiting job and hides it until `visibleAtMicros`; `job` is undefined if none is waiting. */
export function deliverJob(
  queue: JobQueue,
  holder: Address,
  visibleAtMicros: Micros,
  index: LogIndex,
): { readonly queue: JobQueue; readonly job: JobInFlight | undefined } {
  const popped = queue.waiting.popFront();
  if (popped === undefined) return { queue, job: undefined };
  const [{ position, jobId, receiveCount }, waiting] = popped;
  const job: JobInFlight = {
    position,
    jobId,
    receiveCount: receiveCount + 1,
    receipt: index,
    holder,
    visibleAtMicros,
  };
  const next = copyQueue(queue);
  next.waiting = waiting;
  next.inFlight = queue.inFlight.set(position, job);
  next.nextVisibleMicros = Math.min(queue.nextVisibleMicros ?? visibleAtMicros, visibleAtMicros);
  return { queue: next, job };
}

/** Completes a job. Returns the same queue if the receipt is out of date. */
export function completeJob(queue: JobQueue, position: LogIndex, receipt: LogIndex): JobQueue {
  const job = findInFlight(queue, position, receipt);
  if (job === undefined) return queue;
  const { jobId, receiveCount, holder } = job;
  const next = withoutInFlight(queue, job);
  next.done = queue.done.append({ position, jobId, receiveCount, by: holder });
  return next;
}

/**
 * Takes a job back. After `maxReceiveCount` deliveries (0: no limit) it goes to the dead-letter queue. Returns the same queue
 * if the receipt is out of date.
 */
export function failJob(
  queue: JobQueue,
  position: LogIndex,
  receipt: LogIndex,
  reason: string,
  maxReceiveCount: number,
): JobQueue {
  const job = findInFlight(queue, position, receipt);
  return job === undefined ? queue : requeue(queue, job, reason, maxReceiveCount);
}

/** Takes back every job whose visibility timeout has ended by `atMicros`, the earliest first, then by position. */
export function requeueExpired(queue: JobQueue, atMicros: Micros, maxReceiveCount: number): JobQueue {
  if (queue.nextVisibleMicros === undefined || queue.nextVisibleMicros > atMicros) return queue;
  const due: JobInFlight[] = [];
  queue.inFlight.forEach((job) => {
    if (job.visibleAtMicros <= atMicros) due.push(job);
  });
  due.sort((a, b) => a.visibleAtMicros - b.visibleAtMicros || a.position - b.position);
  return due.reduce((rest, job) => requeue(rest, job, VISIBILITY_TIMEOUT_REASON, maxReceiveCount), queue);
}

/** The earliest time at which one of these jobs becomes visible; undefined if there are none. */
export function earliestVisible(inFlight: PersistentMap<LogIndex, JobInFlight>): Micros | undefined {
  let earliest: Micros | undefined;
  inFlight.forEach(({ visibleAtMicros }) => {
    if (earliest === undefined || visibleAtMicros < earliest) earliest = visibleAtMicros;
  });
  return earliest;
}

function findInFlight(queue: JobQueue, position: LogIndex, receipt: LogIndex): JobInFlight | undefined {
  const job = queue.inFlight.get(position);
  return job?.receipt === receipt ? job : undefined;
}

/** A returning job goes to the end of the queue, so that it can't block the others. */
function requeue(queue: JobQueue, job: JobInFlight, reason: string, maxReceiveCount: number): JobQueue {
  const { position, jobId, receiveCount } = job;
  const next = withoutInFlight(queue, job);
  if (maxReceiveCount > 0 && receiveCount >= maxReceiveCount) {
    next.deadLetters = queue.deadLetters.append({ position, jobId, receiveCount, reason });
  } else next.waiting = queue.waiting.pushBack({ position, jobId, receiveCount });
  return next;
}

function withoutInFlight(queue: JobQueue, job: JobInFlight): MutableCopy<JobQueue> {
  const next = copyQueue(queue);
  next.inFlight = queue.inFlight.delete(job.position);
  if (job.visibleAtMicros === queue.nextVisibleMicros) next.nextVisibleMicros = earliestVisible(next.inFlight);
  return next;
}
