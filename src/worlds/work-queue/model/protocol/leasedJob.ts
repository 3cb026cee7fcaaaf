import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { ImageWorkItem } from '../../../common/model/workItem.ts';
import type { RetryStrategyId } from './retryStrategy.ts';

/** A job that the broker has delivered to this worker. */
export type LeasedJob = {
  readonly item: ImageWorkItem;
  readonly messageId: number;
  readonly receipt: number;
  readonly receiveCount: number;
  readonly previousDelayMs: number;
  /** Counts all attempts at the job, from 1, also those before a redrive and those within one delivery. */
  readonly attempt: number;
  /** The retry strategy at the time of the delivery. */
  readonly strategy: RetryStrategyId;
  /** By the worker's own clock. */
  readonly receivedMicros: Micros;
  readonly attemptStartedMicros: Micros;
  /** How long the work of this attempt takes, without calls and messages. */
  readonly workMicros: Micros;
  /** Why this attempt will fail at the end of its work; undefined if it will not. */
  readonly fatedReason: string | undefined;
  /** How many times the worker has extended the lease. */
  readonly beats: number;
  /** Shared by the jobs of one fetch, if they succeed or fail together (`wholeBatch`). */
  readonly batchId: number | undefined;
  /** How many earlier attempts ended by a hand-back. They don't count against `maxAttempts`. */
  readonly excusedAttempts: number;
};
