import { rescheduleWrites } from './disks.ts';
import { handleMailboxItem } from './dispatch.ts';
import { skewClock, toLocalDuration, toTrueDuration } from './processClock.ts';
import { boot, shutDown } from './processes.ts';
import { setStatus } from './processSlot.ts';
import { canCrashProcess, reportDisruption } from './router.ts';
import type { KernelRun } from './run.ts';
import { releaseDeploy } from './termination.ts';
import { rescheduleTimers } from './timers.ts';
import type { Address, Micros } from './types.ts';

/* Fault injection for processes. Each function returns a reason if the fault could not be applied. */

export function crash(run: KernelRun, address: Address, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  // A machine can still go down after its process has crashed.
  if (slot.status === 'crashed' && !slot.refusesConnections) return `${address} is down already`;
  const delayMicros = run.world.getRestartDelayMicros?.(address, run.view);
  if (delayMicros !== undefined) slot.restartAtMicros ??= run.nowMicros + delayMicros;
  shutDown(run, slot, causeId);
  return undefined;
}

/** Crashes a process, as SIGKILL does. Its machine stays up, resets the open connections, and refuses new ones. */
export function crashProcess(run: KernelRun, address: Address, causeId: number): string | undefined {
  const { kind, status } = run.getSlot(address);
  if (!canCrashProcess(run.world, kind, run.parameters)) return `${address} can only be killed as a whole machine`;
  if (status === 'crashed') return `${address} is down already`;
  shutDown(run, run.getSlot(address), causeId, 'processCrashed');
  return undefined;
}

/** Boots a crashed process from its disk. */
export function restart(run: KernelRun, address: Address, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status !== 'crashed') return `${address} is not down`;
  setStatus(slot, 'up', run.nowMicros);
  slot.stop = undefined;
  slot.refusesConnections = false;
  slot.restartAtMicros = undefined;
  slot.restartSeq = 0;
  boot(run, slot, 'restarted', causeId);
  releaseDeploy(run, address);
  return undefined;
}

/** Suspends the process until `resume`, without notifying it. Messages and timers wait in its mailbox. */
export function pause(
  run: KernelRun,
  address: Address,
  forMicros: Micros | undefined,
  causeId: number,
): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status !== 'up') return `${address} is ${slot.status === 'crashed' ? 'down' : 'paused already'}`;
  setStatus(slot, 'paused', run.nowMicros);
  if (forMicros !== undefined) slot.pausedUntilMicros = run.nowMicros + forMicros;
  const id = run.emit('paused', address, causeId, { forMicros });
  if (forMicros !== undefined) slot.resumeSeq = scheduleFaultEnd(run, 'resume', address, forMicros, id);
  return undefined;
}

export function resume(run: KernelRun, address: Address, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status !== 'paused') return `${address} is not paused`;
  setStatus(slot, 'up', run.nowMicros);
  const waiting = slot.mailbox;
  slot.mailbox = [];
  const id = run.emit('resumed', address, causeId, { waited: waiting.length });
  reportDisruption(run, { kind: 'resumed', address, entryId: id });
  for (const held of waiting) handleMailboxItem(run, slot, held, id);
  return undefined;
}

export function skew(
  run: KernelRun,
  address: Address,
  offsetMs: number | undefined,
  ratePpm: number | undefined,
  causeId: number,
): string | undefined {
  const slot = run.getSlot(address);
  const before = slot.clock;
  slot.clock = skewClock(before, run.nowMicros, offsetMs, ratePpm);
  if (slot.clock.ratePpm !== before.ratePpm)
    rescheduleTimers(run, slot, (remaining) => toTrueDuration(slot.clock, toLocalDuration(before, remaining)));
  run.emit('skewed', address, causeId, { offsetMs, ratePpm });
  return undefined;
}

/** Stretches work timers and disk writes, including those in progress. Protocol timers are unaffected. */
export function slow(
  run: KernelRun,
  address: Address,
  factor: number,
  forMicros: Micros | undefined,
  causeId: number,
): string | undefined {
  const slot = run.getSlot(address);
  const before = slot.slowFactor;
  slot.slowFactor = factor;
  const stretch = (remaining: Micros) => Math.round((remaining * factor) / before);
  rescheduleTimers(run, slot, stretch, ({ work }) => work);
  rescheduleWrites(run, slot, stretch);
  const id = run.emit('slowed', address, causeId, { factor, forMicros });
  slot.slowdownEndSeq = forMicros === undefined ? 0 : scheduleFaultEnd(run, 'endSlowdown', address, forMicros, id);
  return undefined;
}

export function wipeDisk(run: KernelRun, address: Address, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status !== 'crashed') return `${address} is not down, and a disk can only be wiped while its owner is`;
  slot.disk = undefined;
  run.emit('diskWiped', address, causeId, {});
  return undefined;
}

/** Schedules the end of a pause or slowdown, and returns the event's sequence number. */
function scheduleFaultEnd(
  run: KernelRun,
  what: 'resume' | 'endSlowdown',
  address: Address,
  afterMicros: Micros,
  causeId: number,
): number {
  const seq = ++run.seq;
  run.eventQueue.add({ at: run.nowMicros + afterMicros, seq, what, address, causeId });
  return seq;
}
