import {
  type Backlog,
  findSlowWait,
  findStoppedState,
  findStoppedWait,
  inState,
  type MeterQuestion,
  type Wait,
  waitsFor,
} from '#engine/narration/waits.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { type DistributionTotals, distributionTotals } from '../../model/metrics/totals.ts';
import { DISPATCHER } from '../../model/protocol/addresses.ts';
import { toCopyId, toJobId } from '../../model/protocol/job.ts';
import { getCarriedJobs } from '../../model/protocol/messages.ts';
import { explainBusyEjections, explainMissingWorkers, isAvailable } from './availability.ts';
import { explainStaleCount } from './impediments.ts';
import { explainRetryStorm, explainWait } from './load.ts';
import { explainStall } from './outcomes.ts';
import type { DistributionHistory } from './queries.ts';

const getTracker = (run: DistributionHistory) => run.recorded.fold<DistributionTotals>(distributionTotals.id).tracker;

/** The attempts that no worker has begun. The meter “Queued at workers” counts only those in a worker's queue. */
export function getBacklog(run: DistributionHistory, { metricId }: MeterQuestion): Backlog {
  const { waiting, working } = getTracker(run);
  const inTransit = new Set(
    run.recorded.end
      .inFlight()
      .flatMap(({ message, held }) => (held ? [] : getCarriedJobs(message)))
      .map(({ id, attempt }) => toCopyId(id, attempt)),
  );
  const queued = new Set(
    getProcesses(run.recorded.end, 'worker')
      .flatMap(({ data }) => [...(data?.queue ?? [])])
      .map(({ id, attempt }) => toCopyId(id, attempt)),
  );
  const copies = [...waiting]
    .filter(([copyId, { at }]) =>
      metricId === 'queuedAtWorkers' ? queued.has(copyId) : at !== undefined || !inTransit.has(copyId),
    )
    .sort(([, a], [, b]) => a.sinceMicros - b.sinceMicros);
  const retryCount = copies.filter(([copyId]) => copyId !== toJobId(copyId)).length;
  const busy = new Set(working.values());

  function getWait(worker: Address | undefined): Wait {
    if (worker === undefined) {
      if (run.setting('dispatchPolicy') === 'byHand') return waitsFor('blocked', 'a worker to be picked by hand');
      const explain = () =>
        explainWait({ causes: [explainStaleCount(run, NOW)], otherwise: explainMissingWorkers(run, NOW) }, run);
      return findStoppedWait(DISPATCHER, run) ?? waitsFor('freeWorker', 'a free worker at the load balancer', explain);
    }
    const explainOne = () => [describePolicy(worker, run)];
    const fault = findStoppedWait(worker, run, explainOne) ?? findSlowWait(worker, run, explainOne);
    if (fault) return fault;
    if (!busy.has(worker)) return inState('inProgress', 'on the way to an idle worker');
    return inState('freeWorker', 'queued at a busy worker', () => [
      ...explainQueue(worker, busy, run),
      // A storm's backlog outlasts the storm.
      retryCount > 1 && !explainRetryStorm(run) ? 'Retries have added to the backlog.' : undefined,
    ]);
  }
  return {
    noun: retryCount > 0 ? 'pending attempt' : 'pending job',
    waits: copies.map(([, { at }]) => getWait(at)),
  };
}

/** The load explains a queue only if no worker is free. */
function explainQueue(holder: Address, busy: ReadonlySet<Address>, run: DistributionHistory) {
  const workers = getProcesses(run.recorded.end, 'worker').map(({ address }) => address);
  const hasFreeWorker = workers.some((worker) => !busy.has(worker) && isAvailable(worker, run, NOW));
  if (hasFreeWorker) return [describePolicy(holder, run)];
  const causes = [explainBusyEjections(run, NOW)];
  const faults = [explainStall(holder, run, NOW)];
  return explainWait({ holder, faults, causes, otherwise: explainMissingWorkers(run, NOW) }, run);
}

/** Why a worker that is behind has a queue. */
function describePolicy(worker: Address, run: DistributionHistory): string | undefined {
  const policy = run.setting('dispatchPolicy');
  if (findStoppedState(worker, run) === 'frozen')
    return `While ${run.name(worker)} is frozen, the jobs sent to it lie unread.`;
  if (run.last('jobStolen') !== undefined) return undefined;
  if (policy === 'roundRobin' && isAvailable(worker, run, NOW))
    return `Round robin gives ${run.name(worker)} its turn, however long its queue is.`;
  return `A job that was sent to ${run.name(worker)} stays in its queue, even if another worker is free.`;
}
