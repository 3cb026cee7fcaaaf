import { compareAddresses } from './addresses.ts';
import { startDiskWrite } from './disks.ts';
import { getProcessEnv } from './environments.ts';
import { assertNever } from './invariant.ts';
import { dropInFlight, send } from './messaging.ts';
import { createProcessSlot, type ProcessSlot, setStatus } from './processSlot.ts';
import { announceBoot, announceStop, checkConnections, getNotice, queueNotice, reportDisruption } from './router.ts';
import type { KernelRun } from './run.ts';
import { beginTermination, getGracePeriod, releaseDeploy, scheduleRestart } from './termination.ts';
import { startTimer } from './timers.ts';
import type { KernelEntryData, KernelEntryKind } from './trace.ts';
import type { Address, Effect, Fact, Fields, Json, ProcessEvent, StopKind } from './types.ts';

/** Passes an event to a process and performs the resulting effects. */
export function handleEvent<Kind extends KernelEntryKind>(
  run: KernelRun,
  slot: ProcessSlot,
  event: ProcessEvent,
  entryKind: Kind,
  causeId: number,
  data: KernelEntryData[Kind],
): void {
  const outcome = slot.process.handle(slot.state, event, getProcessEnv(run, slot));
  slot.state = outcome.state;
  const id = run.emit(entryKind, slot.address, causeId, data);
  recordStateChange(run, slot, id);
  if (outcome.effects.length > 0) performEffects(run, slot, outcome.effects, id);
}

/** Delivers a non-message event: immediately, or on resume if the process is paused. A crashed process misses it. */
export function notifyProcess<Kind extends KernelEntryKind>(
  run: KernelRun,
  slot: ProcessSlot,
  event: ProcessEvent,
  entryKind: Kind,
  causeId: number,
  data: KernelEntryData[Kind],
): void {
  if (slot.status === 'up') handleEvent(run, slot, event, entryKind, causeId, data);
  else if (slot.status === 'paused') slot.mailbox.push({ what: 'event', event, entryKind, causeId, data });
}

/** Tells the pool's router what the current event did. Planned stops come first, because they close connections properly. */
export function notifyRouter(run: KernelRun): void {
  deliverNotices(run);
  for (let next = run.disruptions.shift(); next !== undefined; next = run.disruptions.shift()) {
    checkConnections(run, next);
    deliverNotices(run);
  }
}

function deliverNotices(run: KernelRun): void {
  for (let next = run.notices.shift(); next !== undefined; next = run.notices.shift()) {
    const { about, notice, causeId } = next;
    const router = run.getSlot(run.world.pool!.router!.address);
    notifyProcess(run, router, { type: 'message', from: about, message: notice }, 'notified', causeId, {
      about,
      notice,
    });
  }
}

/** Starts a process from its disk contents. */
export function boot(run: KernelRun, slot: ProcessSlot, entryKind: 'started' | 'restarted', causeId: number): void {
  slot.stateName = '';
  slot.version = run.version;
  const outcome = slot.process.boot(slot.disk ?? run.idCounters.get(slot.address), getProcessEnv(run, slot));
  slot.state = outcome.state;
  const id = run.emit(entryKind, slot.address, causeId, { process: slot.program });
  recordStateChange(run, slot, id);
  announceBoot(run, slot.address, id);
  if (entryKind === 'restarted') reportDisruption(run, { kind: 'restarted', address: slot.address, entryId: id });
  performEffects(run, slot, outcome.effects, id);
}

function recordStateChange(run: KernelRun, slot: ProcessSlot, causeId: number): void {
  const state = slot.process.stateName(slot.state);
  if (state === slot.stateName) return;
  const from = slot.stateName;
  slot.stateName = state;
  run.emit('stateEntered', slot.address, causeId, { state, from });
}

const isRunning = (run: KernelRun, slot: ProcessSlot): boolean => run.isPresent(slot) && slot.status !== 'crashed';

/** Performs effects in order. Stops as soon as the process has exited. */
function performEffects(run: KernelRun, slot: ProcessSlot, effects: readonly Effect[], causeId: number): void {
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
        const takesTime = startDiskWrite(run, slot, effect, causeId);
        if (takesTime) break;
        const id = run.emit('diskSynced', slot.address, causeId, {});
        performEffects(run, slot, effect.then, id);
        if (!isRunning(run, slot)) return;
        if (slot.process.receivesDiskSynced === true) {
          syncedIds ??= [];
          syncedIds.push(id);
        }
        break;
      }
      case 'note':
        if (run.hasListeners(effect.fact.kind))
          run.emit(effect.fact.kind, slot.address, causeId, getFactData(effect.fact));
        else run.lastId++;
        break;
      case 'set':
        setParameter(run, effect.parameter, effect.value, causeId, slot.address);
        if (!isRunning(run, slot)) return;
        break;
      case 'replace':
        replaceProcess(run, effect.target, causeId);
        break;
      case 'crash':
        if (effect.restartAfterMicros !== undefined) slot.restartAtMicros = run.nowMicros + effect.restartAfterMicros;
        shutDown(run, slot, causeId);
        // Only the view says so. In the trace, `stop` means that the process was sent a signal.
        if (effect.isClean) slot.stop = 'exited';
        return;
      case 'leave':
        if (slot.termination === undefined || slot.termination.reason === 'scaleIn') removeProcess(run, slot, causeId);
        else shutDown(run, slot, causeId, 'exited');
        return;
      default:
        assertNever(effect);
    }
  }
  if (syncedIds !== undefined) for (const id of syncedIds) notifySynced(run, slot, id);
}

/**
 * As the kubelet does after a failed liveness probe (pkg/kubelet/prober/worker.go). Without a grace period the process
 * is killed at once, because one that hangs would never exit.
 */
function replaceProcess(run: KernelRun, address: Address, causeId: number): void {
  const slot = run.slots.get(address);
  if (slot === undefined || slot.termination !== undefined || slot.leaving) return;
  slot.restartAtMicros = run.nowMicros;
  announceStop(run, address, causeId);
  if (slot.status === 'crashed') return scheduleRestart(run, slot, causeId);
  const id = beginTermination(run, slot, 'unhealthy', causeId);
  if (getGracePeriod(run, slot) === undefined) shutDown(run, slot, id, 'killed');
  else notifyProcess(run, slot, { type: 'leaveRequested', isTerminated: true }, 'leaveRequested', id, {});
}

function getFactData({ kind: _, ...data }: Fact): Fields {
  return data;
}

/** Performs the effects that were waiting for a write to become durable. */
export function afterSync(run: KernelRun, slot: ProcessSlot, then: readonly Effect[], syncedId: number): void {
  performEffects(run, slot, then, syncedId);
  if (slot.process.receivesDiskSynced === true) notifySynced(run, slot, syncedId);
}

function notifySynced(run: KernelRun, slot: ProcessSlot, syncedId: number): void {
  if (isRunning(run, slot)) handleEvent(run, slot, { type: 'diskSynced' }, 'diskSyncHeard', syncedId, {});
}

/** Changes a parameter, notifies the subscribed processes, and reconciles the processes. */
export function setParameter(run: KernelRun, name: string, value: Json, causeId: number, by: Address): void {
  run.parameters = { ...run.parameters, [name]: value };
  const id = run.emit('parameterChanged', by, causeId, { name, value });
  reportDisruption(run, { kind: 'parameterChanged', address: by, entryId: id });
  const subscribers = run.world.parameterSubscribers(name);
  for (const address of run.addresses) {
    const slot = run.slots.get(address);
    if (slot !== undefined && subscribers.includes(slot.kind))
      notifyProcess(run, slot, { type: 'parameterChanged', name }, 'parameterHeard', id, { name });
  }
  reconcileProcesses(run, id);
}

/** Starts the world's processes that are missing, and asks those that it no longer lists to leave. */
export function reconcileProcesses(run: KernelRun, causeId: number, disks?: ReadonlyMap<Address, unknown>): void {
  const processes = run.world.processes(run.parameters).toSorted((a, b) => compareAddresses(a.address, b.address));
  const wanted = new Set(processes.map(({ address }) => address));
  const added: ProcessSlot[] = [];
  for (const member of processes) {
    const { address } = member;
    const present = run.slots.get(address);
    if (present !== undefined) present.leaving = false;
    else {
      const slot = createProcessSlot(member, run.nowMicros, disks?.get(address));
      run.slots.set(address, slot);
      added.push(slot);
    }
  }
  run.reindex();
  for (const slot of added) boot(run, slot, 'started', causeId);
  for (const address of run.addresses) {
    const slot = run.slots.get(address);
    if (slot === undefined || wanted.has(address) || slot.leaving) continue;
    slot.leaving = true;
    if (slot.status === 'crashed') removeProcess(run, slot, causeId);
    else if (slot.termination === undefined) {
      const hasDeadline = getGracePeriod(run, slot) !== undefined;
      const id = hasDeadline ? beginTermination(run, slot, 'scaleIn', causeId) : causeId;
      if (run.world.pool?.router?.isToldOfScaleIn(run.parameters)) announceStop(run, address, id);
      notifyProcess(run, slot, { type: 'leaveRequested', isTerminated: hasDeadline }, 'leaveRequested', id, {});
    }
  }
}

function saveIdCounters(run: KernelRun, { address, process, state }: ProcessSlot): void {
  if (process.getIdCounters === undefined) return;
  run.idCounters = new Map(run.idCounters).set(address, process.getIdCounters(state));
}

/** Takes a process down: discards its volatile state, timers, pending disk writes and mailbox. The disk survives. */
export function shutDown(
  run: KernelRun,
  slot: ProcessSlot,
  causeId: number,
  ending?: StopKind | 'processCrashed',
): void {
  const isProcessOnly = ending === 'processCrashed';
  const stop = isProcessOnly ? undefined : ending;
  const held = slot.mailbox;
  const notice = ending === 'killed' || isProcessOnly ? getNotice(run, slot.address, { kind: ending }) : undefined;
  const reason = slot.termination?.reason;
  setStatus(slot, 'crashed', run.nowMicros);
  saveIdCounters(run, slot);
  slot.state = undefined;
  slot.timers = new Map();
  slot.mailbox = [];
  slot.syncs = [];
  slot.termination = undefined;
  slot.killSeq = 0;
  slot.stop = stop;
  slot.refusesConnections = isProcessOnly;
  const how = stop === undefined ? {} : reason === 'unhealthy' ? { stop, isUnhealthy: true as const } : { stop };
  const id = run.emit('crashed', slot.address, causeId, isProcessOnly ? { isProcessOnly } : how);
  queueNotice(run, slot.address, notice, id);
  reportDisruption(run, { kind: 'crashed', address: slot.address, entryId: id });
  for (const item of held) if (item.what === 'message') dropInFlight(run, item.flightSeq, 'recipientDown', id);
  if (slot.leaving || reason === 'scaleIn') removeProcess(run, slot, id);
  else scheduleRestart(run, slot, id);
}

/** Removes a process. If it is still in the world's process list, or is back in it, a new one starts immediately. */
function removeProcess(run: KernelRun, slot: ProcessSlot, causeId: number): void {
  if (!run.isPresent(slot)) return;
  if (slot.status !== 'crashed') saveIdCounters(run, slot);
  run.slots.delete(slot.address);
  run.reindex();
  const id = run.emit('left', slot.address, causeId, {});
  reportDisruption(run, { kind: 'left', address: slot.address, entryId: id });
  for (const held of slot.mailbox) if (held.what === 'message') dropInFlight(run, held.flightSeq, 'recipientDown', id);
  slot.mailbox = [];
  releaseDeploy(run, slot.address);
  if (!slot.leaving) reconcileProcesses(run, id);
}
