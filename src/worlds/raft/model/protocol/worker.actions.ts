import type { MutableCopy } from '#engine/simulation/kernel/mutableCopy.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { BaseEvent, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { attemptFails, TRANSIENT_REASON } from '../../../common/model/workItem.ts';
import type { RaftEnv } from '../parameters.ts';
import type { Operation } from './operations.ts';
import {
  bootRequester,
  type EndedOperation,
  invoke,
  needsSession,
  onBackoffEnd,
  onReply,
  onTimeout,
  parseRequestNumber,
  type RequestUpdate,
  toDisk,
} from './requester.ts';
import { copyWorker, type HeldJob, NEW_WORKER, type RaftWorker, type WorkerSpec } from './worker.ts';

type Event = BaseEvent<WorkerSpec>;
type Result = ResultOf<WorkerSpec>;

/** Without it, a job that always fails could be redelivered for ever within one instant. */
const MIN_RETRY_WORK_MS = 1;

/** After a restart the worker has forgotten its job. The visibility timeout brings the job back. */
export function boot(_: RaftWorker, { disk, env }: EventOf<WorkerSpec, 'boot'>): Result {
  return { next: withPhase({ ...NEW_WORKER, asker: bootRequester(disk, env) }, 'asking', env) };
}

export function openSession(worker: RaftWorker, { env }: Event): Result {
  return sendRequest(worker, { op: 'register' }, env);
}

export function requestJob(worker: RaftWorker, { env }: Event): Result {
  return sendRequest(worker, { op: 'receive' }, env);
}

export function reportResult(worker: RaftWorker, { env }: Event): Result {
  const { position, receipt, fatedReason } = worker.held!;
  const operation: Operation =
    fatedReason === undefined
      ? { op: 'complete', position, receipt }
      : { op: 'fail', position, receipt, reason: fatedReason };
  return sendRequest(worker, operation, env);
}

export function handleReply(worker: RaftWorker, { message, from, env }: EventOf<WorkerSpec, 'reply'>): Result {
  return applyUpdate(worker, onReply(worker.asker, message, from, env), env);
}

export function handleTimeout(worker: RaftWorker, { name, env }: EventOf<WorkerSpec, 'timer.answer'>): Result {
  return applyUpdate(worker, onTimeout(worker.asker, parseRequestNumber(name), env), env);
}

export function retryRequest(worker: RaftWorker, { name, env }: EventOf<WorkerSpec, 'timer.again'>): Result {
  return applyUpdate(worker, onBackoffEnd(worker.asker, parseRequestNumber(name), env), env);
}

export function startWork(worker: RaftWorker, { env }: Event): Result {
  const { jobId, position, receiveCount } = worker.held!;
  const { processingMs } = env.parameters;
  const workMs = receiveCount > 1 ? Math.max(MIN_RETRY_WORK_MS, processingMs) : processingMs;
  return {
    effects: [
      { kind: 'note', fact: { kind: 'workStarted', jobId, position, receiveCount } },
      { kind: 'startTimer', name: 'work', afterMicros: msToMicros(workMs), work: true },
    ],
  };
}

/** The outcome was drawn when the worker got the job. */
export function finishWork(worker: RaftWorker): Result {
  const { jobId, position, receiveCount, fatedReason: reason } = worker.held!;
  const next = copyWorker(worker);
  next.turn = 'settling';
  if (reason === undefined) {
    next.succeeded += 1;
    return { next, effects: [{ kind: 'note', fact: { kind: 'workSucceeded', jobId, position, receiveCount } }] };
  }
  next.failed += 1;
  return { next, effects: [{ kind: 'note', fact: { kind: 'workFailed', jobId, position, receiveCount, reason } }] };
}

export function stopResting(worker: RaftWorker, { env }: Event): Result {
  return { next: withPhase(worker, 'asking', env) };
}

export function startDraining(worker: RaftWorker): Result {
  return { next: { ...worker, leaving: true } };
}

export function shutDown(): Result {
  return { effects: [{ kind: 'leave' }] };
}

/** Sends a request as soon as its number is on the disk. */
function sendRequest(worker: RaftWorker, operation: Operation, env: RaftEnv): Result {
  const { asker, noted, sent } = invoke(worker.asker, operation, undefined, env);
  const next = copyWorker(worker);
  next.asker = asker;
  return { next, effects: [...noted, { kind: 'persist', disk: toDisk(asker), then: sent }] };
}

/** After a reply or a timeout, which may have ended the operation. */
function applyUpdate(worker: RaftWorker, { asker, effects, ended }: RequestUpdate, env: RaftEnv): Result {
  const next = copyWorker(worker);
  next.asker = asker;
  return { next: ended === undefined ? next : chooseNextPhase(next, ended, env), effects };
}

function chooseNextPhase(worker: MutableCopy<RaftWorker>, ended: EndedOperation, env: RaftEnv): RaftWorker {
  switch (ended.operation.op) {
    case 'register':
      return withPhase(worker, 'asking', env);
    case 'receive':
      if (ended.status === 'ok' && 'receipt' in ended.result) return takeJob(worker, ended.result, env);
      return withPhase(worker, 'resting', env);
    default:
      // Whatever the answer, the worker is finished with this job. If the queue did not accept the result, the job comes back.
      worker.held = undefined;
      return withPhase(worker, 'asking', env);
  }
}

function takeJob(worker: MutableCopy<RaftWorker>, job: Omit<HeldJob, 'fatedReason'>, env: RaftEnv): RaftWorker {
  const { jobId, position, receipt, receiveCount } = job;
  const fails = attemptFails(jobId, receiveCount, env.parameters.failureProbability, env);
  const fatedReason = fails ? TRANSIENT_REASON : undefined;
  worker.turn = 'working';
  worker.held = { jobId, position, receipt, receiveCount, fatedReason };
  return worker;
}

/** A draining worker starts nothing new. One that has lost its session opens a new one first. */
function withPhase(worker: RaftWorker, phase: 'asking' | 'resting', env: RaftEnv): RaftWorker {
  const next = copyWorker(worker);
  if (worker.leaving) next.turn = 'gone';
  else next.turn = needsSession(worker.asker, env) ? 'registering' : phase;
  return next;
}
