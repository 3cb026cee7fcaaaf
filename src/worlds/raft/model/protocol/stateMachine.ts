import { assertNever } from '#engine/simulation/kernel/invariant.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Json } from '#engine/simulation/kernel/types.ts';
import type { LogIndex } from './entry.ts';
import type { ClientCommand, Operation, Result } from './operations.ts';
import {
  completeJob,
  countJobs,
  deliverJob,
  EMPTY_QUEUE,
  failJob,
  type JobQueue,
  type QueueCounts,
  requeueExpired,
  submitJob,
} from './replicatedQueue.ts';
import { askSession, NO_SESSIONS, registerSession, rememberReply, type Sessions, touchSession } from './sessions.ts';

/*
 * The state that the log builds: the same commands in the same order give the same state on every server (dissertation
 * §2.1). Nothing here uses chance, a clock or a parameter.
 */

export type StateMachine = {
  readonly queue: JobQueue;
  /** The key-value store. */
  readonly values: PersistentMap<string, number>;
  readonly sessions: Sessions;
};

export const NEW_STATE_MACHINE: StateMachine = { queue: EMPTY_QUEUE, values: emptyMap(), sessions: NO_SESSIONS };

/** The next state and the answer to the client. It is undefined if the session is unknown; then nothing has happened. */
export type Applied = { readonly machine: StateMachine; readonly result: Result | undefined };

/**
 * Applies the command of the entry at `index`. Before that, every job comes back whose visibility timeout has ended by the
 * entry's `atMicros`. A command with a session is carried out once (dissertation §6.3). Without one, it is carried out
 * as many times as it is in the log.
 */
export function applyCommand(machine: StateMachine, command: ClientCommand, index: LogIndex): Applied {
  const later = afterTime(machine, command);
  const { session } = command;
  if (session === undefined || command.operation.op === 'register') return performOperation(later, command, index);
  const use = { client: command.client, session, number: command.number, firstOpenNumber: command.firstOpenNumber };
  const answer = askSession(later.sessions, session, command.number);
  switch (answer.is) {
    case 'expired':
      return { machine: later, result: undefined };
    case 'kept':
      return { machine: withSessions(later, touchSession(later.sessions, use, index)), result: answer.result };
    case 'new': {
      const { machine: next, result } = performOperation(later, command, index);
      return { machine: withSessions(next, rememberReply(next.sessions, use, result, index)), result };
    }
    default:
      return assertNever(answer);
  }
}

/** The value of a key; null if nobody has written it. */
export function readKey(machine: StateMachine, key: string): number | null {
  return machine.values.get(key) ?? null;
}

export function queueCounts(machine: StateMachine): QueueCounts {
  return countJobs(machine.queue);
}

function afterTime(machine: StateMachine, { atMicros, maxReceiveCount }: ClientCommand): StateMachine {
  return withQueue(machine, requeueExpired(machine.queue, atMicros, maxReceiveCount));
}

type Performed = { readonly machine: StateMachine; readonly result: Result };

function performOperation(machine: StateMachine, command: ClientCommand, index: LogIndex): Performed {
  const { operation, client, maxReceiveCount } = command;
  switch (operation.op) {
    case 'register':
      return {
        machine: withSessions(machine, registerSession(machine.sessions, client, index)),
        result: { session: index },
      };
    case 'submit': {
      const { queue, position, isDuplicate } = submitJob(
        machine.queue,
        operation.jobId,
        operation.idempotencyKey,
        index,
      );
      return { machine: withQueue(machine, queue), result: { position, isDuplicate } };
    }
    case 'receive': {
      const visibleAtMicros = command.atMicros + command.visibilityTimeoutMicros;
      const { queue, job } = deliverJob(machine.queue, client, visibleAtMicros, index);
      if (job === undefined) return { machine, result: { isEmpty: true } };
      const { jobId, position, receipt, receiveCount } = job;
      return { machine: withQueue(machine, queue), result: { jobId, position, receipt, receiveCount } };
    }
    case 'complete':
      return settled(machine, completeJob(machine.queue, operation.position, operation.receipt));
    case 'fail': {
      const { position, receipt, reason } = operation;
      return settled(machine, failJob(machine.queue, position, receipt, reason, maxReceiveCount));
    }
    case 'write':
    case 'compareAndSet':
    case 'read':
      return performOnValues(machine, operation);
    default:
      return assertNever(operation);
  }
}

function performOnValues(
  machine: StateMachine,
  operation: Extract<Operation, { op: 'write' | 'compareAndSet' | 'read' }>,
): Performed {
  const value = readKey(machine, operation.key);
  switch (operation.op) {
    case 'read':
      return { machine, result: { value } };
    case 'write':
      return { machine: withValue(machine, operation.key, operation.value), result: { value: operation.value } };
    case 'compareAndSet':
      if (value !== operation.expected) return { machine, result: { isSet: false, value } };
      return {
        machine: withValue(machine, operation.key, operation.value),
        result: { isSet: true, value: operation.value },
      };
    default:
      return assertNever(operation);
  }
}

function withQueue(machine: StateMachine, queue: JobQueue): StateMachine {
  const { values, sessions } = machine;
  return queue === machine.queue ? machine : { queue, values, sessions };
}

function withValue(machine: StateMachine, key: string, value: number): StateMachine {
  const { queue, values, sessions } = machine;
  return { queue, values: values.set(key, value), sessions };
}

function withSessions({ queue, values }: StateMachine, sessions: Sessions): StateMachine {
  return { queue, values, sessions };
}

function settled(machine: StateMachine, queue: JobQueue): Performed {
  return { machine: withQueue(machine, queue), result: { isAccepted: queue !== machine.queue } };
}

/** The longest list that a card's raw data shows. */
const MAX_ITEMS_SHOWN = 50;

/** The state as a card's raw data shows it: all counts, and at most fifty items of each list (the last fifty of finished jobs). */
export function machineJson(machine: StateMachine): Json {
  const { queue, values, sessions } = machine;
  const counts = countJobs(queue);
  return {
    counts,
    waiting: takeFirst(queue.waiting),
    inFlight: takeFirst(queue.inFlight.values()).sort((a, b) => a.position - b.position),
    done: queue.done.slice(Math.max(0, counts.done - MAX_ITEMS_SHOWN)),
    deadLetters: queue.deadLetters.slice(Math.max(0, counts.deadLetters - MAX_ITEMS_SHOWN)),
    values: Object.fromEntries(takeFirst(values)),
    sessions: takeFirst(sessions)
      .sort(([a], [b]) => a - b)
      .map(([session, { client, firstOpenNumber, replies }]) => ({
        session,
        client,
        firstOpenNumber,
        keptNumbers: replies.map((reply) => reply.number),
      })),
  };
}

function takeFirst<T>(items: Iterable<T>): T[] {
  const first: T[] = [];
  for (const item of items) {
    if (first.length === MAX_ITEMS_SHOWN) break;
    first.push(item);
  }
  return first;
}
