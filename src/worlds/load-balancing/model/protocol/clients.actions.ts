import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { interArrivalMicros } from '../../../common/model/arrivals.ts';
import { decideRetry } from '../../../common/model/retries.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import { DISPATCHER } from './addresses.ts';
import { type ClientsData, type ClientsSpec, MAX_RETRY_TOKENS, NEW_CLIENTS } from './clients.ts';
import type { ClientAttemptOutcome } from './facts.ts';
import { createJob, getCopyId, type Job, type JobCopy, toCopyId } from './job.ts';

type Event = BaseEvent<ClientsSpec>;
type Env = Event['env'];
type Effect = EffectOf<ClientsSpec>;
type Result = ResultOf<ClientsSpec>;

/** Jobs that a user submits get ids from here on, so that the others keep theirs. */
const FIRST_MANUAL_ID = 9_001;

// ————— uploading —————

function nextArrivalTimer(made: number, env: Env): Effect {
  const { itemCount } = env.parameters;
  const afterMicros =
    itemCount > 0 && made >= itemCount
      ? undefined
      : interArrivalMicros(env.parameters, made + 1, 1, 1, () => env.fate(`arrivals:${made + 1}`));
  return afterMicros === undefined
    ? { kind: 'cancelTimer', name: 'arrival' }
    : { kind: 'startTimer', name: 'arrival', afterMicros };
}

export function boot(_: ClientsData, { env, disk: idCounters }: EventOf<ClientsSpec, 'boot'>): Result {
  const data = { ...NEW_CLIENTS, ...idCounters };
  return { data, effects: [nextArrivalTimer(data.made, env)] };
}

export function scheduleArrival({ made }: ClientsData, { env }: Event): Result {
  return { effects: [nextArrivalTimer(made, env)] };
}

/** Sends one attempt and starts its timeout. */
function requestEffects(job: Job, env: Env): readonly Effect[] {
  const { clientTimeoutMs } = env.parameters;
  const key = String(toCopyId(job.id, job.attempt));
  const send: Effect = { kind: 'send', to: DISPATCHER, message: { kind: 'upload', key, job } };
  return clientTimeoutMs > 0
    ? [send, { kind: 'startTimer', name: `wait:${job.id}`, afterMicros: msToMicros(clientTimeoutMs) }]
    : [send];
}

function firstAttemptEffects(job: Job, env: Env): readonly Effect[] {
  const { id: itemId, name, size, isVideo, cpus } = job;
  return [
    { kind: 'note', fact: { kind: 'itemCreated', itemId, name, size, isVideo, ...(cpus && { cpus }) } },
    ...requestEffects(job, env),
  ];
}

export function uploadJob(clients: ClientsData, { env }: Event): Result {
  const made = clients.made + 1;
  const job = createJob(made, env);
  return {
    next: { ...clients, made, waiting: clients.waiting.set(job.id, job) },
    effects: [...firstAttemptEffects(job, env), nextArrivalTimer(made, env)],
  };
}

export function uploadManualJob(clients: ClientsData, event: EventOf<ClientsSpec, 'command.submit'>): Result {
  const { command, env } = event;
  if (command.inSequence) return uploadJob(clients, event);
  const job = createJob(FIRST_MANUAL_ID + clients.madeByHand, env);
  return {
    data: { madeByHand: clients.madeByHand + 1, waiting: clients.waiting.set(job.id, job) },
    effects: firstAttemptEffects(job, env),
  };
}

// ————— replies, timeouts and retries —————

/** Undefined if the reply is to an earlier attempt: its client no longer listens. */
function getAwaitedJob({ waiting }: ClientsData, reply: JobCopy): Job | undefined {
  const job = waiting.get(reply.itemId);
  return job !== undefined && getCopyId(reply) === toCopyId(job.id, job.attempt) ? job : undefined;
}

export function handleAnswer(clients: ClientsData, { message, env }: EventOf<ClientsSpec, 'answered'>): Result {
  const job = getAwaitedJob(clients, message);
  return job === undefined ? {} : endAttempt(clients, job, 'clientAnswered', env, message.isDone);
}

export function handleRefusal(clients: ClientsData, { message, env }: EventOf<ClientsSpec, 'refused'>): Result {
  const job = getAwaitedJob(clients, message);
  return job === undefined ? {} : endAttempt(clients, job, 'clientRefused', env);
}

export function handleTimeout(clients: ClientsData, { name, env }: EventOf<ClientsSpec, 'timer.wait'>): Result {
  const job = clients.waiting.get(parseTimerId(name));
  return job === undefined ? {} : endAttempt(clients, job, 'clientGaveUp', env);
}

/** Unless the job is done, the client may retry. Each final answer adds to the retry budget. */
function endAttempt(clients: ClientsData, job: Job, outcome: ClientAttemptOutcome, env: Env, isDone?: boolean): Result {
  const { id: itemId, attempt = 1 } = job;
  const decision = isDone ? undefined : decideRetry(itemId, attempt, clients.retriesSaved, env);
  const cancelTimeout: Effect = { kind: 'cancelTimer', name: `wait:${itemId}` };
  if (decision?.do === 'retry') {
    const nextAttempt = { ...job, attempt: attempt + 1 };
    const { afterMicros } = decision;
    const effects: Effect[] = [
      cancelTimeout,
      { kind: 'note', fact: { kind: 'retryPlanned', itemId, attempt, after: outcome, afterMicros } },
    ];
    if (afterMicros === 0) effects.push(...retryEffects(nextAttempt, env));
    else effects.push({ kind: 'startTimer', name: `pause:${itemId}`, afterMicros });
    return {
      data: { waiting: clients.waiting.set(itemId, nextAttempt), retriesSaved: Math.max(0, clients.retriesSaved - 1) },
      effects,
    };
  }
  const earnedTokens = outcome === 'clientAnswered' ? env.parameters.retryBudget : 0;
  return {
    data: {
      waiting: clients.waiting.delete(itemId),
      retriesSaved: Math.min(MAX_RETRY_TOKENS, clients.retriesSaved + earnedTokens),
    },
    effects: [
      cancelTimeout,
      { kind: 'note', fact: { kind: outcome, itemId, isDone, isOverBudget: decision?.isOverBudget } },
    ],
  };
}

function retryEffects(job: Job, env: Env): readonly Effect[] {
  return [
    { kind: 'note', fact: { kind: 'jobRetried', itemId: job.id, attempt: job.attempt } },
    ...requestEffects(job, env),
  ];
}

export function retryAfterBackoff(clients: ClientsData, { name, env }: EventOf<ClientsSpec, 'timer.pause'>): Result {
  const job = clients.waiting.get(parseTimerId(name));
  return job === undefined ? {} : { effects: retryEffects(job, env) };
}
