import type { Env } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';

/** The input of a retry strategy: a failed attempt. */
export type FailedAttempt = {
  readonly itemId: number;
  /** Counts from 1 since the job was last put into the queue. */
  readonly attempt: number;
  /** How many times the queue has delivered the job. */
  readonly receiveCount: number;
  readonly reason: string;
  /** The delay before this attempt in milliseconds, 0 for the first. */
  readonly previousDelayMs: number;
  readonly env: Pick<Env<Params>, 'parameters' | 'random'>;
};

/** The name of the random draws for waits. A strategy with random waits draws once for each failure, as a learner's rule does. */
export const JITTER_DRAW = 'jitter';

/**
 * What happens to a job after a failed attempt:
 * - `again`: the worker keeps it and tries again at once;
 * - `release`: it goes back to the queue, which hides it for `delayMs`;
 * - `giveUp`: no more attempts. It goes to the dead-letter queue, or is deleted if there is none;
 * - `abandon`: the worker drops it. The queue has deleted it already.
 */
export type AfterFailure =
  | { readonly do: 'again' }
  | { readonly do: 'release'; readonly delayMs: number }
  | { readonly do: 'giveUp' }
  | { readonly do: 'abandon' };

export type RetryStrategyId = Params['retryStrategy'];

/**
 * A retry strategy: when the worker deletes a job, and what happens after a failure. Each is one small file in
 * `retries/`, listed in its index. (`IWorkDistributor` in the workshop's C# series.)
 */
export interface RetryStrategy {
  readonly id: RetryStrategyId;
  /** When the worker deletes the job from the queue: before its work (at most once) or after it (at least once). */
  readonly deletes: 'beforeWork' | 'afterWork';
  afterFailure(failed: FailedAttempt): AfterFailure;
}

/** Whether `maxAttempts` (0 = no limit) is used up. */
export function attemptsUsedUp(failed: FailedAttempt): boolean {
  const { maxAttempts } = failed.env.parameters;
  return maxAttempts > 0 && failed.attempt >= maxAttempts;
}
