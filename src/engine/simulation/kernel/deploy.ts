import { invariant } from './invariant.ts';
import { notifyProcess } from './processes.ts';
import type { ProcessSlot } from './processSlot.ts';
import { announceStop } from './router.ts';
import type { KernelRun } from './run.ts';
import { beginTermination, scheduleRestart } from './termination.ts';
import { SCRIPT_ADDRESS } from './trace.ts';
import type { Address, Micros, TerminationReason } from './types.ts';

/* The commands `terminate` and `deploy`. Each returns a reason if it could not be applied. */

export const DEFAULT_DOWN_MS = 1_000;
export const DEFAULT_GAP_MS = 1_000;

/** Sends SIGTERM. With `forMicros`, the process restarts that long after the signal, or once it is down if that is later. */
export function terminate(
  run: KernelRun,
  address: Address,
  forMicros: Micros | undefined,
  causeId: number,
): string | undefined {
  const slot = run.getSlot(address);
  const kind = run.world.pool?.kind;
  if (slot.kind !== kind) return `${address} is no ${kind}`;
  if (slot.status === 'crashed') return `${address} is down already`;
  if (slot.termination !== undefined || slot.leaving) return `${address} is stopping already`;
  slot.restartAtMicros = forMicros === undefined ? undefined : run.nowMicros + forMicros;
  sendSignal(run, slot, 'terminate', causeId);
  return undefined;
}

/** Starts to replace the pool's processes, one after another. */
export function startDeploy(
  run: KernelRun,
  downMicros: Micros,
  gapMicros: Micros,
  causeId: number,
): string | undefined {
  if (run.deploy !== undefined) return 'a deploy is running already';
  const version = run.version + 1;
  run.version = version;
  const id = run.emit('deployStarted', SCRIPT_ADDRESS, causeId, { version });
  run.deploy = { downMicros, gapMicros, causeId: id, current: undefined };
  continueDeploy(run);
  return undefined;
}

/** Replaces the next process that runs an old version, or ends the deploy. */
export function continueDeploy(run: KernelRun): void {
  const { deploy, version } = run;
  invariant(deploy !== undefined, 'no deploy is running');
  const next = run.addresses
    .map((address) => run.getSlot(address))
    .find((slot) => slot.kind === run.world.pool?.kind && slot.version < version && !slot.leaving);
  if (next === undefined) {
    run.deploy = undefined;
    run.emit('deployFinished', SCRIPT_ADDRESS, deploy.causeId, { version });
    return;
  }
  run.deploy = { ...deploy, current: next.address };
  if (next.status === 'crashed') scheduleRestart(run, next, deploy.causeId);
  else if (next.termination === undefined) sendSignal(run, next, 'deploy', deploy.causeId);
}

function sendSignal(run: KernelRun, slot: ProcessSlot, reason: TerminationReason, causeId: number): void {
  const id = beginTermination(run, slot, reason, causeId);
  announceStop(run, slot.address, id);
  notifyProcess(run, slot, { type: 'leaveRequested', isTerminated: true }, 'leaveRequested', id, {});
}
