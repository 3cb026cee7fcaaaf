import type { Body, Held, Timer } from './body.ts';
import { completeWrite } from './disks.ts';
import { exhausted } from './invariant.ts';
import { land, lose } from './mail.ts';
import { blockedBy } from './network.ts';
import { afterSync, handle } from './processes.ts';
import type { Run } from './run.ts';
import type { InFlight } from './types.ts';

/* Dispatches due events to a process: immediately if it is up, or through its mailbox if it is paused. */

export function arrive(run: Run, flightSeq: number, flight: InFlight): void {
  const slot = run.bodies.get(flight.to);
  if (slot === undefined) return lose(run, flightSeq, 'noSuchRecipient', flight.id);
  const block = run.rules.length === 0 ? undefined : blockedBy(run.rules, flight.from, flight.to);
  if (block !== undefined) return lose(run, flightSeq, 'cutWhileInFlight', flight.id, block.id);
  if (slot.status === 'crashed') return lose(run, flightSeq, 'recipientDown', flight.id);
  if (slot.status === 'up') return deliver(run, slot, flightSeq, flight);
  const held: InFlight = { ...flight, held: true };
  run.flights.replace(flightSeq, held);
  slot.mailbox.push({ what: 'message', flightSeq, flight: held });
}

function deliver(run: Run, slot: Body, flightSeq: number, { from, message, id }: InFlight): void {
  land(run, flightSeq);
  handle(run, slot, { type: 'message', from, message }, 'messageDelivered', id, { from, message });
}

export function timerDue(run: Run, timer: Timer): void {
  const slot = run.bodyAt(timer.address);
  // A held timer stays in `timers`, so that an event handled before it on resume can still cancel it.
  if (slot.status === 'paused') slot.mailbox.push({ what: 'timer', timer });
  else fireTimer(run, slot, timer);
}

function fireTimer(run: Run, slot: Body, { name, causeId }: Timer): void {
  slot.timers.delete(name);
  handle(run, slot, { type: 'timer', name }, 'timerFired', causeId, { name });
}

/** Disk writes complete even while the process is paused. */
export function syncDue(run: Run, slot: Body, seq: number): void {
  const { then, causeId } = completeWrite(slot, seq);
  const syncedId = run.emit('diskSynced', slot.address, causeId, {});
  if (slot.status === 'paused') slot.mailbox.push({ what: 'synced', syncedId, then });
  else afterSync(run, slot, then, syncedId);
}

/** Handles one mailbox item after a resume. */
export function handleHeld(run: Run, slot: Body, held: Held, resumedId: number): void {
  if (!run.isHere(slot) || slot.status !== 'up') {
    // The process left or stopped while its mailbox was being drained.
    if (held.what === 'message') lose(run, held.flightSeq, 'recipientDown', resumedId);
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
      return handle(run, slot, held.event, held.entryKind, held.causeId, held.data);
    default:
      exhausted(held);
  }
}
