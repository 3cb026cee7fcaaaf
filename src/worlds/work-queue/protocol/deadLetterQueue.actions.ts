import { MICROS_PER_SECOND, msToMicros } from '../../../simulation/kernel/time.ts';
import type { Env, Micros } from '../../../simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '../../../simulation/machines/typedMachine.ts';
import { BROKER } from '../../shared/addresses.ts';
import type { Params } from '../parameters.ts';
import {
  type DeadLetterQueue,
  EMPTY_DEAD_LETTER_QUEUE,
  type DeadLetterQueueSpec as Spec,
  type StoredLetter,
} from './deadLetterQueue.ts';
import { getTimerId, replyTimeoutMs } from './timers.ts';

type Effect = EffectOf<Spec>;
type Result = ResultOf<Spec>;

/** An unacknowledged redrive is resent after this long, or later on slow links. */
const MIN_REDRIVE_TIMEOUT_MS = 2_000;

/** Writes the data to disk. The effects in `then` wait until it is durable. */
function persist(queue: DeadLetterQueue, then: readonly Effect[]): Required<Pick<Result, 'data' | 'effects'>> {
  const { letters, redriveRatePerSecond, received, redriven } = queue;
  const disk: DeadLetterQueue = { letters, redriveRatePerSecond, received, redriven };
  return { data: disk, effects: [{ kind: 'persist', disk, then }] };
}

function findLetter({ letters }: DeadLetterQueue, messageId: number): StoredLetter | undefined {
  return letters.find((letter) => letter.messageId === messageId);
}

/** Restarts the timers: unacknowledged redrives are resent, and a redrive at a fixed rate continues. */
export function boot(_: DeadLetterQueue, { disk = EMPTY_DEAD_LETTER_QUEUE, env }: EventOf<Spec, 'boot'>): Result {
  const timers = [
    ...disk.letters.filter((letter) => letter.redriveTries > 0).map((letter) => resendTimer(letter, env)),
    ...disk.letters.flatMap((letter) => scheduleExpiry(letter, env)),
  ];
  return { data: disk, effects: disk.redriveRatePerSecond > 0 ? [...timers, nextRedriveTimer(0)] : timers };
}

// ————— retention —————

export function storeLetter(queue: DeadLetterQueue, { message, env }: EventOf<Spec, 'deadLetter'>): Result {
  const { key, letter } = message;
  const { messageId, item, reason, receives } = letter;
  const ack: Effect = { kind: 'send', to: BROKER, message: { kind: 'letterKept', key, letterId: messageId } };
  if (findLetter(queue, messageId) !== undefined) return { effects: [ack] };
  const stored: StoredLetter = { ...letter, arrivedMicros: env.nowMicros, redriveTries: 0 };
  return persist({ ...queue, letters: [...queue.letters, stored], received: queue.received + 1 }, [
    { kind: 'note', fact: { kind: 'letterArrived', itemId: item.id, messageId, reason, receives } },
    ack,
    ...scheduleExpiry(stored, env),
  ]);
}

/**
 * In a standard queue a dead letter's age counts from the submission of the job, in a FIFO queue from its arrival here
 * (SQS, dead-letter queue retention).
 */
function scheduleExpiry(letter: StoredLetter, { parameters, nowMicros }: Env<Params>): readonly Effect[] {
  const retentionMs = parameters.deadLetterRetentionMs > 0 ? parameters.deadLetterRetentionMs : parameters.retentionMs;
  if (retentionMs === 0) return [];
  const sinceMicros = parameters.fifoGroups === 0 ? letter.enqueuedMicros : letter.arrivedMicros;
  const afterMicros = Math.max(0, sinceMicros + msToMicros(retentionMs) - nowMicros);
  return [{ kind: 'startTimer', name: `expire:${letter.messageId}`, afterMicros }];
}

/** A letter that is being redriven stays until the broker has acknowledged it. */
export function expireLetter(queue: DeadLetterQueue, { name }: EventOf<Spec, 'timer.expire'>): Result {
  const letter = findLetter(queue, getTimerId(name));
  if (letter === undefined || letter.redriveTries > 0) return {};
  const { item, messageId } = letter;
  return persist({ ...queue, letters: queue.letters.filter((other) => other !== letter) }, [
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
  return selected.length === 0 ? {} : redriveLetters(queue, selected, env);
}

/** One step of a redrive at a fixed rate. */
export function redriveNext(queue: DeadLetterQueue, { env }: BaseEvent<Spec>): Result {
  const next = queue.letters.find((letter) => letter.redriveTries === 0);
  const rate = queue.redriveRatePerSecond;
  if (next === undefined || rate <= 0) return { data: { redriveRatePerSecond: 0 } };
  const { data, effects = [] } = redriveLetters(queue, [next], env);
  return { data, effects: [...effects, nextRedriveTimer(Math.round(MICROS_PER_SECOND / rate))] };
}

export function resendRedrive(queue: DeadLetterQueue, { name, env }: EventOf<Spec, 'timer.back'>): Result {
  const letter = findLetter(queue, getTimerId(name));
  if (letter === undefined) return {};
  const tries = letter.redriveTries + 1;
  const letters = queue.letters.map((other) => (other === letter ? { ...other, redriveTries: tries } : other));
  return persist({ ...queue, letters }, redriveEffects(letter, tries, env));
}

export function confirmRedrive(queue: DeadLetterQueue, { message }: EventOf<Spec, 'redriven'>): Result {
  const letter = findLetter(queue, message.letterId);
  if (letter === undefined) return {};
  const letters = queue.letters.filter((other) => other !== letter);
  const { item, messageId } = letter;
  const { data, effects } = persist({ ...queue, letters, redriven: queue.redriven + 1 }, [
    { kind: 'note', fact: { kind: 'letterRedriven', itemId: item.id, messageId } },
  ]);
  return { data, effects: [{ kind: 'cancelTimer', name: `back:${messageId}` }, ...effects] };
}

function redriveLetters(queue: DeadLetterQueue, selected: readonly StoredLetter[], env: Env<Params>): Result {
  const letters = queue.letters.map((letter) => (selected.includes(letter) ? { ...letter, redriveTries: 1 } : letter));
  const effects = selected.flatMap((letter) => redriveEffects(letter, 1, env));
  return persist({ ...queue, letters }, effects);
}

function redriveEffects(letter: StoredLetter, tries: number, env: Env<Params>): readonly Effect[] {
  const { item, messageId } = letter;
  const key = `${item.id}.${messageId}.${tries}`;
  return [
    { kind: 'send', to: BROKER, message: { kind: 'redrive', key, item, letterId: messageId, tries } },
    resendTimer(letter, env),
  ];
}

function resendTimer(letter: StoredLetter, env: Env<Params>): Effect {
  const timeoutMs = replyTimeoutMs('linkMs', env, 0, MIN_REDRIVE_TIMEOUT_MS);
  return { kind: 'startTimer', name: `back:${letter.messageId}`, afterMicros: msToMicros(timeoutMs) };
}

function nextRedriveTimer(afterMicros: Micros): Effect {
  return { kind: 'startTimer', name: 'next', afterMicros };
}
