import { compareAddresses } from './addresses.ts';
import { type Body, newBody } from './body.ts';
import { write } from './disks.ts';
import { envOf } from './environments.ts';
import { exhausted } from './invariant.ts';
import { lose, send } from './mail.ts';
import type { Run } from './run.ts';
import { startTimer } from './timers.ts';
import type { KernelEntryData, KernelEntryKind } from './trace.ts';
import type { Address, Effect, Fact, Fields, Json, ProcessEvent } from './types.ts';

/** Gives an event to a process, and performs what it answers. */
export function handle<Kind extends KernelEntryKind>(
  run: Run,
  body: Body,
  event: ProcessEvent,
  entryKind: Kind,
  causeId: number,
  data: KernelEntryData[Kind],
): void {
  const outcome = body.process.handle(body.state, event, envOf(run, body));
  body.state = outcome.state;
  const id = run.emit(entryKind, body.address, causeId, data);
  noteState(run, body, id);
  if (outcome.effects.length > 0) perform(run, body, outcome.effects, id);
}

/** An event that is no message: handled now, or after the pause. */
export function tell<Kind extends KernelEntryKind>(
  run: Run,
  body: Body,
  event: ProcessEvent,
  entryKind: Kind,
  causeId: number,
  data: KernelEntryData[Kind],
): void {
  if (body.status === 'up') handle(run, body, event, entryKind, causeId, data);
  else if (body.status === 'paused') body.mailbox.push({ what: 'event', event, entryKind, causeId, data });
}

/** Starts a process from what its disk has. */
export function boot(run: Run, body: Body, entryKind: 'started' | 'restarted', causeId: number): void {
  body.stateName = '';
  const outcome = body.process.boot(body.disk, envOf(run, body));
  body.state = outcome.state;
  const id = run.emit(entryKind, body.address, causeId, { process: body.program });
  noteState(run, body, id);
  perform(run, body, outcome.effects, id);
}

function noteState(run: Run, body: Body, causeId: number): void {
  const state = body.process.stateName(body.state);
  if (state === body.stateName) return;
  const from = body.stateName;
  body.stateName = state;
  run.emit('stateEntered', body.address, causeId, { state, from });
}

/** Performs effects in their order; whoever left is done, and nothing that follows is performed. */
function perform(run: Run, body: Body, effects: readonly Effect[], causeId: number): void {
  let syncedIds: number[] | undefined;
  for (const effect of effects) {
    switch (effect.kind) {
      case 'send':
        send(run, body, effect.to, effect.message, causeId);
        break;
      case 'startTimer':
        startTimer(run, body, effect, causeId);
        break;
      case 'cancelTimer':
        body.timers.delete(effect.name);
        break;
      case 'persist': {
        const takesTime = write(run, body, effect, causeId);
        if (takesTime) break;
        const id = run.emit('diskSynced', body.address, causeId, {});
        perform(run, body, effect.then, id);
        if (!run.isHere(body)) return;
        if (body.process.hearsDiskSynced === true) {
          syncedIds ??= [];
          syncedIds.push(id);
        }
        break;
      }
      case 'note':
        if (run.isHeard(effect.fact.kind)) run.emit(effect.fact.kind, body.address, causeId, dataOf(effect.fact));
        else run.lastId++;
        break;
      case 'set':
        setParameter(run, effect.parameter, effect.value, causeId, body.address);
        if (!run.isHere(body)) return;
        break;
      case 'leave':
        remove(run, body, causeId);
        return;
      default:
        exhausted(effect);
    }
  }
  if (syncedIds !== undefined) for (const id of syncedIds) hearSynced(run, body, id);
}

function dataOf({ kind: _, ...data }: Fact): Fields {
  return data;
}

/** What waited until a write was durable. */
export function afterSync(run: Run, body: Body, then: readonly Effect[], syncedId: number): void {
  perform(run, body, then, syncedId);
  if (body.process.hearsDiskSynced === true) hearSynced(run, body, syncedId);
}

function hearSynced(run: Run, body: Body, syncedId: number): void {
  if (run.isHere(body)) handle(run, body, { type: 'diskSynced' }, 'diskSyncHeard', syncedId, {});
}

/** Changes a parameter, tells those who listen, and brings or dismisses members of the cast. */
export function setParameter(run: Run, name: string, value: Json, causeId: number, by: Address): void {
  run.parameters = { ...run.parameters, [name]: value };
  const id = run.emit('parameterChanged', by, causeId, { name, value });
  const hearers = run.world.parameterHearers(name);
  for (const address of run.addresses) {
    const body = run.bodies.get(address);
    if (body !== undefined && hearers.includes(body.kind))
      tell(run, body, { type: 'parameterChanged', name }, 'parameterHeard', id, { name });
  }
  admit(run, id);
}

/** Brings in who belongs to the cast and is missing; asks who no longer belongs to leave. */
export function admit(run: Run, causeId: number, disks?: ReadonlyMap<Address, unknown>): void {
  const cast = run.world.cast(run.parameters).toSorted((a, b) => compareAddresses(a.address, b.address));
  const wanted = new Set(cast.map(({ address }) => address));
  const newcomers: Body[] = [];
  for (const member of cast) {
    const { address } = member;
    const present = run.bodies.get(address);
    if (present !== undefined) present.leaving = false;
    else {
      const body = newBody(member, run.nowMicros, disks?.get(address));
      run.bodies.set(address, body);
      newcomers.push(body);
    }
  }
  run.reorder();
  for (const body of newcomers) boot(run, body, 'started', causeId);
  for (const address of run.addresses) {
    const body = run.bodies.get(address);
    if (body === undefined || wanted.has(address) || body.leaving) continue;
    body.leaving = true;
    if (body.status === 'crashed') remove(run, body, causeId);
    else tell(run, body, { type: 'leaveRequested' }, 'leaveRequested', causeId, {});
  }
}

/** It goes. Where the cast has wanted it back in the meantime, it starts anew at once. */
export function remove(run: Run, body: Body, causeId: number): void {
  if (!run.isHere(body)) return;
  run.bodies.delete(body.address);
  run.reorder();
  const id = run.emit('left', body.address, causeId, {});
  for (const held of body.mailbox) if (held.what === 'message') lose(run, held.flightSeq, 'recipientDown', id);
  body.mailbox = [];
  if (!body.leaving) admit(run, id);
}
