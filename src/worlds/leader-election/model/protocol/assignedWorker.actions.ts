import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { BaseEvent, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { STORAGE } from './addresses.ts';
import { appendBounded } from './boundedList.ts';
import { effectsFor } from './effects.ts';
import type { WorkerSpec } from './specs.ts';
import type { AssignedWorker } from './types.ts';

/*
 * A worker does the jobs that storage sends it, one after another. It saves each result, and then reports it. It has no disk: after a
 * crash it knows nothing, and storage sends it again all jobs that it has not reported.
 */

type Result = ResultOf<WorkerSpec>;
type AssignmentEvent = EventOf<WorkerSpec, 'assignment'>;

const { send, note } = effectsFor<WorkerSpec>();

export const NEW_WORKER: AssignedWorker = { task: undefined, line: [], finished: [], tries: 0, leaving: false };

const MAX_FINISHED = 64;

export function boot(): Result {
  return { data: NEW_WORKER };
}

/** Ignores duplicates: storage resends an assignment until the worker reports the job as done. */
export function enqueueTask({ task, line }: AssignedWorker, { message: { number, jobId } }: AssignmentEvent): Result {
  const isKnown = task?.number === number || line.some((queued) => queued.number === number);
  return isKnown ? {} : { data: { line: [...line, { number, jobId }] } };
}

/** It has already finished this job, and the report got lost. */
export function repeatReport(_: AssignedWorker, { message: { number } }: AssignmentEvent): Result {
  return { effects: [send(STORAGE, { kind: 'finished', number })] };
}

export function startWork(worker: AssignedWorker, { env }: BaseEvent<WorkerSpec>): Result {
  const [task, ...line] = worker.line;
  if (task === undefined) return {};
  return {
    data: { task, line },
    effects: [
      note({ kind: 'workStarted', jobId: task.jobId }),
      { kind: 'startTimer', name: 'work', afterMicros: msToMicros(env.parameters.processingMs), work: true },
    ],
  };
}

export function finishWork({ task }: AssignedWorker): Result {
  return { data: { tries: 0 }, effects: [note({ kind: 'workSucceeded', jobId: task!.jobId })] };
}

export function storeResult(worker: AssignedWorker): Result {
  const next = { ...worker, tries: worker.tries + 1 };
  return { next, effects: [send(RESULT_STORE, { kind: 'store', key: getStoreKey(next), itemId: worker.task!.jobId })] };
}

/** The key by which it recognises the result store's reply. */
export function getStoreKey({ task, tries }: AssignedWorker): string {
  return `${task!.jobId}.${task!.number}.${tries}`;
}

export function completeTask({ task, finished }: AssignedWorker): Result {
  const { number } = task!;
  return {
    data: { task: undefined, finished: appendBounded(finished, number, MAX_FINISHED) },
    effects: [send(STORAGE, { kind: 'finished', number })],
  };
}

export function startDraining(): Result {
  return { data: { leaving: true } };
}

export function shutDown(): Result {
  return { effects: [{ kind: 'leave' }] };
}
