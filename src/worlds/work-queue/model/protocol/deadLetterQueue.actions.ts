import { MICROS_PER_SECOND, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Env, Micros } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../parameters.ts';
import {
  appendLetter,
  type DeadLetterQueue,
  EMPTY_DEAD_LETTER_QUEUE,
  type DeadLetterQueueSpec as Spec,
  type StoredDeadLetter,
} from './deadLetterQueue.ts';
import { getTimerId, replyTimeoutMs } from './timers.ts';

type Effect = EffectOf<Spec>;
type Result = ResultOf<Spec>;

/** An unacknowledged redrive is resent after this long, or later on slow links. */
const MIN_REDRIVE_TIMEOUT_MS = 2_000;

/** Writes the data to disk. The effects in `then` wait until it is durable. */
function persist(queue: DeadLetterQueue, then: readonly Effect[]): Required<Pick<Result, 'data' | 'effects'>> {
  const { letters: deadLetters, redriveRatePerSecond, received, redriven } = queue;
  const disk: DeadLetterQueue = { letters: deadLetters, redriveRatePerSecond, received, redriven };
  return { data: disk, effects: [{ kind: 'persist', disk, then }] };
}

function findDeadLetter({ letters: deadLetters }: DeadLetterQueue, messageId: number): StoredDeadLetter | undefined {
  return deadLetters.find((deadLetter) => deadLetter.messageId === messageId);
}

/** Restarts the timers: unacknowledged redrives are resent, and a redrive at a fixed rate continues. */
export function boot(_: DeadLetterQueue, { disk = EMPTY_DEAD_LETTER_QUEUE, env }: EventOf<Spec, 'boot'>): Result {
  const timers = [
    ...disk.letters
      .filter((deadLetter) => deadLetter.redriveTries > 0)
      .map((deadLetter) => resendTimer(deadLetter, env)),
    ...disk.letters.flatMap((deadLetter) => scheduleExpiry(deadLetter, env)),
  ];
  return { data: disk, effects: disk.redriveRatePerSecond > 0 ? [...timers, nextRedriveTimer(0)] : timers };
}

// ————— retention —————

export function storeDeadLetter(queue: DeadLetterQueue, { message, env }: EventOf<Spec, 'deadLetter'>): Result {
  const { key, letter: deadLetter } = message;
  const { messageId, item, reason, receives } = deadLetter;
  const ack: Effect = { kind: 'send', to: BROKER, message: { kind: 'letterKept', key, letterId: messageId } };
  if (findDeadLetter(queue, messageId) !== undefined) return { effects: [ack] };
  const stored: StoredDeadLetter = { ...deadLetter, arrivedMicros: env.nowMicros, redriveTries: 0 };
  return persist({ ...queue, letters: appendLetter(queue.letters, stored), received: queue.received + 1 }, [
    { kind: 'note', fact: { kind: 'letterArrived', itemId: item.id, messageId, reason, receives } },
    ack,
    ...scheduleExpiry(stored, env),
  ]);
}

/**
 * In a standard queue a dead letter's age counts from the submission of the job, in a FIFO queue from its arrival here
 * (SQS, dead-letter queue retention).
 */
function scheduleExpiry(deadLetter: StoredDeadLetter, { parameters, nowMicros }: Env<Params>): readonly Effect[] {
  const retentionMs = parameters.deadLetterRetentionMs > 0 ? parameters.deadLetterRetentionMs : parameters.retentionMs;
  if (retentionMs === 0) return [];
  const sinceMicros = parameters.fifoGroups === 0 ? deadLetter.enqueuedMicros : deadLetter.arrivedMicros;
  const afterMicros = Math.max(0, sinceMicros + msToMicros(retentionMs) - nowMicros);
  return [{ kind: 'startTimer', name: `expire:${deadLetter.messageId}`, afterMicros }];
}

/** A dead letter that is being redriven stays until the broker has acknowledged it. */
export function expireDeadLetter(queue: DeadLetterQueue, { name }: EventOf<Spec, 'timer.expire'>): Result {
  const deadLetter = findDeadLetter(queue, getTimerId(name));
  if (deadLetter === undefined || deadLetter.redriveTries > 0) return {};
  const { item, messageId } = deadLetter;
  return persist({ ...queue, letters: queue.letters.filter((other) => other !== deadLetter) }, [
    { kind: 'note', fact: { kind: 'letterExpired', itemId: item.id, messageId } },
  ]);
}

// ————— redrive —————

/** Sends jobs back, the oldest first (SQS, dead-letter queue redrive): one job, all at once, or at a fixed rate. */
export function startRedrive(queue: DeadLetterQueue, { command, env }: EventOf<Spec, 'command.redrive'>): Result {
  const { item: itemId, ratePerSecond } = command;
  if (ratePerSecond !== undefined)
    return persist({ ...queue, redriveRatePerSecond: ratePerSecond }, [nextRedriveTimer(0)]);
  const selected = queue.letters.filter(
    ({ item, redriveTries }) => redriveTries === 0 && (itemId === undefined || item.id === itemId),
  );
  return selected.length === 0 ? {} : redriveDeadLetters(queue, selected, env);
}

/** One step of a redrive at a fixed rate. */
export function redriveNext(queue: DeadLetterQueue, { env }: BaseEvent<Spec>): Result {
  const next = queue.letters.find((deadLetter) => deadLetter.redriveTries === 0);
  const rate = queue.redriveRatePerSecond;
  if (next === undefined || rate <= 0) return { data: { redriveRatePerSecond: 0 } };
  const { data, effects = [] } = redriveDeadLetters(queue, [next], env);
  return { data, effects: [...effects, nextRedriveTimer(Math.round(MICROS_PER_SECOND / rate))] };
}

export function resendRedrive(queue: DeadLetterQueue, { name, env }: EventOf<Spec, 'timer.back'>): Result {
  const deadLetter = findDeadLetter(queue, getTimerId(name));
  if (deadLetter === undefined) return {};
  const tries = deadLetter.redriveTries + 1;
  const deadLetters = queue.letters.map((other) => (other === deadLetter ? { ...other, redriveTries: tries } : other));
  return persist({ ...queue, letters: deadLetters }, redriveEffects(deadLetter, tries, env));
}

export function confirmRedrive(queue: DeadLetterQueue, { message }: EventOf<Spec, 'redriven'>): Result {
  const deadLetter = findDeadLetter(queue, message.letterId);
  if (deadLetter === undefined) return {};
  const deadLetters = queue.letters.filter((other) => other !== deadLetter);
  const { item, messageId } = deadLetter;
  const { data, effects } = persist({ ...queue, letters: deadLetters, redriven: queue.redriven + 1 }, [
    { kind: 'note', fact: { kind: 'letterRedriven', itemId: item.id, messageId } },
  ]);
  return { data, effects: [{ kind: 'cancelTimer', name: `back:${messageId}` }, ...effects] };
}

function redriveDeadLetters(queue: DeadLetterQueue, selected: readonly StoredDeadLetter[], env: Env<Params>): Result {
  const deadLetters = queue.letters.map((deadLetter) =>
    selected.includes(deadLetter) ? { ...deadLetter, redriveTries: 1 } : deadLetter,
  );
  const effects = selected.flatMap((deadLetter) => redriveEffects(deadLetter, 1, env));
  return persist({ ...queue, letters: deadLetters }, effects);
}

function redriveEffects(deadLetter: StoredDeadLetter, tries: number, env: Env<Params>): readonly Effect[] {
  const { item, messageId } = deadLetter;
  const key = `${item.id}.${messageId}.${tries}`;
  return [
    { kind: 'send', to: BROKER, message: { kind: 'redrive', key, item, letterId: messageId, tries } },
    resendTimer(deadLetter, env),
  ];
}

function resendTimer(deadLetter: StoredDeadLetter, env: Env<Params>): Effect {
  const timeoutMs = replyTimeoutMs('linkMs', env, 0, MIN_REDRIVE_TIMEOUT_MS);
  return { kind: 'startTimer', name: `back:${deadLetter.messageId}`, afterMicros: msToMicros(timeoutMs) };
}

function nextRedriveTimer(afterMicros: Micros): Effect {
  return { kind: 'startTimer', name: 'next', afterMicros };
}
