import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import { getWorkerNumber } from './addresses.ts';
import type {
  DispatcherData,
  DispatcherEffect,
  DispatcherEnv,
  DispatcherResult,
  DispatcherSpec,
} from './dispatcher.ts';
import { admitAndDispatch, isDeregistered, prependEffects, releaseSlot } from './dispatching.ts';

/*
 * How the dispatcher's routing follows planned stops. Kubernetes updates the endpoints at the same time as it shuts the pod
 * down, not before: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
 */

type Event<Type extends 'workerStopping' | 'workerStarted' | 'timer.routing'> = EventOf<DispatcherSpec, Type>;

export function startRoutingDelay(
  data: DispatcherData,
  { message, from, env }: Event<'workerStopping'>,
): DispatcherResult {
  const worker = getWorkerNumber(from);
  if (data.replacing.includes(worker)) return {};
  const afterMicros = msToMicros(env.parameters.routingDelayMs);
  if (afterMicros === 0 || message.isOverdue) return deregister(data, worker);
  return {
    data: { stopping: data.stopping.set(worker, 'routed') },
    effects: [{ kind: 'startTimer', name: `routing:${worker}`, afterMicros }],
  };
}

export function endRoutingDelay(data: DispatcherData, { name }: Event<'timer.routing'>): DispatcherResult {
  return deregister(data, parseTimerId(name));
}

/** The worker's jobs stay open until it has drained. Its pending health checks no longer count. */
function deregister(data: DispatcherData, worker: number): DispatcherResult {
  const isOther = (other: number) => other !== worker;
  let { checks } = data;
  for (const [check, checked] of data.checks) if (checked === worker) checks = checks.delete(check);
  let { connections } = data;
  for (const [number, connection] of data.connections)
    if (connection.worker === worker) connections = connections.delete(number);
  return {
    data: {
      stopping: data.stopping.set(worker, 'deregistered'),
      picked: data.picked.filter(isOther),
      starting: data.starting.filter(isOther),
      checks,
      connections,
    },
    effects: [{ kind: 'note', fact: { kind: 'workerDeregistered', worker: createAddress('worker', worker) } }],
  };
}

/** Restarts an unhealthy worker, unless it is stopping anyway. There is no routing delay, because the dispatcher decides this. */
export function replaceWorker(data: DispatcherData, worker: number, env: DispatcherEnv): DispatcherResult {
  if (data.stopping.has(worker) || worker > env.parameters.workers)
    return { next: { ...data, health: data.health.delete(worker) } };
  const address = createAddress('worker', worker);
  const wasStarting = env.parameters.checksDuringStart && data.starting.includes(worker);
  const { data: changes, effects = [] } = deregister(data, worker);
  return {
    next: { ...data, ...changes, health: data.health.delete(worker), replacing: [...data.replacing, worker] },
    effects: [
      { kind: 'note', fact: { kind: 'workerReplaced', worker: address, ...(wasStarting && { wasStarting }) } },
      ...effects,
      { kind: 'replace', target: address },
    ],
  };
}

/** The jobs that a crash has taken don't count against the replacement. */
function forgetJobs(data: DispatcherData, worker: number): DispatcherData {
  let next = data;
  for (const [copyId, holder] of data.open) if (holder === worker) next = releaseSlot(next, copyId);
  return { ...next, replacing: data.replacing.filter((other) => other !== worker) };
}

/** A worker that is back within the routing delay was never deregistered. One that warms up gets jobs once it is ready. */
export function register(data: DispatcherData, { message, from, env }: Event<'workerStarted'>): DispatcherResult {
  const worker = getWorkerNumber(from);
  const others = data.starting.filter((other) => other !== worker);
  const starting = message.isWarmingUp ? [...others, worker] : others;
  const isReplacement = data.replacing.includes(worker);
  const known = isReplacement ? forgetJobs(data, worker) : data;
  const effect: DispatcherEffect = isDeregistered(data, worker)
    ? { kind: 'note', fact: { kind: 'workerRegistered', worker: from, ...(isReplacement && { isReplacement }) } }
    : { kind: 'cancelTimer', name: `routing:${worker}` };
  const launchedMicros = data.launchedMicros.set(worker, env.elapsedMicros);
  const next = { ...known, stopping: data.stopping.delete(worker), starting, launchedMicros };
  return prependEffects([effect], admitAndDispatch(next, env));
}
