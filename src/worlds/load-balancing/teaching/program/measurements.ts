import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { CallOutcome, PendingCall } from '#engine/simulation/programs/protocol.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import { DISPATCHER } from '../../model/protocol/addresses.ts';
import type { Distribution } from '../../model/types.ts';

/* Counts a run's jobs and calls, from the same entries as the picture's piles and lanes. */

export type Run = RecordedRun<Distribution>;

/** A job is late if its client has waited for longer. */
export const LATE_MS = 5_000;

/** What the picture has shown by that moment. */
export const truncateRun = (run: Run, untilMicros: Micros): Run => ({
  ...run,
  entries: run.entries.filter(({ atMicros }) => atMicros <= untilMicros),
});

/** The time of something that never happens is infinite. */
export type JobTimes = {
  readonly id: number;
  readonly createdMicros: Micros;
  readonly lateMicros: Micros;
  readonly rejectedMicros: Micros;
  readonly timedOutMicros: Micros;
};

export function listJobs(run: Run): readonly JobTimes[] {
  const getTimes = (kind: 'clientAnswered' | 'jobRefused' | 'clientGaveUp') =>
    new Map(listEntries(run, kind).map(({ data, atMicros }) => [data.itemId, atMicros]));
  const answers = getTimes('clientAnswered');
  const rejections = getTimes('jobRefused');
  const timeouts = getTimes('clientGaveUp');
  return listEntries(run, 'itemCreated').map(({ data: { itemId: id }, atMicros: createdMicros }) => {
    const dueMicros = createdMicros + msToMicros(LATE_MS);
    const isLate = (answers.get(id) ?? run.end.nowMicros) > dueMicros;
    return {
      id,
      createdMicros,
      lateMicros: isLate ? dueMicros : Infinity,
      rejectedMicros: rejections.get(id) ?? Infinity,
      timedOutMicros: timeouts.get(id) ?? Infinity,
    };
  });
}

export const getFailureMicros = (job: JobTimes): Micros => Math.min(job.rejectedMicros, job.timedOutMicros);

/** A job stops counting as late once it is rejected or has timed out. */
export const countMisses = (jobs: readonly JobTimes[], atMicros: Micros) => ({
  late: jobs.filter((job) => job.lateMicros <= atMicros && atMicros < getFailureMicros(job)).length,
  rejected: jobs.filter((job) => job.rejectedMicros <= atMicros).length,
  timedOut: jobs.filter((job) => job.timedOutMicros <= atMicros).length,
});

/** The jobs that were sent more than once. */
export function countRepeated(run: Run): number {
  const ids = listEntries(run, 'jobDispatched').map(({ data }) => data.itemId);
  return new Set(ids.filter((id, index) => ids.indexOf(id) < index)).size;
}

type WorkerCalls = Record<'sent' | 'succeeded' | 'failed' | 'timedOut' | 'open' | 'maxOpen' | 'maxTimeoutMs', number>;

type CallCounts = {
  readonly byWorker: ReadonlyMap<Address, WorkerCalls>;
  /** Of all workers together. */
  readonly maxOpen: number;
  /** No call went to a worker while another had fewer open. */
  readonly isLeastOutstanding: boolean;
};

export const sumCalls = ({ byWorker }: CallCounts, field: keyof WorkerCalls): number =>
  [...byWorker.values()].reduce((sum, calls) => sum + calls[field], 0);

/** Counts the calls of `http.send`. A crash of the load balancer ends its open ones. */
export function countCalls(run: Run): CallCounts {
  const none: WorkerCalls = { sent: 0, succeeded: 0, failed: 0, timedOut: 0, open: 0, maxOpen: 0, maxTimeoutMs: 0 };
  const byWorker = new Map(getProcesses(run.end, 'worker').map(({ address }) => [address, { ...none }]));
  const workers = [...byWorker.values()];
  let maxOpen = 0;
  let isLeastOutstanding = true;
  for (const { kind, address, data } of run.entries as readonly TraceEntry[]) {
    if (kind === 'crashed' && address === DISPATCHER) for (const worker of workers) worker.open = 0;
    if (kind === 'workFailed' && byWorker.has(address)) byWorker.get(address)!.failed++;
    if (kind === 'connectionFailed' && byWorker.has(String(data.worker))) byWorker.get(String(data.worker))!.failed++;
    if (kind !== 'programCalled' && kind !== 'programResumed') continue;
    const { name, args, error } = data as PendingCall & CallOutcome;
    const worker = name === 'http.send' ? byWorker.get(String(args[0])) : undefined;
    if (worker === undefined) continue;
    if (kind === 'programResumed') {
      worker.open--;
      if (error === undefined) worker.succeeded++;
      else if (error.name === 'Timeout') worker.timedOut++;
      continue;
    }
    isLeastOutstanding &&= workers.every(({ open }) => open >= worker.open);
    worker.sent++;
    worker.maxTimeoutMs = Math.max(worker.maxTimeoutMs, Number(args[2] ?? Infinity));
    worker.open++;
    worker.maxOpen = Math.max(worker.maxOpen, worker.open);
    const totalOpen = workers.reduce((sum, { open }) => sum + open, 0);
    maxOpen = Math.max(maxOpen, totalOpen);
  }
  return { byWorker, maxOpen, isLeastOutstanding };
}
