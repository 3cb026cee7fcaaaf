import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Params } from '../parameters.ts';
import type { Breaker, Breakers, DispatcherEffect } from './dispatcher.ts';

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

export const halfOpenTimer = (worker: number, afterMs: number): DispatcherEffect => ({
  kind: 'startTimer',
  name: `breaker:${worker}`,
  afterMicros: msToMicros(afterMs),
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
  const address = createAddress('worker', worker);
  const wasHalfOpen = before.is === 'halfOpen';
  const effects: DispatcherEffect[] = [];
  if (breaker.is === 'open')
    effects.push(
      { kind: 'note', fact: { kind: 'breakerOpened', worker: address, isAgain: wasHalfOpen } },
      halfOpenTimer(worker, params.breakerOpenMs),
    );
  if (breaker === CLOSED && wasHalfOpen)
    effects.push(
      { kind: 'note', fact: { kind: 'breakerClosed', worker: address } },
      { kind: 'cancelTimer', name: `breaker:${worker}` },
    );
  return { breakers: breaker === CLOSED ? breakers.delete(worker) : breakers.set(worker, breaker), effects };
}
