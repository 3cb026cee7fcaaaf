import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { findProgramId } from '#engine/simulation/programs/protocol.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import { getDispatchPolicy, hasNodes } from '../parameters.ts';
import { CLIENTS, DISPATCHER, getWorkerNumber, RESULTS } from './addresses.ts';
import { type Job, toCopyId } from './job.ts';
import { getPolicy } from './policies/index.ts';
import { CHOOSE_WORKER } from './rules.ts';
import { NEW_WORKER, type WorkerData, type WorkerSpec } from './worker.ts';

type Event = BaseEvent<WorkerSpec>;
type Env = Event['env'];
type Effect = EffectOf<WorkerSpec>;
type Result = ResultOf<WorkerSpec>;

/** The pause after a round of work stealing that found nothing. */
const STEAL_INTERVAL_MS = 400;

/** The timeout of a steal request, and the time for draining, as a multiple of the link delay. */
const TIMEOUT_LINK_DELAYS = 3;

// ————— starting —————

export function boot(): Result {
  return { data: NEW_WORKER };
}

export function trackLinkDelay({ slowestLinkMs }: WorkerData, { env }: Event): Result {
  return { data: { slowestLinkMs: Math.max(slowestLinkMs, env.parameters.linkMs) } };
}

export function startWarmUp(_: WorkerData, { env }: Event): Result {
  const afterMicros = msToMicros(env.parameters.workerStartMs);
  return { effects: [{ kind: 'startTimer', name: 'start', afterMicros, work: true }] };
}

export function reportReady(worker: WorkerData, { env }: Event): Result {
  const effects: readonly Effect[] = [
    { kind: 'note', fact: { kind: 'workerReady' } },
    { kind: 'send', to: DISPATCHER, message: { kind: 'ready' } },
  ];
  return continueAfter(effects, worker, env);
}

// ————— jobs —————

export function enqueueJob({ queue }: WorkerData, { message }: EventOf<WorkerSpec, 'job'>): Result {
  return { data: { queue: queue.pushBack(message.job) } };
}

export function acceptJob(worker: WorkerData, { message, env }: EventOf<WorkerSpec, 'job'>): Result {
  const queue = worker.queue.pushBack(message.job);
  return worker.working === undefined ? startOldestJob({ ...worker, queue }, env) : { data: { queue } };
}

export function startNextJob(worker: WorkerData, { env }: Event): Result {
  return startOldestJob(worker, env);
}

/** The job's duration is fixed now: later changes of parameters don't affect it. */
function startOldestJob(worker: WorkerData, env: Env): Result {
  if (hasNodes(env.parameters)) return startPods(worker, env);
  const popped = worker.queue.popFront();
  if (popped === undefined) return { next: { ...worker, working: undefined } };
  const [job, queue] = popped;
  const { processingMs, failAfterMs, brokenWorkers } = env.parameters;
  const isBroken = brokenWorkers.includes(getWorkerNumber(env.address));
  const ms = isBroken ? failAfterMs : processingMs * job.size;
  return {
    next: { ...worker, queue, working: job, remainingVictims: [] },
    effects: [
      { kind: 'cancelTimer', name: 'ask' },
      { kind: 'note', fact: { kind: 'workStarted', itemId: job.id, attempt: job.attempt, size: job.size } },
      { kind: 'startTimer', name: isBroken ? 'fail' : 'finish', afterMicros: msToMicros(ms), work: true },
    ],
  };
}

/** A node starts all pods that have arrived, and each runs at full speed. */
function startPods(worker: WorkerData, env: Env): Result {
  const { processingMs, failAfterMs, brokenWorkers } = env.parameters;
  const isBroken = brokenWorkers.includes(getWorkerNumber(env.address));
  const effects = [...worker.queue].flatMap(({ id: itemId, attempt, size, cpus }): Effect[] => [
    { kind: 'note', fact: { kind: 'workStarted', itemId, attempt, size, cpus } },
    {
      kind: 'startTimer',
      name: `${isBroken ? 'podFail' : 'pod'}:${toCopyId(itemId, attempt)}`,
      afterMicros: msToMicros(isBroken ? failAfterMs : processingMs * size),
      work: true,
    },
  ]);
  return { next: { ...worker, queue: NEW_WORKER.queue, pods: [...worker.pods, ...worker.queue] }, effects };
}

export function endPod(worker: WorkerData, event: EventOf<WorkerSpec, 'timer.pod' | 'timer.podFail'>): Result {
  const pod = worker.pods.find(({ id, attempt }) => toCopyId(id, attempt) === parseTimerId(event.name))!;
  const others = { ...worker, pods: worker.pods.filter((other) => other !== pod) };
  return (event.type === 'timer.pod' ? finish : fail)(others, pod, event.env);
}

/** After the given effects, answers the pending health checks and starts the next job. */
function continueAfter(effects: readonly Effect[], worker: WorkerData, env: Env): Result {
  const started = startOldestJob(worker.checks.length === 0 ? worker : { ...worker, checks: [] }, env);
  return { next: started.next, effects: [...effects, ...worker.checks.map(healthReply), ...(started.effects ?? [])] };
}

export const completeJob = (worker: WorkerData, { env }: Event): Result => finish(worker, worker.working!, env);
export const failJob = (worker: WorkerData, { env }: Event): Result => fail(worker, worker.working!, env);

function finish(worker: WorkerData, job: Job, env: Env): Result {
  const { id: itemId, attempt, cpus } = job;
  const effects: readonly Effect[] = [
    { kind: 'note', fact: { kind: 'workFinished', itemId, attempt, ...(cpus && { cpus }) } },
    { kind: 'send', to: RESULTS, message: { kind: 'result', key: String(toCopyId(itemId, attempt)), itemId, attempt } },
    ...replyEffects(job, true, env),
  ];
  return continueAfter(effects, { ...worker, done: worker.done + 1 }, env);
}

function fail(worker: WorkerData, job: Job, env: Env): Result {
  const { id: itemId, attempt, cpus } = job;
  const effects: readonly Effect[] = [
    { kind: 'note', fact: { kind: 'workFailed', itemId, attempt, ...(cpus && { cpus }) } },
    ...replyEffects(job, false, env),
  ];
  return continueAfter(effects, worker, env);
}

/**
 * Answers the client and notifies the dispatcher, which learns the outcome only for a circuit breaker or a learner's code.
 * A learner's program gets an error instead of the client, so that it can retry.
 */
function replyEffects({ id: itemId, attempt }: Job, isDone: boolean, { decider, parameters }: Env): readonly Effect[] {
  const key = String(toCopyId(itemId, attempt));
  const hasProgram = findProgramId(decider?.rule) !== undefined;
  const reportsOutcome = hasProgram || decider?.rule === CHOOSE_WORKER.name || parameters.breakerFailures !== 0;
  const notice: Effect = {
    kind: 'send',
    to: DISPATCHER,
    message: reportsOutcome
      ? { kind: 'finished', key, itemId, attempt, isDone }
      : { kind: 'finished', key, itemId, attempt },
  };
  if (hasProgram && !isDone) return [notice];
  return [{ kind: 'send', to: CLIENTS, message: { kind: 'answered', key, itemId, attempt, isDone } }, notice];
}

// ————— health checks —————

function healthReply(check: number): Effect {
  return { kind: 'send', to: DISPATCHER, message: { kind: 'well', key: String(check), check } };
}

/** The worker is single-threaded: while it is busy, the reply has to wait. */
export function handleHealthCheck(worker: WorkerData, { message }: EventOf<WorkerSpec, 'checkHealth'>): Result {
  return worker.working === undefined
    ? { effects: [healthReply(message.check)] }
    : { data: { checks: [...worker.checks, message.check] } };
}

// ————— work stealing —————

/** The numbers of all other workers, in random order (Fisher–Yates). */
function shuffleVictims(env: Env): readonly number[] {
  const own = getWorkerNumber(env.address);
  const victims = Array.from({ length: env.parameters.workers }, (_, n) => n + 1).filter((n) => n !== own);
  for (let last = victims.length - 1; last > 0; last--) {
    const index = Math.floor(env.random('stealing') * (last + 1));
    [victims[last], victims[index]] = [victims[index]!, victims[last]!];
  }
  return victims;
}

/** Sends a steal request to the first of the victims. If none is left, pauses until the next round. */
function requestSteal(worker: WorkerData, victims: readonly number[], env: Env): Result {
  const [victim] = victims;
  if (victim === undefined)
    return {
      data: { remainingVictims: [] },
      effects: [
        { kind: 'cancelTimer', name: 'ask' },
        { kind: 'startTimer', name: 'rest', afterMicros: msToMicros(STEAL_INTERVAL_MS) },
      ],
    };
  return {
    data: { remainingVictims: victims },
    effects: [
      {
        kind: 'send',
        to: createAddress('worker', victim),
        message: { kind: 'mayITake', key: `${worker.done}:${victim}` },
      },
      { kind: 'startTimer', name: 'ask', afterMicros: msToMicros(TIMEOUT_LINK_DELAYS * env.parameters.linkMs) },
    ],
  };
}

export function startStealing(worker: WorkerData, { env }: Event): Result {
  const canStart = worker.working === undefined && worker.remainingVictims.length === 0;
  return canStart && getPolicy(getDispatchPolicy(env.parameters)).steals
    ? requestSteal(worker, shuffleVictims(env), env)
    : {};
}

export function tryNextVictim(worker: WorkerData, { env }: Event): Result {
  return worker.working === undefined ? requestSteal(worker, worker.remainingVictims.slice(1), env) : {};
}

/** Gives away the older half of the queue, rounded up. The current job is never stolen. */
export function handleStealRequest(worker: WorkerData, { message, from }: EventOf<WorkerSpec, 'mayITake'>): Result {
  const jobs: Job[] = [];
  let { queue } = worker;
  for (let left = Math.ceil(queue.size / 2); left > 0; left--) {
    const [job, rest] = queue.popFront()!;
    jobs.push(job);
    queue = rest;
  }
  return { data: { queue }, effects: [{ kind: 'send', to: from, message: { kind: 'take', key: message.key, jobs } }] };
}

export function handleStealReply(worker: WorkerData, event: EventOf<WorkerSpec, 'take'>): Result {
  const { message, from, env } = event;
  // An empty reply that comes after its timeout is ignored: the worker has already asked the next victim.
  if (message.jobs.length === 0)
    return getWorkerNumber(from) === worker.remainingVictims[0] ? tryNextVictim(worker, event) : {};
  const { data, effects = [] } = enqueueStolenJobs(worker, event);
  return worker.working === undefined ? continueAfter(effects, { ...worker, ...data }, env) : { data, effects };
}

/** A worker that is warming up can get the reply to a request from before its restart. */
export function enqueueStolenJobs(worker: WorkerData, { message, from }: EventOf<WorkerSpec, 'take'>): Result {
  const { key, jobs } = message;
  if (jobs.length === 0) return {};
  let { queue } = worker;
  for (const job of jobs) queue = queue.pushBack(job);
  const itemIds = jobs.map(({ id, attempt }) => toCopyId(id, attempt));
  const effects: readonly Effect[] = [
    ...jobs.map(
      ({ id, attempt }): Effect => ({ kind: 'note', fact: { kind: 'jobStolen', itemId: id, attempt, from } }),
    ),
    { kind: 'send', to: DISPATCHER, message: { kind: 'moved', key, itemIds } },
  ];
  return { data: { queue }, effects };
}

// ————— leaving —————

/**
 * The grace period is already running, as it is during a `preStop` hook:
 * https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
 */
export function startPreStopWait(_: WorkerData, { env }: Event): Result {
  return { effects: [{ kind: 'startTimer', name: 'preStop', afterMicros: msToMicros(env.parameters.preStopMs) }] };
}

/**
 * Jobs that were sent by now still count as accepted. They arrive within one link delay, or two if they are stolen. Only
 * with a routing delay are there later ones to refuse.
 */
export function startDraining({ slowestLinkMs }: WorkerData, { env }: Event): Result {
  const afterMicros = msToMicros(TIMEOUT_LINK_DELAYS * slowestLinkMs);
  if (env.parameters.routingDelayMs === 0) return { effects: [{ kind: 'startTimer', name: 'leave', afterMicros }] };
  // One microsecond later, so that a job that was sent at this very instant arrives first.
  return {
    effects: [
      { kind: 'startTimer', name: 'refuse', afterMicros: msToMicros(slowestLinkMs) + 1 },
      { kind: 'startTimer', name: 'leave', afterMicros: afterMicros + 1 },
    ],
  };
}

export function refuseJob(_: WorkerData, { message: { job }, env }: EventOf<WorkerSpec, 'job'>): Result {
  const { id: itemId, attempt } = job;
  return {
    effects: [
      { kind: 'note', fact: { kind: 'connectionFailed', itemId, attempt, worker: env.address, reason: 'refusing' } },
      ...replyEffects(job, false, env),
    ],
  };
}

export function allowShutdown(): Result {
  return { data: { mayLeave: true } };
}

export function shutDown(): Result {
  return { effects: [{ kind: 'leave' }] };
}
