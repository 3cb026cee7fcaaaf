import { addressOf } from '../../../kernel/addresses.ts';
import type { PersistentMap } from '../../../kernel/persistentMap.ts';
import { microsOfMs } from '../../../kernel/time.ts';
import type { Params } from '../parameters.ts';
import type { DispatcherEffect } from './dispatcher.ts';

/**
 * The circuit breaker of one worker. An open breaker lets no job through. After a while it is half open, and lets one test
 * job through. The stage draws it as a gate, which is shut while the breaker is open.
 */
export type Breaker =
  /** `failures` counts consecutive failures. */
  | { readonly is: 'closed'; readonly failures: number }
  | { readonly is: 'open' }
  /** `test` is the copy id of the test job, once it was sent. */
  | { readonly is: 'halfOpen'; readonly test?: number };

/** By worker. A missing breaker is closed and has no failures. */
export type Breakers = PersistentMap<number, Breaker>;

export const CLOSED: Breaker = { is: 'closed', failures: 0 };

export const allowsRequest = (breaker: Breaker = CLOSED): boolean =>
  breaker.is === 'closed' || (breaker.is === 'halfOpen' && breaker.test === undefined);

/** The breaker after the outcome of a job. A half-open breaker counts only its test job. */
export function recordOutcome(
  breaker: Breaker,
  copyId: number,
  isDone: boolean,
  { breakerFailures }: Pick<Params, 'breakerFailures'>,
): Breaker {
  if (breaker.is === 'open' || (breaker.is === 'halfOpen' && breaker.test !== copyId)) return breaker;
  if (isDone) return CLOSED;
  const failures = breaker.is === 'closed' ? breaker.failures + 1 : Number.POSITIVE_INFINITY;
  return failures >= breakerFailures ? { is: 'open' } : { is: 'closed', failures };
}

export const halfOpenTimer = (worker: number, { breakerOpenMs }: Params): DispatcherEffect => ({
  kind: 'startTimer',
  name: `breaker:${worker}`,
  afterMicros: microsOfMs(breakerOpenMs),
});

/** Applies the outcome of a job to its worker's breaker. */
export function updateBreakers(
  breakers: Breakers,
  worker: number,
  copyId: number,
  isDone: boolean,
  params: Params,
): { readonly breakers: Breakers; readonly effects: readonly DispatcherEffect[] } {
  const before = breakers.get(worker) ?? CLOSED;
  const breaker = params.breakerFailures === 0 ? before : recordOutcome(before, copyId, isDone, params);
  if (breaker === before) return { breakers, effects: [] };
  const address = addressOf('worker', worker);
  const wasHalfOpen = before.is === 'halfOpen';
  const effects: DispatcherEffect[] = [];
  if (breaker.is === 'open')
    effects.push(
      { kind: 'note', fact: { kind: 'breakerOpened', worker: address, isAgain: wasHalfOpen } },
      halfOpenTimer(worker, params),
    );
  if (breaker === CLOSED && wasHalfOpen)
    effects.push(
      { kind: 'note', fact: { kind: 'breakerClosed', worker: address } },
      { kind: 'cancelTimer', name: `breaker:${worker}` },
    );
  return { breakers: breaker === CLOSED ? breakers.delete(worker) : breakers.set(worker, breaker), effects };
}
