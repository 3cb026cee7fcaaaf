import { sumBy } from '#common/utils/math.ts';
import { isOnLink } from '#engine/failures/faults.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getCoordinators, hasLockService, LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import { getRoundTripMs } from '../../model/protocol/timing.ts';
import type { LeaderElectionEvidence as Evidence, LeaderElectionFault as Fault } from './types.ts';

/* The state of the processes, links and clocks at a time. */

const STOPPING_FAULTS = ['crash', 'pause', 'stop'] as const;

export type PeriodMs = { readonly fromMs: number; readonly toMs: number };

/** A single instant. */
export const at = (atMs: number): PeriodMs => ({ fromMs: atMs, toMs: atMs });

/** A fault that ends as the period begins has no part in it. */
const isActive = (fault: Fault, { fromMs }: PeriodMs): boolean => !fault.hasEnded || fault.toMs > fromMs;

/** The crash, shutdown or pause of a process. */
export const findStop = (run: Evidence, target: Address, when: PeriodMs): Fault | undefined =>
  run.findFaults(STOPPING_FAULTS, { target, ...when }).find((fault) => isActive(fault, when));

/** The link failure or network partition that stops the messages in one direction. */
export const findCut = (run: Evidence, from: Address, to: Address, when: PeriodMs): Fault | undefined =>
  run
    .findFaults(['cut', 'partition'], when)
    .filter((fault) => isActive(fault, when))
    .find((fault) => isOnLink(fault, from, to));

/** The fault because of which a coordinator gets no answer from the lock service. */
export const findLockServiceFault = (run: Evidence, coordinator: Address, when: PeriodMs): Fault | undefined =>
  findStop(run, LOCK_SERVICE, when) ??
  findCut(run, coordinator, LOCK_SERVICE, when) ??
  findCut(run, LOCK_SERVICE, coordinator, when);

/** The coordinators that run and are allowed to lead. */
export const getCandidates = (run: Evidence, atMs: number): readonly Address[] =>
  getCoordinators(run.parameters)
    .slice(0, run.parameters.strategy === 'static' ? 1 : undefined)
    .filter((coordinator) => findStop(run, coordinator, at(atMs)) === undefined);

/** The fault that keeps every running coordinator from the lock service. */
export function findOutage(run: Evidence, atMs: number): Fault | undefined {
  if (!hasLockService(run.parameters.strategy)) return undefined;
  const faults = getCandidates(run, atMs).map((coordinator) => findLockServiceFault(run, coordinator, at(atMs)));
  return faults.includes(undefined) ? undefined : faults[0];
}

/** A slow link, and how much it adds to each message in one direction. */
export function findSlowLink(run: Evidence, from: Address, to: Address, when: PeriodMs) {
  const fault = run.findFaults('slowLink', when).find((slowLink) => isOnLink(slowLink, from, to));
  return { fault, byMs: fault?.command.byMs ?? 0 };
}

/** The longest that a request to the lock service takes, and the fault that slows it, if there is one. */
export function getRenewalTime(run: Evidence, coordinator: Address, when: PeriodMs) {
  const parameters = run.getParametersAt(when.toMs);
  const slowdown = run.findFault('slow', { target: LOCK_SERVICE, ...when });
  const diskMs = parameters.lockServiceDiskSyncMs * (slowdown?.command.factor ?? 1);
  const links = [
    findSlowLink(run, coordinator, LOCK_SERVICE, when),
    findSlowLink(run, LOCK_SERVICE, coordinator, when),
  ];
  const faults = [slowdown, ...links.map(({ fault }) => fault)];
  return {
    diskMs,
    roundTripMs: getRoundTripMs(diskMs, parameters) + sumBy(links, ({ byMs }) => byMs),
    fault: pickFault(run, faults),
  };
}

/** The speed of a process's clock, where 1 is right, and the fault that set it. */
export function getClock(run: Evidence, target: Address, when: PeriodMs) {
  const fault = run.findFaults('skew', { target, ...when }).find(({ command }) => command.ratePpm !== undefined);
  return { fault, rate: (fault?.command.ratePpm ?? TRUE_RATE_PPM) / TRUE_RATE_PPM };
}

/** The fault to blame. The evidence lists the harm's triggers first. */
export const pickFault = (run: Evidence, faults: readonly (Fault | undefined)[]): Fault | undefined =>
  run.faults.find((fault) => faults.includes(fault));

/** The incident to report: one that needs no fault, or else that of the first fault, because triggers come first. */
export function pickIncident<Incident extends { readonly fault: Fault | undefined }>(
  run: Evidence,
  incidents: readonly Incident[],
): Incident | undefined {
  const getRank = ({ fault }: Incident) => (fault === undefined ? -1 : run.faults.indexOf(fault));
  return incidents.toSorted((a, b) => getRank(a) - getRank(b))[0];
}
