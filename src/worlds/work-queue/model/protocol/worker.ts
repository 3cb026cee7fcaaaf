import { invariant } from '#engine/simulation/kernel/invariant.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Env } from '#engine/simulation/kernel/types.ts';
import type { StoreReply, StoreRequest } from '../../../common/model/messages.ts';
import { attemptFails, type ImageWorkItem, TRANSIENT_REASON } from '../../../common/model/workItem.ts';
import type { Params } from '../parameters.ts';
import { type PlannedAttempt, recordedAttempt } from './asRecorded.ts';
import type { WorkerFact } from './facts.ts';
import type { LeasedJob } from './leasedJob.ts';
import type { BrokerReply, BrokerRequest, PhotoStoreReply, PhotoStoreRequest, ReceiptHandle } from './messages.ts';
import { getRetryStrategy } from './retries/index.ts';
import type { AfterFailure, RetryStrategyId } from './retryStrategy.ts';

export type WorkerSpec = {
  data: ImageWorker;
  params: Params;
  receives: BrokerReply | PhotoStoreReply | StoreReply;
  sends: BrokerRequest | PhotoStoreRequest | StoreRequest;
  facts: WorkerFact;
  commands: never;
  timers: 'work' | 'heartbeat' | 'jobTimeout' | 'release';
  disk: never;
};

/**
 * A worker that turns jobs into results. (`IWorker` in the workshop's C# series.)
 * The field names, and those of `LeasedJob`, appear in the CLI's JSON: don't rename them.
 */
export type ImageWorker = {
  /** Identifies the latest `receive`, so that the worker can ignore late replies to older ones. */
  readonly requestId: number;
  /** The current job. */
  readonly holding: LeasedJob | undefined;
  /** The prefetch buffer: jobs received but not started, oldest first. */
  readonly fetched: readonly LeasedJob[];
  /** The jobs of the current batch that are done. They are deleted once the whole batch has succeeded. */
  readonly unacked: readonly LeasedJob[];
  /** Whether a prefetch request is pending. */
  readonly isAsking: boolean;
  /** What happens after the failed attempt; only used while deciding. */
  readonly decision: AfterFailure['do'] | undefined;
  /** Whether the worker is draining: it finishes the jobs it has, then shuts down. */
  readonly leaving: boolean;
  /** Whether it is draining with `onTerminate: release`, as set when the signal came. */
  readonly releasesJobs: boolean;
  /** Whether it waits for the answer to a pending prefetch before it exits. */
  readonly awaitsPrefetch: boolean;
  readonly succeeded: number;
  readonly failed: number;
};

export const NEW_WORKER: ImageWorker = {
  requestId: 0,
  holding: undefined,
  fetched: [],
  unacked: [],
  isAsking: false,
  decision: undefined,
  leaving: false,
  releasesJobs: false,
  awaitsPrefetch: false,
  succeeded: 0,
  failed: 0,
};

export const POISON_REASON = 'the file is broken';
export const TIMED_OUT_REASON = 'the job took too long';
export const REFUSED_REASON = 'the photo store refused';
export const NO_ANSWER_REASON = 'the photo store did not answer';
export const STORE_NO_ANSWER_REASON = 'the result store did not answer';

/** Only for states in which the worker has a job. */
export function currentJob({ holding }: ImageWorker): LeasedJob {
  invariant(holding !== undefined, 'the worker has no job');
  return holding;
}

/** The prefetched jobs that succeed or fail together with the current one. They are at the front of the buffer. */
export function getRestOfBatch(worker: ImageWorker): readonly LeasedJob[] {
  const { batchId } = currentJob(worker);
  return batchId === undefined ? [] : worker.fetched.filter((job) => job.batchId === batchId);
}

/** Whether the strategy deletes a job before working on it (at most once) instead of after (at least once). */
export function acksBeforeWork(strategy: RetryStrategyId): boolean {
  return getRetryStrategy(strategy).deletes === 'beforeWork';
}

/** Without a minimum, a broken file would be retried forever within one instant if work and links take no time. */
const MIN_RETRY_MS = 1;

/** The next attempt at this job. Its duration and its outcome belong to the job, not to the worker. */
export function prepareAttempt(job: LeasedJob, attempt: number, env: Env<Params>): LeasedJob {
  const { recorded } = job.item;
  const { workMicros: asDrawn, fatedReason } =
    recorded === undefined
      ? drawnAttempt(job.item, attempt, env)
      : recordedAttempt(job.item.id, recorded, attempt, env);
  // A recorded log is finite, so replayed attempts need no minimum.
  const isReplayed = env.parameters.asRecorded && recorded?.asItWas[attempt - 1] !== undefined;
  const workMicros = attempt > 1 && !isReplayed ? Math.max(asDrawn, msToMicros(MIN_RETRY_MS)) : asDrawn;
  return { ...job, attempt, attemptStartedMicros: env.nowMicros, workMicros, fatedReason };
}

function drawnAttempt(item: ImageWorkItem, attempt: number, env: Env<Params>): PlannedAttempt {
  const { poisonMended, failureProbability, processingMs, failAfterMs } = env.parameters;
  const fatedReason =
    item.poison && !poisonMended
      ? POISON_REASON
      : attemptFails(item.id, attempt, failureProbability, env)
        ? TRANSIENT_REASON
        : undefined;
  const workMs = fatedReason !== undefined && failAfterMs > 0 ? failAfterMs : processingMs * item.size;
  return { workMicros: msToMicros(workMs), fatedReason };
}

/** Identifies one attempt of one delivery in messages to the stores. */
export function attemptKey(job: LeasedJob): string {
  return `${job.item.id}.${job.messageId}.${job.receiveCount}.${job.attempt}`;
}

/** Identifies the delivery in messages to the broker. */
export function receiptHandle({ item, messageId, receipt, receiveCount }: LeasedJob, keySuffix = ''): ReceiptHandle {
  return { key: `${item.id}.${messageId}.${receiveCount}${keySuffix}`, itemId: item.id, messageId, receipt };
}
