import { choice, factor, ms } from '#engine/simulation/scenarios/parameterBuilder.ts';

/** The delay before a client's retry, which `retries.ts` computes. */
export const backoffParameters = {
  backoffBaseMs: ms('Backoff base', 'The first delay is this time multiplied by the backoff factor.', 0, {
    step: 100,
    words: { 0: 'no delay' },
  }),
  backoffFactor: factor('Backoff factor', 'Each delay is this many times as long as the one before.', 2),
  jitter: choice('Jitter', 'Makes the delays random, so that clients don’t all retry at the same time.', {
    none: ['None', 'Every client waits the full time.'],
    full: ['Full', 'A random time between zero and the full delay.'],
  }),
};
