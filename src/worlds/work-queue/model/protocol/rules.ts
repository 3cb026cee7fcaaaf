import type { RuleHook } from '#engine/simulation/machines/ruleHook.ts';
import { isJsonObject, type JsonObject } from '#engine/simulation/scenarios/json.ts';

/*
 * What a learner's rule may decide in this world. A question holds the arguments of the learner's function, by name and in
 * order.
 */

// ————— afterFailure(failed): what happens to a job after a failed attempt —————

export type Failed = {
  /** The number of the job. */
  readonly job: number;
  /** 1 after the first failed attempt. */
  readonly attempt: number;
  /** Between 0 and 1, new for each failure. */
  readonly random: number;
  /** How long the queue hid the job before this delivery, in milliseconds; 0 the first time. */
  readonly waited: number;
};

export type AfterFailureDecision =
  /** The same worker tries again at once. */
  | { readonly do: 'retryNow' }
  /** The job goes back to the queue, which hides it for this time. */
  | { readonly do: 'retryAfter'; readonly ms: number }
  /** The job goes to the dead-letter queue. */
  | { readonly do: 'giveUp' };

const MAX_WAIT_MS = 3_600_000;

export const AFTER_FAILURE: RuleHook<AfterFailureDecision> = {
  name: 'afterFailure',
  validate(decision) {
    const { do: what, ms }: JsonObject = isJsonObject(decision) ? decision : {};
    if (what === 'retryNow' || what === 'giveUp') return undefined;
    if (what !== 'retryAfter') return 'retryNow(), retryAfter(ms) or giveUp()';
    const isWait = typeof ms === 'number' && ms >= 0 && ms <= MAX_WAIT_MS;
    return isWait ? undefined : 'retryAfter(ms) with a number from 0 to 3600000, which is an hour';
  },
};
