/** A circuit breaker's state. */
export type Breaker =
  /** `failures` counts consecutive failures. */
  | { readonly is: 'closed'; readonly failures: number }
  | { readonly is: 'open' }
  /** `test` is the id of the test call, once it was sent. */
  | { readonly is: 'halfOpen'; readonly test?: number };

export const CLOSED: Breaker = { is: 'closed', failures: 0 };

export const allowsRequest = (breaker: Breaker = CLOSED): boolean =>
  breaker.is === 'closed' || (breaker.is === 'halfOpen' && breaker.test === undefined);

/** The breaker after the outcome of a call. A half-open breaker counts only its test call. */
export function recordOutcome(
  breaker: Breaker,
  callId: number,
  isDone: boolean,
  { breakerFailures }: { readonly breakerFailures: number },
): Breaker {
  if (breaker.is === 'open' || (breaker.is === 'halfOpen' && breaker.test !== callId)) return breaker;
  if (isDone) return CLOSED;
  const failures = breaker.is === 'closed' ? breaker.failures + 1 : Number.POSITIVE_INFINITY;
  return failures >= breakerFailures ? { is: 'open' } : { is: 'closed', failures };
}
