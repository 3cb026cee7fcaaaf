import { invariant } from '#engine/simulation/kernel/invariant.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Env } from '#engine/simulation/kernel/types.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { BROKER, DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
import type { Params } from '../parameters.ts';
import { decideAsRecorded } from './asRecorded.ts';
import { BATCH_FAILED_REASON, getItemIds, handBack } from './handBack.ts';
import type { LeasedJob } from './leasedJob.ts';
import type { BrokerRequest } from './messages.ts';
import { countAttempts, type Delivery } from './queueMessage.ts';
import { getRetryStrategy } from './retries/index.ts';
import { type AfterFailure, JITTER_DRAW } from './retryStrategy.ts';
import { AFTER_FAILURE } from './rules.ts';
import {
  acksBeforeWork,
  attemptKey,
  currentJob,
  getRestOfBatch,
  type ImageWorker,
  NEW_WORKER,
  NO_ANSWER_REASON,
  prepareAttempt,
  REFUSED_REASON,
  receiptHandle,
  STORE_NO_ANSWER_REASON,
  TIMED_OUT_REASON,
  type WorkerSpec,
} from './worker.ts';

type Event = BaseEvent<WorkerSpec>;
type Received = EventOf<WorkerSpec, 'received'>;
type Effect = EffectOf<WorkerSpec>;
type Result = ResultOf<WorkerSpec>;

const toBroker = (message: BrokerRequest): Effect => ({ kind: 'send', to: BROKER, message });

// ————— starting —————

/** Request ids start at the uptime, so that replies to requests from before a restart are stale. */
export function boot(_: ImageWorker, { env }: Event): Result {
  return { data: { ...NEW_WORKER, requestId: env.elapsedMicros } };
}

// ————— receiving —————

/** Polls the broker. A pending prefetch request serves as the poll. */
export function receive(worker: ImageWorker, { env }: Event): Result {
  const idle = { holding: undefined, decision: undefined, isAsking: false };
  if (worker.isAsking) return { data: idle };
  const requestId = worker.requestId + 1;
  return { data: { ...idle, requestId }, effects: [receiveRequest(requestId, env.parameters.fetchCount, env)] };
}

/** Tops up the buffer while the worker is busy, if prefetching is on. */
export function prefetch(worker: ImageWorker, { env }: Event): Result {
  const { fetchCount, fetchAgain } = env.parameters;
  const freeSlots = fetchCount - worker.fetched.length - worker.unacked.length - 1;
  if (fetchAgain !== 'early' || freeSlots <= 0 || worker.isAsking || worker.leaving) return {};
  const requestId = worker.requestId + 1;
  return { data: { requestId, isAsking: true }, effects: [receiveRequest(requestId, freeSlots, env)] };
}

function receiveRequest(requestId: number, maxJobs: number, { parameters }: Env<Params>): Effect {
  const waitMs = parameters.longPollMs;
  if (maxJobs > 1) return toBroker({ kind: 'receive', requestId, waitMs, most: maxJobs });
  return toBroker({ kind: 'receive', requestId, waitMs });
}

export function cancelReceive(): Result {
  return { effects: [toBroker({ kind: 'stopAsking' })] };
}

export function endPrefetch(): Result {
  return { data: { isAsking: false } };
}

export function bufferJobs(worker: ImageWorker, { message, env }: Received): Result {
  return { data: { fetched: [...worker.fetched, ...toLeasedJobs(message, env)] } };
}

/** Jobs that are deleted before the work form no batch: there is no ack left to withhold. */
export function toLeasedJobs(message: Received['message'], env: Env<Params>): readonly LeasedJob[] {
  const { batchFailure, retryStrategy } = env.parameters;
  const batchId = batchFailure === 'wholeBatch' && !acksBeforeWork(retryStrategy) ? message.requestId : undefined;
  return [message, ...(message.others ?? [])].map((delivery) => toLeasedJob(delivery, batchId, env));
}

function toLeasedJob(delivery: Delivery, batchId: number | undefined, env: Env<Params>): LeasedJob {
  const { item, messageId, receipt, receiveCount, lastDelayMs, handBacks } = delivery;
  return {
    item,
    messageId,
    receipt,
    receiveCount,
    previousDelayMs: lastDelayMs,
    attempt: countAttempts(delivery),
    strategy: env.parameters.retryStrategy,
    receivedMicros: env.nowMicros,
    attemptStartedMicros: env.nowMicros,
    workMicros: 0,
    fatedReason: undefined,
    beats: 0,
    batchId,
    excusedAttempts: handBacks?.started ?? 0,
  };
}

/** Drops a reply to an old request. The job is redelivered when its lease expires. */
export function ignoreDelivery(_: ImageWorker, { message }: Received): Result {
  return { effects: [{ kind: 'note', fact: { kind: 'deliveryIgnored', itemId: message.item.id } }] };
}

// ————— working —————

/** Takes the next job from the buffer. With at-most-once delivery, the work waits until the broker confirms the ack. */
export function startNextJob(worker: ImageWorker, { env }: Event): Result {
  const [next, ...fetched] = worker.fetched;
  invariant(next !== undefined, 'the buffer is empty');
  if (acksBeforeWork(next.strategy)) {
    const ack = toBroker({ kind: 'delete', ...receiptHandle(next), why: 'beforeWork' });
    return { data: { holding: next, fetched, decision: undefined }, effects: [ack] };
  }
  const job = prepareAttempt(next, next.attempt, env);
  // Within a batch the heartbeat keeps running.
  const heartbeat = worker.unacked.length > 0 ? [] : scheduleHeartbeat(env);
  const effects = [...heartbeat, ...attemptEffects(job, env)];
  return { data: { holding: job, fetched, decision: undefined }, effects };
}

/** The broker has deleted the job, so this worker has the only copy. */
export function startAckedJob(worker: ImageWorker, { env }: Event): Result {
  const acked = currentJob(worker);
  const job = prepareAttempt(acked, acked.attempt, env);
  return { data: { holding: job }, effects: attemptEffects(job, env) };
}

/** Without a confirmed ack another worker may get the job too, which at-most-once delivery forbids. */
export function abandonJob(worker: ImageWorker): Result {
  const itemId = currentJob(worker).item.id;
  return { data: { holding: undefined }, effects: [{ kind: 'note', fact: { kind: 'deliveryAbandoned', itemId } }] };
}

export function retry(worker: ImageWorker, { env }: Event): Result {
  const failed = currentJob(worker);
  const job = prepareAttempt(failed, failed.attempt + 1, env);
  return { data: { holding: job, decision: undefined }, effects: attemptEffects(job, env) };
}

/** The job timeout applies per attempt, so each attempt restarts it. */
function attemptEffects({ item, attempt, receiveCount, workMicros }: LeasedJob, env: Env<Params>): readonly Effect[] {
  const { jobTimeoutMs } = env.parameters;
  return [
    jobTimeoutMs > 0
      ? { kind: 'startTimer', name: 'jobTimeout', afterMicros: msToMicros(jobTimeoutMs) }
      : { kind: 'cancelTimer', name: 'jobTimeout' },
    { kind: 'note', fact: { kind: 'workStarted', itemId: item.id, attempt, receiveCount } },
    { kind: 'startTimer', name: 'work', afterMicros: workMicros, work: true },
  ];
}

/** Extends the lease of the current job, and of those that can only be deleted together with it. */
export function extendLease(worker: ImageWorker, { env }: Event): Result {
  const { heartbeatMs, visibilityTimeoutMs: timeoutMs } = env.parameters;
  if (heartbeatMs <= 0) return {};
  const countBeat = (job: LeasedJob): LeasedJob => ({ ...job, beats: job.beats + 1 });
  const holding = countBeat(currentJob(worker));
  const unacked = worker.unacked.map(countBeat);
  const rest = getRestOfBatch(worker).map(countBeat);
  const requests = [...unacked, holding, ...rest].map((job) =>
    toBroker({ kind: 'changeVisibility', ...receiptHandle(job, `.${job.beats}`), timeoutMs, beat: job.beats }),
  );
  const fetched = [...rest, ...worker.fetched.slice(rest.length)];
  return { data: { holding, unacked, fetched }, effects: [...requests, ...scheduleHeartbeat(env)] };
}

function scheduleHeartbeat({ parameters: { heartbeatMs } }: Env<Params>): readonly Effect[] {
  return heartbeatMs > 0 ? [{ kind: 'startTimer', name: 'heartbeat', afterMicros: msToMicros(heartbeatMs) }] : [];
}

export function callPhotoStore(worker: ImageWorker): Result {
  const job = currentJob(worker);
  const { item, attempt } = job;
  const key = attemptKey(job);
  return { effects: [{ kind: 'send', to: DEPENDENCY, message: { kind: 'call', key, itemId: item.id, attempt } }] };
}

export function storeResult(worker: ImageWorker): Result {
  const job = currentJob(worker);
  const key = attemptKey(job);
  return { effects: [{ kind: 'send', to: RESULT_STORE, message: { kind: 'store', key, itemId: job.item.id } }] };
}

// ————— settling —————

const CANCEL_JOB_TIMERS: readonly Effect[] = [
  { kind: 'cancelTimer', name: 'heartbeat' },
  { kind: 'cancelTimer', name: 'jobTimeout' },
];

/** The result is stored. Acks the job, unless that was done before the work. A batch is acked after its last job. */
export function completeJob(worker: ImageWorker): Result {
  const job = currentJob(worker);
  const fact = { kind: 'workFinished', itemId: job.item.id, attempt: job.attempt } as const;
  const succeeded = worker.succeeded + 1;
  const done = [...worker.unacked, job];
  if (getRestOfBatch(worker).length > 0) {
    const effects: Effect[] = [{ kind: 'note', fact: { ...fact, awaitsBatch: true } }];
    return { data: { succeeded, unacked: done, decision: undefined }, effects };
  }
  const effects: Effect[] = [{ kind: 'note', fact }, ...CANCEL_JOB_TIMERS];
  if (!acksBeforeWork(job.strategy))
    for (const job of done) effects.push(toBroker({ kind: 'delete', ...receiptHandle(job), why: 'done' }));
  return { data: { succeeded, unacked: [], decision: undefined }, effects };
}

/** The work itself failed. The reason was drawn at the start of the attempt. */
export function failWork(worker: ImageWorker, event: Event): Result {
  const { fatedReason } = currentJob(worker);
  invariant(fatedReason !== undefined, 'the work has not failed');
  return failAttempt(worker, event, fatedReason);
}

export function failJobTimeout(worker: ImageWorker, event: Event): Result {
  return failAttempt(worker, event, TIMED_OUT_REASON);
}

export function failCallRefused(worker: ImageWorker, event: Event): Result {
  return failAttempt(worker, event, REFUSED_REASON);
}

export function failCallTimeout(worker: ImageWorker, event: Event): Result {
  return failAttempt(worker, event, NO_ANSWER_REASON);
}

export function failStoreTimeout(worker: ImageWorker, event: Event): Result {
  return failAttempt(worker, event, STORE_NO_ANSWER_REASON);
}

/**
 * Records a failed attempt, and releases, dead-letters or deletes the job as decided. Unless it is retried at once, its batch
 * ends here. All its jobs, also those that are done, return when their visibility timeout ends (AWS Lambda developer guide,
 * "Handling errors for an SQS event source"), or after the backoff if that is later.
 */
function failAttempt(worker: ImageWorker, { env }: Event, reason: string): Result {
  const job = currentJob(worker);
  const { item, attempt } = job;
  const failed = worker.failed + 1;
  const decision = decideAfterFailure(job, reason, env);
  const delayMs = decision.do === 'release' ? decision.delayMs : undefined;
  const timeout = job.batchId === undefined ? {} : ({ keepsTimeout: true } as const);
  const wait = { delayMs: delayMs ?? 0, ...timeout };
  const fact = { kind: 'workFailed', itemId: item.id, attempt, reason, decision: decision.do, delayMs } as const;
  const effects: Effect[] = [
    { kind: 'cancelTimer', name: 'work' },
    { kind: 'note', fact: decision.do === 'release' ? { ...fact, ...timeout } : fact },
  ];
  if (decision.do === 'again') return { data: { decision: decision.do, failed }, effects };
  effects.push(...CANCEL_JOB_TIMERS);
  const { unacked } = worker;
  const rest = getRestOfBatch(worker);
  if (unacked.length + rest.length > 0) {
    const others = { doneIds: getItemIds(unacked), unstartedIds: getItemIds(rest) };
    effects.push({ kind: 'note', fact: { kind: 'batchFailed', itemId: item.id, ...others } });
  }
  // The jobs go back in the order in which they came.
  effects.push(...handBack(unacked, 'started', BATCH_FAILED_REASON, wait));
  if (decision.do === 'release') {
    effects.push(toBroker({ kind: 'release', ...receiptHandle(job), ...wait, reason }));
  }
  if (decision.do === 'giveUp') {
    const { maxReceiveCount, asRecorded } = env.parameters;
    const isKept = maxReceiveCount > 0 && !(asRecorded && item.recorded?.isUnkept);
    effects.push(
      isKept
        ? toBroker({ kind: 'deadLetter', ...receiptHandle(job), reason, attempt })
        : toBroker({ kind: 'delete', ...receiptHandle(job), why: 'givenUp' }),
    );
  }
  effects.push(...handBack(rest, 'unstarted', BATCH_FAILED_REASON, wait));
  return { data: { decision: decision.do, failed, unacked: [], fetched: worker.fetched.slice(rest.length) }, effects };
}

/** A replayed log overrides the learner's rule, which overrides the retry strategy. */
function decideAfterFailure(job: LeasedJob, reason: string, env: Env<Params>): AfterFailure {
  const { item, receiveCount, previousDelayMs } = job;
  // Counted since the job last entered the queue.
  const attempt = job.attempt - item.attempts - job.excusedAttempts;
  const decision =
    learnerDecision(item.id, attempt, previousDelayMs, env) ??
    getRetryStrategy(job.strategy).afterFailure({
      itemId: item.id,
      attempt,
      receiveCount,
      reason,
      previousDelayMs,
      env,
    });
  return decideAsRecorded(decision, job, env);
}

/** Undefined if the run has no learner's rule. */
function learnerDecision(job: number, attempt: number, waited: number, env: Env<Params>): AfterFailure | undefined {
  const question = () => ({ failed: { job, attempt, random: env.random(JITTER_DRAW), waited } });
  const decision = askLearnerRule(env, AFTER_FAILURE, question);
  switch (decision?.do) {
    case 'retryNow':
      return { do: 'again' };
    case 'retryAfter':
      return { do: 'release', delayMs: decision.ms };
    case 'giveUp':
      return { do: 'giveUp' };
    default:
      return undefined;
  }
}
