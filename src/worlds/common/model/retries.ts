import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Env, Micros } from '#engine/simulation/kernel/types.ts';

const MAX_BACKOFF_MS = 60_000;

type Params = Readonly<{
  maxAttempts: number;
  retryBudget: number;
  backoffBaseMs: number;
  backoffFactor: number;
  jitter: 'none' | 'full';
}>;

export type RetryDecision =
  { readonly do: 'retry'; readonly afterMicros: Micros } | { readonly do: 'giveUp'; readonly isOverBudget?: true };

/** What a client does after an attempt without a result. */
export function decideRetry(itemId: number, attempt: number, retryTokens: number, env: Env<Params>): RetryDecision {
  const { maxAttempts, retryBudget, jitter } = env.parameters;
  if (attempt >= maxAttempts) return { do: 'giveUp' };
  if (retryBudget > 0 && retryTokens < 1) return { do: 'giveUp', isOverBudget: true };
  const share = jitter === 'full' ? env.fate(`retry:${itemId}:${attempt}`) : 1;
  return { do: 'retry', afterMicros: msToMicros(share * getBackoffMs(attempt, env.parameters)) };
}

/** base · factorⁿ. It multiplies in a loop, because `Math.pow` may differ between browsers. */
function getBackoffMs(attempt: number, { backoffBaseMs, backoffFactor }: Params): number {
  let ms = backoffBaseMs;
  for (let step = 0; step < attempt; step++) ms *= backoffFactor;
  return Math.min(MAX_BACKOFF_MS, ms);
}
