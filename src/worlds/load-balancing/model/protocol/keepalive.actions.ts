import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import type {
  DispatcherData,
  DispatcherEffect,
  DispatcherEnv,
  DispatcherResult,
  DispatcherSpec,
} from './dispatcher.ts';
import { admitAndDispatch, prependEffects, releaseSlot } from './dispatching.ts';
import type { SlotFreed } from './facts.ts';
import { toJobCopy } from './job.ts';

/*
 * How the dispatcher frees the slot of a job whose reply will never come. It doesn't know whether the job was done, so it
 * tells neither the client nor the circuit breaker.
 */

export const KEEPALIVE_TIMEOUT_MS = 5_000;

/** A reset frees its slot at once. Silence proves nothing until the timeout is over. */
export function handleLostConnections(
  data: DispatcherData,
  { message, env }: EventOf<DispatcherSpec, 'connectionsLost'>,
): DispatcherResult {
  const timers = message.reset.map(
    (copyId): DispatcherEffect => ({ kind: 'cancelTimer', name: `keepalive:${copyId}` }),
  );
  let { expiring } = data;
  for (const copyId of message.silent) {
    const silentMicros = message.isEarlier ? env.elapsedMicros - data.sentMicros.get(copyId)! : 0;
    const afterMicros = Math.max(0, msToMicros(KEEPALIVE_TIMEOUT_MS) - silentMicros);
    timers.push({ kind: 'startTimer', name: `keepalive:${copyId}`, afterMicros });
    expiring = expiring.set(copyId, true);
  }
  return prependEffects(timers, freeSlots({ ...data, expiring }, message.reset, 'reset', env));
}

export function expireConnection(
  data: DispatcherData,
  { name, env }: EventOf<DispatcherSpec, 'timer.keepalive'>,
): DispatcherResult {
  const copyId = parseTimerId(name);
  // Replacing an unhealthy worker has freed its slots already.
  return data.expiring.has(copyId) ? freeSlots(data, [copyId], 'timeout', env) : {};
}

function freeSlots(
  data: DispatcherData,
  copyIds: readonly number[],
  reason: SlotFreed['reason'],
  env: DispatcherEnv,
): DispatcherResult {
  const notes = copyIds.map((copyId): DispatcherEffect => {
    const worker = createAddress('worker', data.open.get(copyId)!);
    return { kind: 'note', fact: { kind: 'slotFreed', ...toJobCopy(copyId), worker, reason } };
  });
  return prependEffects(notes, admitAndDispatch(copyIds.reduce(releaseSlot, data), env));
}
