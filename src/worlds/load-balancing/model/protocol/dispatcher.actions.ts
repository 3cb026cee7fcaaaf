import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import { hasConnections, restartsWorkers } from '../parameters.ts';
import { CLIENTS, getWorkerNumber } from './addresses.ts';
import { getDesiredWorkers, listProtectedWorkers, needsWarmUpNow, stabilize, usesAutoscaler } from './autoscaler.ts';
import { updateBreakers } from './breaker.ts';
import {
  type DispatcherData,
  type DispatcherSpec,
  type DispatcherEffect as Effect,
  type DispatcherEnv as Env,
  type DispatcherEvent as Event,
  NEW_DISPATCHER,
  type DispatcherResult as Result,
} from './dispatcher.ts';
import {
  addLoad,
  admit,
  admitAndDispatch,
  dispatchWaiting,
  getHealthGracePeriod,
  hasNoWorker,
  isDeregistered,
  isFull,
  isUnavailable,
  prependEffects,
  releaseSlot,
} from './dispatching.ts';
import { isFromProcessCrash } from './facts.ts';
import { recordCheck } from './health.ts';
import { getCopyId, type JobCopy, toCopyId, toJobCopy } from './job.ts';
import { replaceWorker } from './routing.actions.ts';
import { ADMIT } from './rules.ts';

/** How many of each worker's latest outcomes a learner's rule sees. */
const MAX_OUTCOMES = 10;

// ————— settings —————

export function boot(_: DispatcherData, { env }: Event): Result {
  return {
    data: { ...NEW_DISPATCHER, workerCount: env.parameters.workers },
    effects: [...firstHealthCheckTimer(env), ...autoscalerTimer(env)],
  };
}

/** Drops the user's picks that no longer apply, and the state of breakers and health checks that were switched off. */
export function applySettings(
  data: DispatcherData,
  { name, env }: EventOf<DispatcherSpec, 'parameterChanged'>,
): Result {
  const { dispatchPolicy, workers, breakerFailures, healthCheckMs } = env.parameters;
  const resized = resizePool(data, env);
  const { breakers, timed } = breakerFailures === 0 ? NEW_DISPATCHER : resized;
  const { health, checks } = healthCheckMs === 0 ? NEW_DISPATCHER : resized;
  // A connection ends with its worker, and with the setting that made it.
  let { connections } = resized;
  for (const [number, { worker }] of resized.connections)
    if (
      !hasConnections(env.parameters) ||
      number > env.parameters.connections ||
      (worker > workers && env.parameters.routingDelayMs === 0)
    )
      connections = connections.delete(number);
  const picked = dispatchPolicy === 'byHand' ? data.picked.filter((worker) => worker <= workers) : [];
  const timers =
    name === 'healthCheckMs' ? firstHealthCheckTimer(env) : name === 'scaleEveryMs' ? autoscalerTimer(env) : [];
  return prependEffects(
    timers,
    admitAndDispatch({ ...resized, picked, breakers, timed, health, checks, connections }, env),
  );
}

/** Marks new workers as starting if they need a warm-up, and forgets the workers that leave. */
function resizePool(data: DispatcherData, env: Env): DispatcherData {
  const workerCount = env.parameters.workers;
  if (workerCount === data.workerCount) return data;
  const ordered = needsWarmUpNow(env)
    ? Array.from({ length: Math.max(0, workerCount - data.workerCount) }, (_, index) => data.workerCount + index + 1)
    : [];
  let { health, breakers } = data;
  const retiredUnavailable = data.retiredUnavailable.filter((worker) => worker > workerCount);
  for (let worker = workerCount + 1; worker <= data.workerCount; worker++) {
    if (isUnavailable(data, worker)) retiredUnavailable.push(worker);
    health = health.delete(worker);
    breakers = breakers.delete(worker);
  }
  const starting = [...data.starting.filter((worker) => worker <= workerCount), ...ordered];
  let { launchedMicros } = data;
  for (const worker of ordered) launchedMicros = launchedMicros.set(worker, env.elapsedMicros);
  return { ...data, launchedMicros, workerCount, health, breakers, starting, retiredUnavailable };
}

// ————— jobs —————

/** A learner's rule replaces the limit. Undefined in a run without one. */
function admitByRule({ unfinished, waiting }: DispatcherData, env: Env): boolean | undefined {
  const { clientTimeoutMs, processingMs, workers } = env.parameters;
  // Rules divide by the number of workers. And only an admitted job makes an empty pool grow.
  if (workers === 0) return undefined;
  return askLearnerRule(env, ADMIT, () => ({
    job: { customerWaits: clientTimeoutMs },
    queue: {
      // One of each worker's jobs is in work, not waiting.
      waiting: unfinished.reduce((sum, count) => sum + Math.max(0, count - 1), waiting.size),
      workers,
      jobTakes: processingMs,
    },
  }));
}

export function handleUpload(data: DispatcherData, { message, env }: EventOf<DispatcherSpec, 'upload'>): Result {
  const { job } = message;
  // HAProxy answers 503 then, and kube-proxy rejects the connection.
  const isDown = env.parameters.whenNoWorker === 'fail' && hasNoWorker(data, env);
  if (!isDown && (admitByRule(data, env) ?? (!isFull(data, env) && data.outside.size === 0)))
    return dispatchWaiting(admit(data, job), env);
  const { id: itemId, attempt } = job;
  const { openJobsLimit: limit, whenFull } = env.parameters;
  const open = data.open.size;
  if (whenFull === 'wait' && !isDown)
    return {
      data: { outside: data.outside.pushBack(job) },
      effects: [{ kind: 'note', fact: { kind: 'jobHeldBack', itemId, attempt, open, limit } }],
    };
  const key = String(toCopyId(itemId, attempt));
  return {
    effects: [
      {
        kind: 'note',
        fact: { kind: 'jobRefused', itemId, attempt, open, limit, ...(isDown && { hasNoWorker: true }) },
      },
      { kind: 'send', to: CLIENTS, message: { kind: 'refused', key, itemId, attempt } },
    ],
  };
}

/** The worker may now get another job, and there may be room for a job that was held back. */
export function handleFinished(data: DispatcherData, { message, env }: EventOf<DispatcherSpec, 'finished'>): Result {
  if (!data.open.has(getCopyId(message))) return {};
  const { next, effects } = closeJob(data, message, message.isDone, env);
  return prependEffects(effects, admitAndDispatch(next, env));
}

/** The dispatcher answers in place of a worker that is gone, as a load balancer does with HTTP 502. */
export function failConnections(data: DispatcherData, event: EventOf<DispatcherSpec, 'connectionsClosed'>): Result {
  const { message, from: worker, env } = event;
  const effects: Effect[] = [];
  const isReplaced = data.replacing.includes(getWorkerNumber(worker)) && !isFromProcessCrash(message);
  const cause = isReplaced && ({ isUnhealthy: true } as const);
  // A stolen job may still be counted for its victim. Released runs blame the victim after a planned stop.
  const culprit = isFromProcessCrash(message) ? getWorkerNumber(worker) : undefined;
  let next = data;
  for (const { id: itemId, attempt } of message.jobs) {
    const closed = closeJob(next, { itemId, attempt }, false, env, culprit);
    const key = String(toCopyId(itemId, attempt));
    next = closed.next;
    effects.push(
      { kind: 'note', fact: { kind: 'connectionFailed', itemId, attempt, worker, reason: message.reason, ...cause } },
      { kind: 'send', to: CLIENTS, message: { kind: 'answered', key, itemId, attempt, isDone: false } },
      ...closed.effects,
    );
  }
  for (const check of message.checks ?? []) {
    const ended = endHealthCheck(next, check, 'refused', env);
    next = ended.next ?? next;
    effects.push({ kind: 'cancelTimer', name: `late:${check}` }, ...(ended.effects ?? []));
  }
  return prependEffects(effects, admitAndDispatch(next, env));
}

/** Stops counting a job as unfinished, and records its outcome if that is known. */
function closeJob(
  data: DispatcherData,
  copy: JobCopy,
  isDone: boolean | undefined,
  env: Env,
  culprit?: number,
): { readonly next: DispatcherData; readonly effects: readonly Effect[] } {
  const copyId = getCopyId(copy);
  if (!data.open.has(copyId)) return { next: data, effects: [] };
  const worker = culprit ?? data.open.get(copyId)!;
  const next = { ...releaseSlot(data, copyId), timed: data.timed.delete(copyId) };
  const timers: readonly Effect[] = data.timed.has(copyId) ? [{ kind: 'cancelTimer', name: `reply:${copyId}` }] : [];
  if (isDone === undefined) return { next, effects: timers };
  const failed = appendOutcome(data.failed, worker, !isDone);
  if (data.overdue.has(copyId)) return { next: { ...next, failed }, effects: [] };
  const { breakers, effects } = updateBreakers(data.breakers, worker, copyId, isDone, env.parameters);
  return { next: { ...next, failed, breakers }, effects: [...timers, ...effects] };
}

function appendOutcome(
  failed: DispatcherData['failed'] = [],
  worker: number,
  isFailed: boolean,
): DispatcherData['failed'] {
  const next = failed.slice();
  while (next.length < worker) next.push([]);
  next[worker - 1] = [...next[worker - 1]!, isFailed].slice(-MAX_OUTCOMES);
  return next;
}

/** Counts stolen jobs for the thief, unless their `finished` has overtaken this message. */
export function reassignStolenJobs(data: DispatcherData, { message, from }: EventOf<DispatcherSpec, 'moved'>): Result {
  const thief = getWorkerNumber(from);
  let { unfinished, open } = data;
  for (const copyId of message.itemIds) {
    const victim = open.get(copyId);
    if (victim === undefined) continue;
    unfinished = addLoad(addLoad(unfinished, victim, -1), thief, 1);
    open = open.set(copyId, thief);
  }
  return { data: { unfinished, open } };
}

/** A user picks the worker for the oldest job that has none, even if that job is still on its way. */
export function assignJob(data: DispatcherData, { command, env }: EventOf<DispatcherSpec, 'command.assign'>): Result {
  const worker = getWorkerNumber(command.target);
  return isDeregistered(data, worker) ? {} : dispatchWaiting({ ...data, picked: [...data.picked, worker] }, env);
}

// ————— circuit breakers —————

/** Counts a job without a reply as a failure of the worker that it was sent to. */
export function countTimeout(data: DispatcherData, { name, env }: EventOf<DispatcherSpec, 'timer.reply'>): Result {
  const copyId = parseTimerId(name);
  const worker = data.timed.get(copyId);
  const timed = data.timed.delete(copyId);
  if (worker === undefined || worker > env.parameters.workers) return { data: { timed } };
  const overdue = data.open.has(copyId) ? data.overdue.set(copyId, true) : data.overdue;
  const { breakers, effects } = updateBreakers(data.breakers, worker, copyId, false, env.parameters);
  const fact = { kind: 'replyTimedOut', ...toJobCopy(copyId), worker: createAddress('worker', worker) } as const;
  return { data: { timed, overdue, breakers }, effects: [{ kind: 'note', fact }, ...effects] };
}

export function halfOpenBreaker(data: DispatcherData, { name, env }: EventOf<DispatcherSpec, 'timer.breaker'>): Result {
  const worker = parseTimerId(name);
  if (!data.breakers.has(worker)) return {};
  return admitAndDispatch({ ...data, breakers: data.breakers.set(worker, { is: 'halfOpen' }) }, env);
}

// ————— health checks —————

function firstHealthCheckTimer({ parameters }: Env): readonly Effect[] {
  return parameters.healthCheckMs === 0 ? [] : [{ kind: 'startTimer', name: 'check', afterMicros: 0 }];
}

function isInGracePeriod(data: DispatcherData, worker: number, env: Env): boolean {
  const grace = getHealthGracePeriod(data, worker, env.parameters);
  return grace !== undefined && env.elapsedMicros < grace.endMicros;
}

/** Checks the next worker. The checks of all workers are spread evenly over the interval. */
export function sendHealthCheck(data: DispatcherData, { env }: Event): Result {
  const { healthCheckMs, healthTimeoutMs, workers } = env.parameters;
  if (healthCheckMs === 0) return {};
  const nextCheckTimer: Effect = {
    kind: 'startTimer',
    name: 'check',
    afterMicros: Math.max(1, Math.round(msToMicros(healthCheckMs) / Math.max(1, workers))),
  };
  if (workers === 0) return { effects: [nextCheckTimer] };
  const worker = (data.checked.last % workers) + 1;
  const check = data.checked.count + 1;
  const checked = { count: check, last: worker };
  const isUncheckedStart = data.starting.includes(worker) && !env.parameters.checksDuringStart;
  if (isUncheckedStart || isInGracePeriod(data, worker, env) || isDeregistered(data, worker))
    return { data: { checked }, effects: [nextCheckTimer] };
  return {
    data: { checked, checks: data.checks.set(check, worker) },
    effects: [
      nextCheckTimer,
      { kind: 'startTimer', name: `late:${check}`, afterMicros: msToMicros(healthTimeoutMs) },
      {
        kind: 'send',
        to: createAddress('worker', worker),
        message: { kind: 'checkHealth', key: String(check), check },
      },
    ],
  };
}

export function passHealthCheck(data: DispatcherData, { message, env }: EventOf<DispatcherSpec, 'well'>): Result {
  return endHealthCheck(data, message.check, 'passed', env);
}

export function failHealthCheck(data: DispatcherData, { name, env }: EventOf<DispatcherSpec, 'timer.late'>): Result {
  return endHealthCheck(data, parseTimerId(name), 'late', env);
}

/** A reply that comes after the timeout is ignored. */
function endHealthCheck(data: DispatcherData, check: number, outcome: 'passed' | 'late' | 'refused', env: Env): Result {
  const isPassed = outcome === 'passed';
  const worker = data.checks.get(check);
  if (worker === undefined) return {};
  // The grace period may have been raised since the check was sent.
  if (!isPassed && isInGracePeriod(data, worker, env)) return { next: { ...data, checks: data.checks.delete(check) } };
  const before = data.health.get(worker);
  const health = recordCheck(before, isPassed, env.parameters);
  const next = { ...data, checks: data.checks.delete(check), health: data.health.set(worker, health) };
  const address = createAddress('worker', worker);
  const effect: Effect = isPassed
    ? { kind: 'cancelTimer', name: `late:${check}` }
    : {
        kind: 'note',
        fact: {
          kind: 'checkFailed',
          worker: address,
          inARow: health.failed,
          ...(outcome === 'refused' && { isRefused: true }),
        },
      };
  if (restartsWorkers(env.parameters) && health.failed >= env.parameters.unhealthyAfter)
    return prependEffects([effect], replaceWorker(next, worker, env));
  if (health.isOut === (before?.isOut ?? false)) return { next, effects: [effect] };
  const kind = health.isOut ? 'workerTakenOut' : 'workerTakenBack';
  return prependEffects([effect, { kind: 'note', fact: { kind, worker: address } }], admitAndDispatch(next, env));
}

// ————— autoscaling —————

function autoscalerTimer({ parameters }: Env): readonly Effect[] {
  return usesAutoscaler(parameters)
    ? [{ kind: 'startTimer', name: 'scale', afterMicros: msToMicros(parameters.scaleEveryMs) }]
    : [];
}

/** Sets the parameter `workers` from the number of unfinished jobs. */
export function autoscale(data: DispatcherData, { env }: Event): Result {
  const { parameters, elapsedMicros: atMicros } = env;
  const unfinished = data.open.size;
  const now = { atMicros, workers: getDesiredWorkers(unfinished, parameters) };
  const isStarting = data.starting.length > 0;
  const { recommendations: advice, workers: wanted } = stabilize(data.advice, now, isStarting, parameters);
  // The pool shrinks from its highest number, so a protected worker also keeps those below it.
  const workers = Math.max(wanted, ...listProtectedWorkers(data.unfinished, parameters));
  if (workers === parameters.workers) return { data: { advice }, effects: autoscalerTimer(env) };
  return {
    data: { advice },
    effects: [
      ...autoscalerTimer(env),
      { kind: 'note', fact: { kind: 'scaled', from: parameters.workers, to: workers, unfinished } },
      { kind: 'set', parameter: 'workers', value: workers },
    ],
  };
}

export function markWorkerReady(data: DispatcherData, { from, env }: EventOf<DispatcherSpec, 'ready'>): Result {
  const worker = getWorkerNumber(from);
  return data.starting.includes(worker)
    ? admitAndDispatch({ ...data, starting: data.starting.filter((other) => other !== worker) }, env)
    : {};
}
