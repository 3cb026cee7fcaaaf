import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, PoolChange, Router } from '#engine/simulation/kernel/types.ts';
import { findLostConnections } from './lostConnections.ts';
import { hasNodes } from './parameters.ts';
import { DISPATCHER, type DistributionMessage, getCarriedJobs, type Job } from './protocol/index.ts';
import type { PlatformToDispatcher } from './protocol/messages.ts';
import { getHeldJobs } from './protocol/worker.ts';
import type { Distribution, View } from './types.ts';

/** What the dispatcher is told about planned stops, process crashes and lost jobs. */
export const router: Router<Distribution> = {
  address: DISPATCHER,
  // Without these settings, the dispatcher needs to know only the number of workers.
  isToldOfScaleIn: ({ routingDelayMs, preStopMs, gracePeriodMs }) => routingDelayMs + preStopMs + gracePeriodMs > 0,
  // A node runs many processes, and no connections lead to it.
  hasProcessCrashes: (parameters) => !hasNodes(parameters),
  getNotice,
  findLostConnections,
};

function getNotice(
  address: Address,
  change: PoolChange<DistributionMessage>,
  view: View,
): PlatformToDispatcher | undefined {
  const worker = getProcess(view, 'worker', address);
  switch (change.kind) {
    case 'stopping':
      return { kind: 'workerStopping' };
    case 'stoppedEarlier':
      return { kind: 'workerStopping', isOverdue: true };
    case 'started':
      return { kind: 'workerStarted', isWarmingUp: worker?.state === 'starting' };
    case 'killed':
      return closeConnections('killed', getHeldJobs(worker?.data));
    case 'processCrashed':
      return sendReset('reset', getHeldJobs(worker?.data), worker?.data?.checks ?? []);
    case 'refused': {
      const { message } = change;
      if (!worker?.refusesConnections) return closeConnections('down', getCarriedJobs(message));
      return sendReset('refused', getCarriedJobs(message), message.kind === 'checkHealth' ? [message.check] : []);
    }
  }

  /** A TCP reset comes from the worker's machine, not from the platform, so it needs the network. */
  function sendReset(
    reason: 'reset' | 'refused',
    jobs: readonly Job[],
    checks: readonly number[],
  ): PlatformToDispatcher | undefined {
    if (jobs.length + checks.length === 0 || findBlockingRule(view.rules(), address, DISPATCHER)) return undefined;
    return { kind: 'connectionsClosed', reason, jobs, checks };
  }
}

/**
 * An Application Load Balancer answers 502 if its target refuses a connection, or closes one during a request:
 * https://docs.aws.amazon.com/elasticloadbalancing/latest/application/load-balancer-troubleshooting.html#http-502-issues
 */
const closeConnections = (reason: 'down' | 'killed', jobs: readonly Job[]): PlatformToDispatcher | undefined =>
  jobs.length === 0 ? undefined : { kind: 'connectionsClosed', reason, jobs };
