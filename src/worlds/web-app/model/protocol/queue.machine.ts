import { setup } from 'xstate';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import {
  type BaseEvent,
  type ConfigOf,
  type EffectOf,
  type EventOf,
  type ResultOf,
  typedMachine,
} from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import { type QueueFact, toAttemptFields } from './facts.ts';
import {
  type AckMessage,
  type AnswerMessage,
  type CallMessage,
  type ConsumeMessage,
  type ImportCommand,
  type JobMessage,
  WORKERS,
} from './messages.ts';

/** Jobs are numbered as they arrive, so two counters hold a backlog of any length. */
export type QueueDisk = {
  readonly lastQueuedId: number;
  readonly lastDeliveredId: number;
  /** The jobs that were delivered, but wait again. They come first. */
  readonly returnedIds: readonly number[];
  /** The jobs that the workers have. */
  readonly unacked: readonly { readonly jobId: number; readonly sinceMicros: Micros }[];
};

export type QueueData = QueueDisk & {
  /** How many jobs the workers take at a time. It's 0 until they are heard from. */
  readonly prefetch: number;
};

export type QueueSpec = {
  data: QueueData;
  params: Params;
  receives: CallMessage | ConsumeMessage | AckMessage;
  sends: AnswerMessage | JobMessage;
  facts: QueueFact;
  commands: ImportCommand;
  timers: 'silence';
  disk: QueueDisk;
};

type Env = BaseEvent<QueueSpec>['env'];
type Effect = EffectOf<QueueSpec>;
type Result = ResultOf<QueueSpec>;

/** The workers count as dead after this long without a heartbeat. */
const SILENCE_MS = 3_000;

const EMPTY: QueueData = { lastQueuedId: 0, lastDeliveredId: 0, returnedIds: [], unacked: [], prefetch: 0 };

export const countWaitingJobs = ({ lastQueuedId, lastDeliveredId, returnedIds }: QueueDisk): number =>
  lastQueuedId - lastDeliveredId + returnedIds.length;

/** Delivers what the workers have room for, and saves the queue. Nothing is sent before that is durable. */
function commit(queue: QueueData, env: Env, effects: readonly Effect[] = []): Result {
  const { prefetch, lastQueuedId } = queue;
  const backlog = countWaitingJobs(queue);
  const count = Math.max(0, Math.min(backlog, prefetch - queue.unacked.length));
  const againIds = queue.returnedIds.slice(0, count);
  const newIds = Array.from({ length: count - againIds.length }, (_, index) => queue.lastDeliveredId + index + 1);
  const jobIds = [...againIds, ...newIds];
  const disk: QueueDisk = {
    lastQueuedId,
    lastDeliveredId: queue.lastDeliveredId + newIds.length,
    returnedIds: queue.returnedIds.slice(count),
    unacked: [...queue.unacked, ...jobIds.map((jobId) => ({ jobId, sinceMicros: env.elapsedMicros }))],
  };
  const deliveries = jobIds.map(
    (jobId): Effect => ({ kind: 'send', to: WORKERS, message: { kind: 'job', jobId, backlog } }),
  );
  return { data: { ...disk, prefetch }, effects: [{ kind: 'persist', disk, then: [...effects, ...deliveries] }] };
}

function takeBack(queue: QueueData, jobIds: readonly number[], env: Env): Result {
  const unacked = queue.unacked.filter(({ jobId }) => !jobIds.includes(jobId));
  const notes: Effect[] = jobIds.length > 0 ? [{ kind: 'note', fact: { kind: 'jobsReturned', jobIds } }] : [];
  return commit({ ...queue, unacked, returnedIds: [...queue.returnedIds, ...jobIds] }, env, notes);
}

function enqueue(queue: QueueData, { from, message, env }: EventOf<QueueSpec, 'call'>): Result {
  const { thread, request } = message;
  const jobId = queue.lastQueuedId + 1;
  return commit({ ...queue, lastQueuedId: jobId }, env, [
    { kind: 'note', fact: { kind: 'jobQueued', jobId, ...toAttemptFields(request) } },
    { kind: 'send', to: from, message: { kind: 'answer', thread, request, status: 'ok' } },
  ]);
}

const importJobs = (queue: QueueData, { command: { count }, env }: EventOf<QueueSpec, 'command.import'>): Result =>
  commit({ ...queue, lastQueuedId: queue.lastQueuedId + count }, env, [
    { kind: 'note', fact: { kind: 'jobsImported', count } },
  ]);

/** A job comes back if the workers should have it by now, but don't: they have restarted, or a message was lost. */
function handleHeartbeat(queue: QueueData, { message, env }: EventOf<QueueSpec, 'consume'>): Result {
  const { prefetch, jobIds } = message;
  const overdueMicros = env.elapsedMicros - msToMicros(SILENCE_MS + 2 * env.parameters.linkMs);
  const missing = queue.unacked.filter(
    ({ jobId, sinceMicros }) => sinceMicros < overdueMicros && !jobIds.includes(jobId),
  );
  const isUnchanged = missing.length === 0 && prefetch === queue.prefetch;
  const result = isUnchanged
    ? {}
    : takeBack(
        { ...queue, prefetch },
        missing.map(({ jobId }) => jobId),
        env,
      );
  const timer: Effect = { kind: 'startTimer', name: 'silence', afterMicros: msToMicros(SILENCE_MS) };
  return { ...result, effects: [timer, ...(result.effects ?? [])] };
}

const handleSilence = (queue: QueueData, { env }: BaseEvent<QueueSpec>): Result =>
  takeBack(
    { ...queue, prefetch: 0 },
    queue.unacked.map(({ jobId }) => jobId),
    env,
  );

/** A job that has come back may still be finished by the workers that had it. */
function acknowledge(queue: QueueData, { message: { jobId }, env }: EventOf<QueueSpec, 'ack'>): Result {
  const unacked = queue.unacked.filter((job) => job.jobId !== jobId);
  const returnedIds = queue.returnedIds.filter((id) => id !== jobId);
  const isKnown = unacked.length < queue.unacked.length || returnedIds.length < queue.returnedIds.length;
  return isKnown
    ? commit({ ...queue, unacked, returnedIds }, env, [{ kind: 'note', fact: { kind: 'jobDone', jobId } }])
    : {};
}

const { types, action, on } = typedMachine<QueueSpec>();

const queueSetup = setup({
  types,
  actions: {
    boot: on('boot').action(
      (_, { disk }): Result => ({
        data: { ...EMPTY, ...disk },
        effects: [{ kind: 'startTimer', name: 'silence', afterMicros: msToMicros(SILENCE_MS) }],
      }),
    ),
    enqueue: on('call').action(enqueue),
    importJobs: on('command.import').action(importJobs),
    handleHeartbeat: on('consume').action(handleHeartbeat),
    handleSilence: action(handleSilence),
    acknowledge: on('ack').action(acknowledge),
  },
});

const config: ConfigOf<typeof queueSetup> = {
  id: 'queue',
  context: { ...EMPTY, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'serving', actions: 'boot', description: 'starts up' } } },
    serving: {
      description: 'Keeps each job on its disk until the workers have finished it.',
      on: {
        call: { actions: 'enqueue' },
        'command.import': { actions: 'importJobs' },
        consume: { actions: 'handleHeartbeat' },
        'timer.silence': { actions: 'handleSilence' },
        ack: { actions: 'acknowledge' },
      },
    },
  },
};

export const queue = machineProcess<QueueData>({
  machine: queueSetup.createMachine(config),
  // A wiped disk loses the jobs, but their ids stay taken.
  getIdCounters: ({ lastQueuedId }): QueueDisk => ({
    lastQueuedId,
    lastDeliveredId: lastQueuedId,
    returnedIds: [],
    unacked: [],
  }),
  keyFacts: (data) => ({ 'Waiting jobs': countWaitingJobs(data), 'With the workers': data.unacked.length }),
});
