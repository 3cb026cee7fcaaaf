import type { ProcessSlot } from './processSlot.ts';
import type { KernelRun } from './run.ts';
import type { Address, Micros, TerminationReason } from './types.ts';

/*
 * The deadlines of planned stops. As in Kubernetes, the platform keeps them, so they hold whatever the process does:
 * https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
 */

/** Undefined if the process has no deadline for stopping. */
export function getGracePeriod(run: KernelRun, slot: ProcessSlot): Micros | undefined {
  const { pool } = run.world;
  if (pool?.kind !== slot.kind) return undefined;
  const micros = pool.gracePeriodMicros(run.parameters);
  return micros === 0 ? undefined : micros;
}

/** Starts the grace period, and returns the id of the `terminated` entry. The caller sends the signal. */
export function beginTermination(
  run: KernelRun,
  slot: ProcessSlot,
  reason: TerminationReason,
  causeId: number,
): number {
  const graceMicros = getGracePeriod(run, slot);
  const deadlineMicros = graceMicros === undefined ? undefined : run.nowMicros + graceMicros;
  slot.termination = { reason, sinceMicros: run.nowMicros, deadlineMicros };
  const id = run.emit('terminated', slot.address, causeId, { reason, graceMicros });
  if (deadlineMicros !== undefined) {
    slot.killSeq = ++run.seq;
    run.eventQueue.add({ at: deadlineMicros, seq: slot.killSeq, what: 'kill', address: slot.address, causeId: id });
  }
  return id;
}

/** Schedules the start of a process that is down, if a deploy, a `terminate` with `forMs` or a restart policy wants it back. */
export function scheduleRestart(run: KernelRun, slot: ProcessSlot, causeId: number): void {
  const dueMicros = run.deploy?.current === slot.address ? run.nowMicros + run.deploy.downMicros : slot.restartAtMicros;
  if (dueMicros === undefined) return;
  slot.restartAtMicros = Math.max(dueMicros, run.nowMicros);
  slot.restartSeq = ++run.seq;
  run.eventQueue.add({
    at: slot.restartAtMicros,
    seq: slot.restartSeq,
    what: 'restart',
    address: slot.address,
    causeId,
  });
}

/** Lets a deploy go on, if it was waiting for this process to come back or to leave. */
export function releaseDeploy(run: KernelRun, address: Address): void {
  if (run.deploy?.current !== address) return;
  run.deploy = { ...run.deploy, current: undefined };
  run.eventQueue.add({ at: run.nowMicros + run.deploy.gapMicros, seq: ++run.seq, what: 'continueDeploy' });
}
