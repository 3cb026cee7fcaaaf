import { completeWrite } from './disks.ts';
import { assertNever } from './invariant.ts';
import { dropInFlight, removeInFlight } from './messaging.ts';
import { findBlockingRule } from './network.ts';
import { afterSync, handleEvent } from './processes.ts';
import type { MailboxItem, ProcessSlot, Timer } from './processSlot.ts';
import type { KernelRun } from './run.ts';
import type { InFlight } from './types.ts';

/* Dispatches due events to a process: immediately if it is up, or through its mailbox if it is paused. */

export function onMessageArrival(run: KernelRun, flightSeq: number, flight: InFlight): void {
  const slot = run.slots.get(flight.to);
  if (slot === undefined) return dropInFlight(run, flightSeq, 'noSuchRecipient', flight.id);
  const block = run.rules.length === 0 ? undefined : findBlockingRule(run.rules, flight.from, flight.to);
  if (block !== undefined) return dropInFlight(run, flightSeq, 'cutWhileInFlight', flight.id, block.id);
  if (slot.status === 'crashed') return dropInFlight(run, flightSeq, 'recipientDown', flight.id);
  if (slot.status === 'up') return deliver(run, slot, flightSeq, flight);
  const held: InFlight = { ...flight, held: true };
  run.inFlight.replace(flightSeq, held);
  slot.mailbox.push({ what: 'message', flightSeq, flight: held });
}

function deliver(run: KernelRun, slot: ProcessSlot, flightSeq: number, { from, message, id }: InFlight): void {
  removeInFlight(run, flightSeq);
  handleEvent(run, slot, { type: 'message', from, message }, 'messageDelivered', id, { from, message });
}

export function onTimerDue(run: KernelRun, timer: Timer): void {
  const slot = run.getSlot(timer.address);
  // A held timer stays in `timers`, so that an event handled before it on resume can still cancel it.
  if (slot.status === 'paused') slot.mailbox.push({ what: 'timer', timer });
  else fireTimer(run, slot, timer);
}

function fireTimer(run: KernelRun, slot: ProcessSlot, { name, causeId }: Timer): void {
  slot.timers.delete(name);
  handleEvent(run, slot, { type: 'timer', name }, 'timerFired', causeId, { name });
}

/** Disk writes complete even while the process is paused. */
export function onSyncDue(run: KernelRun, slot: ProcessSlot, seq: number): void {
  const { then, causeId } = completeWrite(slot, seq);
  const syncedId = run.emit('diskSynced', slot.address, causeId, {});
  if (slot.status === 'paused') slot.mailbox.push({ what: 'synced', syncedId, then });
  else afterSync(run, slot, then, syncedId);
}

/** Handles one mailbox item after a resume. */
export function handleMailboxItem(run: KernelRun, slot: ProcessSlot, held: MailboxItem, resumedId: number): void {
  if (!run.isPresent(slot) || slot.status !== 'up') {
    // The process left or stopped while its mailbox was being drained.
    if (held.what === 'message') dropInFlight(run, held.flightSeq, 'recipientDown', resumedId);
    return;
  }
  switch (held.what) {
    case 'message':
      return deliver(run, slot, held.flightSeq, held.flight);
    case 'timer':
      if (slot.timers.get(held.timer.name)?.seq === held.timer.seq) fireTimer(run, slot, held.timer);
      return;
    case 'synced':
      return afterSync(run, slot, held.then, held.syncedId);
    case 'event':
      return handleEvent(run, slot, held.event, held.entryKind, held.causeId, held.data);
    default:
      assertNever(held);
  }
}
