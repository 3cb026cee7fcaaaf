import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { CLOSED, recordOutcome } from '../../../common/model/breaker.ts';
import type { Params } from '../parameters.ts';
import type { Breakers, DispatcherEffect } from './dispatcher.ts';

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
