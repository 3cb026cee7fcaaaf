import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { entryAt, queueCounts, type Server } from '../protocol/index.ts';
import { EMPTY_QUEUE, type JobQueue } from '../protocol/replicatedQueue.ts';
import type { RaftTraceEntry, RaftView } from '../types.ts';

/** Job statistics, according to the server that has applied the most entries. */
export type QueueJobStats = {
  readonly appliedIndex: number;
  /** The queue at that index. Unlike a server's copy, it never goes back after a crash. */
  readonly queue: JobQueue;
  /** How many jobs were completed, including duplicates. */
  readonly effects: number;
  /** How many times each job was done. */
  readonly timesDone: PersistentMap<number, number>;
  readonly doneTwice: number;
  /** The job of the latest duplicate. */
  readonly lastDoneTwiceId: number | undefined;
  /** How many jobs were ever added to the queue. */
  readonly queued: number;
  readonly deadLetters: number;
  /** The acknowledged jobs that were overwritten, by log index. */
  readonly lost: PersistentMap<number, number>;
};

export const EMPTY_QUEUE_JOB_STATS: QueueJobStats = {
  appliedIndex: 0,
  queue: EMPTY_QUEUE,
  effects: 0,
  timesDone: emptyMap(),
  doneTwice: 0,
  lastDoneTwiceId: undefined,
  queued: 0,
  deadLetters: 0,
  lost: emptyMap(),
};

/** Applies a server's `committed` entry. */
export function updateQueueJobStats(
  before: QueueJobStats,
  entry: RaftTraceEntry<'committed'>,
  view: RaftView,
  acknowledged: PersistentMap<number, number>,
): QueueJobStats {
  const server = getProcess(view, 'server', entry.address)?.data;
  if (server === undefined) return before;
  const checked = acknowledged.size === 0 ? before : recordLostJobs(before, entry, server, acknowledged);
  if (server.lastApplied <= checked.appliedIndex) return checked;
  const { done } = server.machine.queue;
  const { waiting, inFlight, done: doneCount, deadLetters } = queueCounts(server.machine);
  let { timesDone, doneTwice, lastDoneTwiceId, effects } = checked;
  for (; effects < done.size; effects++) {
    const { jobId } = done.get(effects)!;
    const times = (timesDone.get(jobId) ?? 0) + 1;
    if (times > 1) {
      doneTwice++;
      lastDoneTwiceId = jobId;
    }
    timesDone = timesDone.set(jobId, times);
  }
  return {
    ...checked,
    appliedIndex: server.lastApplied,
    queue: server.machine.queue,
    effects,
    timesDone,
    doneTwice,
    lastDoneTwiceId,
    queued: waiting + inFlight + doneCount + deadLetters,
    deadLetters,
  };
}

/**
 * Records indexes at which a different entry was committed in place of an acknowledged job. Ignores entries in
 * snapshots.
 */
function recordLostJobs(
  before: QueueJobStats,
  { data }: RaftTraceEntry<'committed'>,
  server: Server,
  acknowledged: PersistentMap<number, number>,
): QueueJobStats {
  let { lost } = before;
  for (let index = data.from; index <= data.to; index++) {
    const jobId = acknowledged.get(index);
    const entry = jobId === undefined ? undefined : entryAt(server.disk.log, index);
    if (jobId === undefined || entry === undefined) continue;
    const { operation } = entry.kind === 'command' ? entry.command : { operation: undefined };
    if (operation?.op !== 'submit' || operation.jobId !== jobId) lost = lost.set(index, jobId);
  }
  return lost === before.lost ? before : { ...before, lost };
}
