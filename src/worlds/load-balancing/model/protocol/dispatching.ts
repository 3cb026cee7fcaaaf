import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import { allowsRequest } from '../../../common/model/breaker.ts';
import { hasConnections, hasNodes, type Params } from '../parameters.ts';
import { getWorkerNumber } from './addresses.ts';
import { halfOpenTimer } from './breaker.ts';
import type { DispatcherData, DispatcherEffect, DispatcherEnv, DispatcherResult } from './dispatcher.ts';
import type { DispatcherFact } from './facts.ts';
import { type Job, toCopyId } from './job.ts';
import { getPolicy } from './policies/index.ts';
import type { WorkerChoice } from './policies/policy.ts';
import { CHOOSE_WORKER } from './rules.ts';

/*
 * Admitting jobs and choosing their workers: what the dispatcher's actions have in common.
 */

type Settings = Pick<DispatcherEnv, 'parameters'>;

/** The unfinished jobs of each worker, up to the last one that may get jobs. */
export function getLoads({ unfinished, stopping }: DispatcherData, { parameters }: Settings): readonly number[] {
  let length = parameters.workers;
  stopping.forEach((routing, worker) => {
    if (routing === 'routed') length = Math.max(length, worker);
  });
  if (unfinished.length === length) return unfinished;
  return Array.from({ length }, (_, index) => unfinished[index] ?? 0);
}

/** Whether the dispatcher has learned of the worker's planned stop. */
export const isDeregistered = ({ stopping }: DispatcherData, worker: number): boolean =>
  stopping.get(worker) === 'deregistered';

/** Whether health checks or its circuit breaker keep jobs from a worker. */
export const isEjected = ({ health, breakers }: DispatcherData, worker: number): boolean =>
  health.get(worker)?.isOut === true || !allowsRequest(breakers.get(worker));

export const isUnavailable = (data: DispatcherData, worker: number): boolean =>
  data.starting.includes(worker) || isEjected(data, worker) || isDeregistered(data, worker);

/** When a starting worker's health checks don't count. Undefined once it is ready, and if starts aren't checked at all. */
export function getHealthGracePeriod(
  { starting, launchedMicros }: DispatcherData,
  worker: number,
  { healthCheckMs, checksDuringStart, healthGraceMs }: Params,
): { readonly startMicros: Micros; readonly endMicros: Micros } | undefined {
  if (healthCheckMs === 0 || !checksDuringStart || !starting.includes(worker)) return undefined;
  const startMicros = launchedMicros.get(worker)!;
  return { startMicros, endMicros: startMicros + msToMicros(healthGraceMs) };
}

/** The numbers of the workers that may get jobs; undefined if all may. A surplus worker may only for the routing delay. */
function getAvailableWorkers(data: DispatcherData, count: number, env: Settings): readonly number[] | undefined {
  const { starting, health, breakers, stopping } = data;
  if (starting.length + health.size + breakers.size + stopping.size === 0) return undefined;
  const isKnown = (worker: number) =>
    worker <= env.parameters.workers || (stopping.has(worker) && !data.retiredUnavailable.includes(worker));
  return Array.from({ length: count }, (_, index) => index + 1).filter(
    (worker) => isKnown(worker) && !isUnavailable(data, worker),
  );
}

/** As HAProxy's `leastconn`: among equals, the worker whose count has been the same for longest. */
function chooseLeastRecentlyUsed(data: DispatcherData, env: Settings): WorkerChoice | undefined {
  const { recentlyUsed } = data;
  const loads = getLoads(data, env);
  const [worker] = listAvailableWorkers(data, env).toSorted(
    (a, b) => loads[a - 1]! - loads[b - 1]! || recentlyUsed.indexOf(a) - recentlyUsed.indexOf(b),
  );
  return worker === undefined ? undefined : { worker };
}

/** The policy sees only the available workers, renumbered from 1. */
function chooseByPolicy(data: DispatcherData, env: DispatcherEnv): WorkerChoice | undefined {
  const { dispatchPolicy, tieBreak } = env.parameters;
  if (dispatchPolicy === 'leastBusy' && tieBreak === 'leastRecentlyUsed') return chooseLeastRecentlyUsed(data, env);
  const { chooseWorker } = getPolicy(dispatchPolicy);
  const unfinished = getLoads(data, env);
  const { last } = data;
  const available = getAvailableWorkers(data, unfinished.length, env);
  if (available === undefined) return chooseWorker({ unfinished, last, env });
  const choice = chooseWorker({
    unfinished: available.map((worker) => unfinished[worker - 1]!),
    last: available.filter((worker) => worker <= last).length,
    env,
  });
  if (choice === undefined) return undefined;
  return { worker: available[choice.worker - 1]!, looked: choice.looked?.map((number) => available[number - 1]!) };
}

/** Undefined in a run without a learner's rule. */
function chooseByRule(data: DispatcherData, job: Job, env: DispatcherEnv): WorkerChoice | undefined {
  const { failed = [] } = data;
  const unfinished = getLoads(data, env);
  const available = getAvailableWorkers(data, unfinished.length, env) ?? unfinished.map((_, index) => index + 1);
  if (available.length === 0) return undefined;
  const chosen = askLearnerRule(env, CHOOSE_WORKER, () => ({
    job: { number: job.id, random: env.random('dispatching') },
    workers: available.map((worker) => ({
      name: createAddress('worker', worker),
      waiting: unfinished[worker - 1]!,
      failed: failed[worker - 1]?.filter((isFailed) => isFailed).length ?? 0,
    })),
  }));
  if (chosen === undefined) return undefined;
  return { worker: getWorkerNumber(typeof chosen === 'string' ? chosen : chosen.name) };
}

/** Changes one worker's count of unfinished jobs, and extends the list if necessary. */
export function addLoad(unfinished: readonly number[], worker: number, delta: number): readonly number[] {
  const next = unfinished.slice();
  while (next.length < worker) next.push(0);
  next[worker - 1]! += delta;
  return next;
}

const markUsed = ({ recentlyUsed }: DispatcherData, worker: number): readonly number[] => [
  ...recentlyUsed.filter((other) => other !== worker),
  worker,
];

export const listAvailableWorkers = (data: DispatcherData, env: Settings): readonly number[] => {
  const { length } = getLoads(data, env);
  return getAvailableWorkers(data, length, env) ?? Array.from({ length }, (_, index) => index + 1);
};

/** A busy worker is available. */
export const hasNoWorker = (data: DispatcherData, env: Settings): boolean =>
  listAvailableWorkers(data, env).length === 0;

type Route = Pick<Extract<DispatcherFact, { kind: 'jobDispatched' }>, 'policy' | 'connection'> & WorkerChoice;

/** Sends a job, which the caller takes out of `waiting`. Adds to `effects`. */
function send(
  data: DispatcherData,
  job: Job,
  route: Route,
  env: DispatcherEnv,
  effects: DispatcherEffect[],
): DispatcherData {
  const { worker, policy, connection } = route;
  const to = createAddress('worker', worker);
  const looked = route.looked?.map((number) => ({ worker: number, unfinished: data.unfinished[number - 1] ?? 0 }));
  const had = data.unfinished[worker - 1] ?? 0;
  const copyId = toCopyId(job.id, job.attempt);
  const isTest = data.breakers.get(worker)?.is === 'halfOpen';
  const fact = { kind: 'jobDispatched', itemId: job.id, attempt: job.attempt, to, policy, had, looked } as const;
  effects.push(
    { kind: 'note', fact: connection === undefined ? fact : { ...fact, connection } },
    { kind: 'send', to, message: { kind: 'job', key: String(copyId), job } },
  );
  const { breakerFailures, breakerTimeoutMs, breakerOpenMs } = env.parameters;
  const isTimed = breakerFailures > 0 && breakerTimeoutMs > 0;
  if (isTimed) effects.push({ kind: 'startTimer', name: `reply:${copyId}`, afterMicros: msToMicros(breakerTimeoutMs) });
  // If the breaker never learns the test's outcome, as when the job is stolen, the timer allows another test.
  if (isTest)
    effects.push(
      { kind: 'note', fact: { kind: 'breakerTested', worker: to, itemId: job.id } },
      halfOpenTimer(worker, breakerTimeoutMs + breakerOpenMs),
    );
  return {
    ...data,
    unfinished: addLoad(data.unfinished, worker, 1),
    open: data.open.set(copyId, worker),
    sentMicros: data.sentMicros.set(copyId, env.elapsedMicros),
    timed: isTimed ? data.timed.set(copyId, worker) : data.timed,
    recentlyUsed: markUsed(data, worker),
    last: policy === 'connection' ? data.last : worker,
    breakers: isTest ? data.breakers.set(worker, { is: 'halfOpen', test: copyId }) : data.breakers,
  };
}

/**
 * Filters the nodes by their pods' requests, then scores them, as in Kubernetes' “Kubernetes Scheduler” and “Resource Bin
 * Packing”. A pod that fits nowhere blocks no later one.
 */
function schedulePods(before: DispatcherData, env: DispatcherEnv): DispatcherResult {
  const { nodeCpus, nodeScoring: policy } = env.parameters;
  const effects: DispatcherEffect[] = [];
  let data = before;
  const free = new Map(listAvailableWorkers(data, env).map((node) => [node, nodeCpus]));
  for (const [copyId, node] of data.open)
    if (free.has(node)) free.set(node, free.get(node)! - data.requests.get(copyId)!);
  const placed = new Set<Job>();
  for (const job of before.waiting) {
    const { id: itemId, attempt, cpus = 1 } = job;
    const copyId = toCopyId(itemId, attempt);
    const fitting = [...free].filter(([, room]) => room >= cpus);
    if (!data.requests.has(copyId)) {
      data = { ...data, requests: data.requests.set(copyId, cpus) };
      if (fitting.length === 0)
        effects.push({ kind: 'note', fact: { kind: 'podPending', itemId, attempt, cpus, free: [...free.values()] } });
    }
    // Ties go to the lowest number. Kubernetes picks at random.
    const [best] = fitting.sort(([, a], [, b]) => (policy === 'leastAllocated' ? b - a : a - b));
    if (best === undefined) continue;
    const [worker, room] = best;
    data = send(data, job, { worker, policy }, env, effects);
    placed.add(job);
    if (isUnavailable(data, worker)) free.delete(worker);
    else free.set(worker, room - cpus);
  }
  const waiting = placed.size === 0 ? data.waiting : data.waiting.filter((job) => !placed.has(job));
  return { next: { ...data, waiting }, effects };
}

/** Undefined if the connection has to be opened: it is new or too old (gRPC proposal A9), or its worker gets no jobs. */
function followConnection(data: DispatcherData, connection: number, env: DispatcherEnv): Route | undefined {
  const known = data.connections.get(connection);
  if (known === undefined || !listAvailableWorkers(data, env).includes(known.worker)) return undefined;
  const maxAgeMicros = msToMicros(env.parameters.connectionMaxAgeMs) || Number.POSITIVE_INFINITY;
  if (env.elapsedMicros - known.sinceMicros >= maxAgeMicros) return undefined;
  return { worker: known.worker, policy: 'connection' };
}

function chooseRoute(data: DispatcherData, job: Job, env: DispatcherEnv): Route | undefined {
  const byRule = chooseByRule(data, job, env);
  if (byRule !== undefined) return { ...byRule, policy: CHOOSE_WORKER.name };
  const [picked] = data.picked;
  const choice = picked === undefined ? chooseByPolicy(data, env) : { worker: picked };
  return choice && { ...choice, policy: env.parameters.dispatchPolicy };
}

/** Sends waiting jobs to workers, oldest first, until a job gets no worker. */
export function dispatchWaiting(before: DispatcherData, env: DispatcherEnv): DispatcherResult {
  if (hasNodes(env.parameters)) return schedulePods(before, env);
  const effects: DispatcherEffect[] = [];
  let data = before;
  for (let next = data.waiting.popFront(); next !== undefined; next = data.waiting.popFront()) {
    const [job, waiting] = next;
    const connection = hasConnections(env.parameters) ? ((job.id - 1) % env.parameters.connections) + 1 : undefined;
    const route = (connection && followConnection(data, connection, env)) || chooseRoute(data, job, env);
    if (route === undefined) break;
    let { connections } = data;
    if (connection !== undefined && route.policy !== 'connection') {
      connections = connections.set(connection, { worker: route.worker, sinceMicros: env.elapsedMicros });
      const worker = createAddress('worker', route.worker);
      effects.push({ kind: 'note', fact: { kind: 'connectionOpened', connection, worker } });
    }
    const picked = data.picked.length === 0 ? data.picked : data.picked.slice(1);
    data = send(
      { ...data, waiting, picked, connections },
      job,
      connection ? { ...route, connection } : route,
      env,
      effects,
    );
  }
  return { next: data, effects };
}

export const isFull = ({ open }: DispatcherData, { parameters }: DispatcherEnv): boolean =>
  parameters.openJobsLimit > 0 && open.size >= parameters.openJobsLimit;

export const admit = (data: DispatcherData, job: Job): DispatcherData => ({
  ...data,
  waiting: data.waiting.pushBack(job),
  open: data.open.set(toCopyId(job.id, job.attempt), 0),
});

/** Stops counting a dispatched job against any limit. */
export const releaseSlot = (data: DispatcherData, copyId: number): DispatcherData => ({
  ...data,
  unfinished: addLoad(data.unfinished, data.open.get(copyId)!, -1),
  open: data.open.delete(copyId),
  sentMicros: data.sentMicros.delete(copyId),
  expiring: data.expiring.delete(copyId),
  overdue: data.overdue.delete(copyId),
  recentlyUsed: markUsed(data, data.open.get(copyId)!),
  requests: data.requests.delete(copyId),
});

/** Admits held-back jobs while there is room, then dispatches. */
export function admitAndDispatch(before: DispatcherData, env: DispatcherEnv): DispatcherResult {
  let data = before;
  while (!isFull(data, env)) {
    const next = data.outside.popFront();
    if (next === undefined) break;
    data = admit({ ...data, outside: next[1] }, next[0]);
  }
  return dispatchWaiting(data, env);
}

export const prependEffects = (
  first: readonly DispatcherEffect[],
  { effects = [], ...rest }: DispatcherResult,
): DispatcherResult => ({ ...rest, effects: [...first, ...effects] });
