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

/** Passes an event to a process and performs the resulting effects. */
export function handle<Kind extends KernelEntryKind>(
  run: Run,
  slot: Body,
  event: ProcessEvent,
  entryKind: Kind,
  causeId: number,
  data: KernelEntryData[Kind],
): void {
  const outcome = slot.process.handle(slot.state, event, envOf(run, slot));
  slot.state = outcome.state;
  const id = run.emit(entryKind, slot.address, causeId, data);
  recordStateChange(run, slot, id);
  if (outcome.effects.length > 0) performEffects(run, slot, outcome.effects, id);
}

/** Delivers a non-message event: immediately, or on resume if the process is paused. A crashed process misses it. */
export function tell<Kind extends KernelEntryKind>(
  run: Run,
  slot: Body,
  event: ProcessEvent,
  entryKind: Kind,
  causeId: number,
  data: KernelEntryData[Kind],
): void {
  if (slot.status === 'up') handle(run, slot, event, entryKind, causeId, data);
  else if (slot.status === 'paused') slot.mailbox.push({ what: 'event', event, entryKind, causeId, data });
}

/** Starts a process from its disk contents. */
export function boot(run: Run, slot: Body, entryKind: 'started' | 'restarted', causeId: number): void {
  slot.stateName = '';
  const outcome = slot.process.boot(slot.disk, envOf(run, slot));
  slot.state = outcome.state;
  const id = run.emit(entryKind, slot.address, causeId, { process: slot.program });
  recordStateChange(run, slot, id);
  performEffects(run, slot, outcome.effects, id);
}

function recordStateChange(run: Run, slot: Body, causeId: number): void {
  const state = slot.process.stateName(slot.state);
  if (state === slot.stateName) return;
  const from = slot.stateName;
  slot.stateName = state;
  run.emit('stateEntered', slot.address, causeId, { state, from });
}

/** Performs effects in order. Stops as soon as the process has left. */
function performEffects(run: Run, slot: Body, effects: readonly Effect[], causeId: number): void {
  let syncedIds: number[] | undefined;
  for (const effect of effects) {
    switch (effect.kind) {
      case 'send':
        send(run, slot, effect.to, effect.message, causeId);
        break;
      case 'startTimer':
        startTimer(run, slot, effect, causeId);
        break;
      case 'cancelTimer':
        slot.timers.delete(effect.name);
        break;
      case 'persist': {
        const takesTime = write(run, slot, effect, causeId);
        if (takesTime) break;
        const id = run.emit('diskSynced', slot.address, causeId, {});
        performEffects(run, slot, effect.then, id);
        if (!run.isHere(slot)) return;
        if (slot.process.hearsDiskSynced === true) {
          syncedIds ??= [];
          syncedIds.push(id);
        }
        break;
      }
      case 'note':
        if (run.isHeard(effect.fact.kind)) run.emit(effect.fact.kind, slot.address, causeId, getFactData(effect.fact));
        else run.lastId++;
        break;
      case 'set':
        setParameter(run, effect.parameter, effect.value, causeId, slot.address);
        if (!run.isHere(slot)) return;
        break;
      case 'leave':
        remove(run, slot, causeId);
        return;
      default:
        exhausted(effect);
    }
  }
  if (syncedIds !== undefined) for (const id of syncedIds) notifySynced(run, slot, id);
}

function getFactData({ kind: _, ...data }: Fact): Fields {
  return data;
}

/** Performs the effects that were waiting for a write to become durable. */
export function afterSync(run: Run, slot: Body, then: readonly Effect[], syncedId: number): void {
  performEffects(run, slot, then, syncedId);
  if (slot.process.hearsDiskSynced === true) notifySynced(run, slot, syncedId);
}

function notifySynced(run: Run, slot: Body, syncedId: number): void {
  if (run.isHere(slot)) handle(run, slot, { type: 'diskSynced' }, 'diskSyncHeard', syncedId, {});
}

/** Changes a parameter, notifies the subscribed processes, and reconciles the cast. */
export function setParameter(run: Run, name: string, value: Json, causeId: number, by: Address): void {
  run.parameters = { ...run.parameters, [name]: value };
  const id = run.emit('parameterChanged', by, causeId, { name, value });
  const subscribers = run.world.parameterHearers(name);
  for (const address of run.addresses) {
    const slot = run.bodies.get(address);
    if (slot !== undefined && subscribers.includes(slot.kind))
      tell(run, slot, { type: 'parameterChanged', name }, 'parameterHeard', id, { name });
  }
  admit(run, id);
}

/** Starts the cast members that are missing, and asks processes that are no longer in the cast to leave. */
export function admit(run: Run, causeId: number, disks?: ReadonlyMap<Address, unknown>): void {
  const cast = run.world.cast(run.parameters).toSorted((a, b) => compareAddresses(a.address, b.address));
  const wanted = new Set(cast.map(({ address }) => address));
  const added: Body[] = [];
  for (const member of cast) {
    const { address } = member;
    const present = run.bodies.get(address);
    if (present !== undefined) present.leaving = false;
    else {
      const slot = newBody(member, run.nowMicros, disks?.get(address));
      run.bodies.set(address, slot);
      added.push(slot);
    }
  }
  run.reorder();
  for (const slot of added) boot(run, slot, 'started', causeId);
  for (const address of run.addresses) {
    const slot = run.bodies.get(address);
    if (slot === undefined || wanted.has(address) || slot.leaving) continue;
    slot.leaving = true;
    if (slot.status === 'crashed') remove(run, slot, causeId);
    else tell(run, slot, { type: 'leaveRequested' }, 'leaveRequested', causeId, {});
  }
}

/** Removes a process. If it is still in the cast, or is back in it, a new one starts immediately. */
export function remove(run: Run, slot: Body, causeId: number): void {
  if (!run.isHere(slot)) return;
  run.bodies.delete(slot.address);
  run.reorder();
  const id = run.emit('left', slot.address, causeId, {});
  for (const held of slot.mailbox) if (held.what === 'message') lose(run, held.flightSeq, 'recipientDown', id);
  slot.mailbox = [];
  if (!slot.leaving) admit(run, id);
}
