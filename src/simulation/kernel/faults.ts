import { skewClock, toLocalDuration, toTrueDuration } from './clock.ts';
import { rescheduleWrites } from './disks.ts';
import { handleMailboxItem } from './dispatch.ts';
import { dropInFlight } from './messaging.ts';
import { boot, removeProcess } from './processes.ts';
import type { ProcessSlot } from './processSlot.ts';
import type { Run } from './run.ts';
import { rescheduleTimers } from './timers.ts';
import type { Address, Micros } from './types.ts';

/* Fault injection for processes. Each function returns a reason if the fault could not be applied. */

/** Discards volatile state, timers, pending disk writes and the mailbox. The disk survives. */
export function crash(run: Run, address: Address, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status === 'crashed') return `${address} is down already`;
  const held = slot.mailbox;
  setStatus(run, slot, 'crashed');
  slot.state = undefined;
  slot.timers = new Map();
  slot.mailbox = [];
  slot.syncs = [];
  const id = run.emit('crashed', address, causeId, {});
  for (const item of held) if (item.what === 'message') dropInFlight(run, item.flightSeq, 'recipientDown', id);
  if (slot.leaving) removeProcess(run, slot, id);
  return undefined;
}

/** Boots a crashed process from its disk. */
export function restart(run: Run, address: Address, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status !== 'crashed') return `${address} is not down`;
  setStatus(run, slot, 'up');
  boot(run, slot, 'restarted', causeId);
  return undefined;
}

/** Suspends the process until `resume`, without notifying it. Messages and timers wait in its mailbox. */
export function pause(run: Run, address: Address, forMicros: Micros | undefined, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status !== 'up') return `${address} is ${slot.status === 'crashed' ? 'down' : 'paused already'}`;
  setStatus(run, slot, 'paused');
  if (forMicros !== undefined) slot.pausedUntilMicros = run.nowMicros + forMicros;
  const id = run.emit('paused', address, causeId, { forMicros });
  if (forMicros !== undefined) slot.resumeSeq = scheduleFaultEnd(run, 'resume', address, forMicros, id);
  return undefined;
}

export function resume(run: Run, address: Address, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status !== 'paused') return `${address} is not paused`;
  setStatus(run, slot, 'up');
  const waiting = slot.mailbox;
  slot.mailbox = [];
  const id = run.emit('resumed', address, causeId, { waited: waiting.length });
  for (const held of waiting) handleMailboxItem(run, slot, held, id);
  return undefined;
}

export function skew(
  run: Run,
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
  run: Run,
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

export function wipeDisk(run: Run, address: Address, causeId: number): string | undefined {
  const slot = run.getSlot(address);
  if (slot.status !== 'crashed') return `${address} is not down, and a disk can only be wiped while its owner is`;
  slot.disk = undefined;
  run.emit('diskWiped', address, causeId, {});
  return undefined;
}

function setStatus(run: Run, slot: ProcessSlot, status: ProcessSlot['status']): void {
  slot.status = status;
  slot.statusSinceMicros = run.nowMicros;
  slot.pausedUntilMicros = undefined;
  slot.resumeSeq = 0;
}

/** Schedules the end of a pause or slowdown, and returns the event's sequence number. */
function scheduleFaultEnd(
  run: Run,
  what: 'resume' | 'endSlowdown',
  address: Address,
  afterMicros: Micros,
  causeId: number,
): number {
  const seq = ++run.seq;
  run.eventQueue.add({ at: run.nowMicros + afterMicros, seq, what, address, causeId });
  return seq;
}
