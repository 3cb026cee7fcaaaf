import { getStatusLabel } from '#engine/scene/faults.ts';
import type { LaneWorkerProps } from '#engine/scene/shapes/laneWorker.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { ProcessOf } from '#engine/simulation/kernel/types.ts';
import { hasNoWorker } from '../model/protocol/dispatching.ts';
import { DISPATCHER, getWorkerNumber } from '../model/protocol/index.ts';
import type { Distribution, View } from '../model/types.ts';

/* Which workers the dispatcher sends jobs to, as both pictures of this world show it. */

export function isRejectingAll(view: View): boolean {
  const { parameters } = view;
  const data = getProcess(view, DISPATCHER)?.data;
  return parameters.whenNoWorker === 'fail' && data !== undefined && hasNoWorker(data, { parameters });
}

/** Whether the dispatcher lets jobs through to a worker. */
export function getGate(worker: number, view: View): LaneWorkerProps['gate'] {
  const { breakers, health, stopping } = getProcess(view, DISPATCHER)?.data ?? {};
  if (stopping?.get(worker) === 'deregistered') return 'shut';
  const breaker = breakers?.get(worker);
  if (breaker?.is === 'open' || health?.get(worker)?.isOut === true) return 'shut';
  return breaker?.is === 'halfOpen' ? 'ajar' : undefined;
}

/** Whether the dispatcher sends jobs to a worker only because it has not learned of its planned stop yet. */
export function isStillRouted(worker: number, view: View): boolean {
  const data = getProcess(view, DISPATCHER)?.data;
  if (data?.stopping.get(worker) !== 'routed' || getGate(worker, view) === 'shut') return false;
  return !data.starting.includes(worker) && !data.retiredUnavailable.includes(worker);
}

/** The words beside a worker's name. Empty if all is as usual. */
export function getWorkerLabel(process: ProcessOf<Distribution, 'worker'>, view: View): string {
  const number = getWorkerNumber(process.address);
  // Its status then gets a tag of its own.
  if (isStillRouted(number, view)) return 'still gets jobs';
  if (process.status !== 'up') return getStatusLabel(process);
  if (process.state === 'starting') return 'starting';
  const gate = getGate(number, view);
  return gate === 'shut' ? 'no new jobs' : gate === 'ajar' ? 'half-open' : '';
}
