import type { Body, Held, Timer } from './body.ts';
import { completeWrite } from './disks.ts';
import { exhausted } from './invariant.ts';
import { land, lose } from './mail.ts';
import { blockedBy } from './network.ts';
import { afterSync, handle } from './processes.ts';
import type { Run } from './run.ts';
import type { InFlight } from './types.ts';

/*
 * What comes due for a process is handled at once. While it is paused, it waits in the mailbox.
 */

export function arrive(run: Run, flightSeq: number, flight: InFlight): void {
  const body = run.bodies.get(flight.to);
  if (body === undefined) return lose(run, flightSeq, 'noSuchRecipient', flight.id);
  const block = run.rules.length === 0 ? undefined : blockedBy(run.rules, flight.from, flight.to);
  if (block !== undefined) return lose(run, flightSeq, 'cutWhileInFlight', flight.id, block.id);
  if (body.status === 'crashed') return lose(run, flightSeq, 'recipientDown', flight.id);
  if (body.status === 'up') return deliver(run, body, flightSeq, flight);
  const held: InFlight = { ...flight, held: true };
  run.flights.replace(flightSeq, held);
  body.mailbox.push({ what: 'message', flightSeq, flight: held });
}

function deliver(run: Run, body: Body, flightSeq: number, { from, message, id }: InFlight): void {
  land(run, flightSeq);
  handle(run, body, { type: 'message', from, message }, 'messageDelivered', id, { from, message });
}

export function timerDue(run: Run, timer: Timer): void {
  const body = run.bodyAt(timer.address);
  // A held one stays in `timers`, so that what is handled before it at resume can still cancel it.
  if (body.status === 'paused') body.mailbox.push({ what: 'timer', timer });
  else fire(run, body, timer);
}

function fire(run: Run, body: Body, { name, causeId }: Timer): void {
  body.timers.delete(name);
  handle(run, body, { type: 'timer', name }, 'timerFired', causeId, { name });
}

/** A paused process's disk goes on writing. */
export function syncDue(run: Run, body: Body, seq: number): void {
  const { then, causeId } = completeWrite(body, seq);
  const syncedId = run.emit('diskSynced', body.address, causeId, {});
  if (body.status === 'paused') body.mailbox.push({ what: 'synced', syncedId, then });
  else afterSync(run, body, then, syncedId);
}

/** Handles what waited in the mailbox. */
export function handleHeld(run: Run, body: Body, held: Held, resumedId: number): void {
  if (!run.isHere(body) || body.status !== 'up') {
    // It left, or was stopped, while its mailbox was being worked off.
    if (held.what === 'message') lose(run, held.flightSeq, 'recipientDown', resumedId);
    return;
  }
  switch (held.what) {
    case 'message':
      return deliver(run, body, held.flightSeq, held.flight);
    case 'timer':
      if (body.timers.get(held.timer.name)?.seq === held.timer.seq) fire(run, body, held.timer);
      return;
    case 'synced':
      return afterSync(run, body, held.then, held.syncedId);
    case 'event':
      return handle(run, body, held.event, held.entryKind, held.causeId, held.data);
    default:
      exhausted(held);
  }
}
