import type { KernelRun } from './run.ts';
import type { Address, Disruption, InFlight, KernelWorld, Message, Parameters, PoolChange } from './types.ts';

/*
 * What the platform tells a pool's router about planned stops and broken connections. Notices don't depend on the pool's
 * process, which may be paused or gone. They are queued here, and delivered at the end of the current event.
 */

/** Undefined if the world has no router, or the change is of no interest to it. */
export const getNotice = (run: KernelRun, address: Address, change: PoolChange): Message | undefined =>
  run.world.pool?.router?.getNotice(address, change, run.view);

export function queueNotice(run: KernelRun, about: Address, notice: Message | undefined, causeId: number): void {
  if (notice !== undefined) run.notices.push({ about, notice, causeId });
}

export function reportDisruption(run: KernelRun, disruption: Disruption): void {
  if (run.world.pool?.router !== undefined) run.disruptions.push(disruption);
}

/** A paused router is skipped, because its mailbox may settle its requests. Its resume is a disruption of its own. */
export function checkConnections(run: KernelRun, disruption: Disruption): void {
  const router = run.world.pool!.router!;
  if (run.getSlot(router.address).status !== 'up') return;
  const notice = router.findLostConnections(disruption, run.view, run.decider?.rule);
  queueNotice(run, disruption.address, notice, disruption.entryId);
}

export function announceStop(run: KernelRun, address: Address, causeId: number): void {
  if (run.world.pool?.router === undefined || run.announcedStops.includes(address)) return;
  run.announcedStops = [...run.announcedStops, address];
  queueNotice(run, address, getNotice(run, address, { kind: 'stopping' }), causeId);
}

/** Ends an announced stop. A router that restarts has lost its memory, and is told of all current stops again. */
export function announceBoot(run: KernelRun, address: Address, causeId: number): void {
  if (address === run.world.pool?.router?.address) {
    for (const stopped of run.announcedStops)
      queueNotice(run, stopped, getNotice(run, stopped, { kind: 'stoppedEarlier' }), causeId);
  } else if (run.announcedStops.includes(address)) {
    run.announcedStops = run.announcedStops.filter((other) => other !== address);
    queueNotice(run, address, getNotice(run, address, { kind: 'started' }), causeId);
  }
}

/** After a planned stop or a process crash, the machine refuses connections. One that is down is silent. */
export const getRefusalNotice = (run: KernelRun, { to, message }: InFlight): Message | undefined =>
  run.announcedStops.includes(to) || run.slots.get(to)?.refusesConnections
    ? getNotice(run, to, { kind: 'refused', message })
    : undefined;

/** Only a router can tell a crashed process from a machine that is down. */
export const canCrashProcess = ({ pool }: KernelWorld, kind: string, parameters: Parameters): boolean =>
  pool?.kind === kind && pool.router?.hasProcessCrashes(parameters) === true;
