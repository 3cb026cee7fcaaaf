import { maxOf } from '#common/utils/math.ts';
import { blocks, SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { createAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { CLIENTS, DISPATCHER } from '../../model/protocol/index.ts';
import type { DistributionEvidence, DistributionFault } from './types.ts';

/* Which process a fault takes away from which, and for how long. */

export type Span = { readonly fromMs: number; readonly toMs: number };

export const isDuring = (entry: TraceEntry, { fromMs, toMs }: Span): boolean =>
  getEntryMs(entry) >= fromMs && getEntryMs(entry) <= toMs;

/** The time in which the health checks before an ejection failed. */
export function getCheckPeriod(run: DistributionEvidence, ejection: TraceEntry): Span {
  const toMs = getEntryMs(ejection);
  const { healthCheckMs, healthTimeoutMs, unhealthyAfter } = run.getParametersAt(toMs);
  return { fromMs: toMs - healthTimeoutMs - unhealthyAfter * healthCheckMs, toMs };
}

export const isWorker = (address: Address): boolean => parseAddress(address).kind === 'worker';

/** The faults that keep the clients' jobs from the load balancer. */
export const findBalancerFaults = (run: DistributionEvidence): readonly DistributionFault[] =>
  run.findFaults(SILENCING_FAULTS).filter((fault) => {
    const isNetworkFault = fault.command.do === 'cut' || fault.command.do === 'partition';
    return isNetworkFault ? blocks(fault, CLIENTS, DISPATCHER) : fault.addresses.includes(DISPATCHER);
  });

/** The faults that keep the jobs of a working load balancer from some workers. */
export function findWorkerFaults(run: DistributionEvidence) {
  const balancerFaults = findBalancerFaults(run);
  const all = [...new Set(run.all('started').map(({ address }) => address))].filter(isWorker);
  return run.findFaults(SILENCING_FAULTS).flatMap((fault) => {
    const workers = balancerFaults.includes(fault) ? [] : all.filter((to) => blocks(fault, DISPATCHER, to));
    return workers.length > 0 ? { fault, workers } : [];
  });
}

/** The longest period in which faults and planned stops leave no worker, with the fault that took the last one. */
export function findTotalOutage(run: DistributionEvidence) {
  const stops = run.findFaults('terminate').map((fault) => ({ fault, workers: fault.addresses }));
  const absences = [...findWorkerFaults(run), ...stops];
  const outages = absences.flatMap(({ fault }) => {
    const { fromMs } = fault;
    const current = absences.filter((other) => other.fault.fromMs <= fromMs && other.fault.toMs > fromMs);
    const count = run.getParametersAt(fromMs).workers;
    const backMs = Array.from({ length: count }, (_, index) => {
      const own = current.filter(({ workers }) => workers.includes(createAddress('worker', index + 1)));
      return maxOf(own.map((other) => other.fault.toMs));
    });
    const added = run.first('started', (entry) => isWorker(entry.address) && getEntryMs(entry) > fromMs);
    const toMs = Math.min(...backMs, added ? getEntryMs(added) : Infinity);
    return toMs > fromMs ? { fault, count, fromMs, toMs } : [];
  });
  return outages.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs))[0];
}
