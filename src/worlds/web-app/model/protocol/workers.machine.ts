import { setup } from 'xstate';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import {
  type BaseEvent,
  type ConfigOf,
  type EffectOf,
  type EventOf,
  type ResultOf,
  typedMachine,
} from '#engine/simulation/machines/typedMachine.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import { LONG_BACKLOG, type Params, USUAL_WORKER_THREADS } from '../parameters.ts';
import {
  type AckMessage,
  type AnswerMessage,
  type CallMessage,
  type ConsumeMessage,
  DATABASE,
  type JobMessage,
  type JobQuery,
  QUEUE,
} from './messages.ts';

/** A thread resizes a photo, and then saves it in the database. */
type Task = { readonly jobId: number; readonly step: 'resizing' | 'saving' };

/** All workers together, as one process. */
export type WorkersData = {
  /** By thread. */
  readonly tasks: readonly (Task | undefined)[];
  /** How many jobs were waiting at the latest delivery. */
  readonly backlog: number;
};

export type WorkersSpec = {
  data: WorkersData;
  params: Params;
  receives: JobMessage | AnswerMessage<JobQuery>;
  sends: ConsumeMessage | AckMessage | CallMessage<JobQuery>;
  facts: never;
  commands: never;
  timers: 'heartbeat' | 'save';
  disk: never;
};

type Env = BaseEvent<WorkersSpec>['env'];
type Effect = EffectOf<WorkersSpec>;
type Result = ResultOf<WorkersSpec>;

const HEARTBEAT_MS = 1_000;
const RESIZE_MS = 300;
/** A job asks the database again after this long without an answer, or a moment after an error. */
const SAVE_TIMEOUT_MS = 30_000;
const SAVE_RETRY_MS = 1_000;

/** The workers scale out while the backlog is long. */
export const countThreads = ({ backlog }: WorkersData, { workerThreads }: Params): number =>
  backlog > LONG_BACKLOG ? workerThreads : Math.min(workerThreads, USUAL_WORKER_THREADS);

/** If the usual threads can't keep up, a healthy backlog hovers around the length at which the workers scale out. */
export function getUsualBacklog(parameters: Params): number {
  const { arrivalRatePerSecond, uploadProbability, queryMs, linkMs, workerThreads } = parameters;
  const jobsPerSecond = arrivalRatePerSecond * uploadProbability;
  const busyThreads = (jobsPerSecond * (RESIZE_MS + queryMs + 4 * linkMs)) / 1_000;
  return busyThreads < USUAL_WORKER_THREADS ? busyThreads : 2 * LONG_BACKLOG + workerThreads;
}

const listJobIds = ({ tasks }: WorkersData): number[] => tasks.flatMap((task) => task?.jobId ?? []);

const sendHeartbeat = (workers: WorkersData, env: Env): Effect[] => [
  {
    kind: 'send',
    to: QUEUE,
    message: { kind: 'consume', prefetch: countThreads(workers, env.parameters), jobIds: listJobIds(workers) },
  },
  { kind: 'startTimer', name: 'heartbeat', afterMicros: msToMicros(HEARTBEAT_MS) },
];

const saveAfter = (thread: number, ms: number): Extract<Effect, { kind: 'startTimer' }> => ({
  kind: 'startTimer',
  name: `save:${thread}`,
  afterMicros: msToMicros(ms),
});

function startJob(workers: WorkersData, { message: { jobId, backlog } }: EventOf<WorkersSpec, 'job'>): Result {
  const { tasks } = workers;
  // The queue delivers a job again if it hasn't heard from the workers for a while.
  if (listJobIds(workers).includes(jobId)) return {};
  const thread = tasks.includes(undefined) ? tasks.indexOf(undefined) : tasks.length;
  return {
    data: { tasks: tasks.toSpliced(thread, 1, { jobId, step: 'resizing' }), backlog },
    effects: [{ ...saveAfter(thread, RESIZE_MS), work: true }],
  };
}

function save({ tasks }: WorkersData, { name }: EventOf<WorkersSpec, 'timer.save'>): Result {
  const thread = parseTimerId(name);
  const { jobId } = tasks[thread]!;
  return {
    data: { tasks: tasks.with(thread, { jobId, step: 'saving' }) },
    effects: [
      { kind: 'send', to: DATABASE, message: { kind: 'call', thread, request: { id: jobId, route: 'job' } } },
      saveAfter(thread, SAVE_TIMEOUT_MS),
    ],
  };
}

function handleAnswer({ tasks }: WorkersData, { message }: EventOf<WorkersSpec, 'answer'>): Result {
  const { thread, request, status } = message;
  const task = tasks[thread];
  if (task?.jobId !== request.id || task.step !== 'saving') return {};
  if (status !== 'ok') return { effects: [saveAfter(thread, SAVE_RETRY_MS)] };
  return {
    data: { tasks: tasks.with(thread, undefined) },
    effects: [
      { kind: 'cancelTimer', name: `save:${thread}` },
      { kind: 'send', to: QUEUE, message: { kind: 'ack', jobId: task.jobId } },
    ],
  };
}

const { types, action, on } = typedMachine<WorkersSpec>();

const workersSetup = setup({
  types,
  actions: {
    sendHeartbeat: action((workers, { env }): Result => ({ effects: sendHeartbeat(workers, env) })),
    startJob: on('job').action(startJob),
    save: on('timer.save').action(save),
    handleAnswer: on('answer').action(handleAnswer),
  },
});

const config: ConfigOf<typeof workersSetup> = {
  id: 'workers',
  context: { tasks: [], backlog: 0, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'working', actions: 'sendHeartbeat', description: 'starts up' } } },
    working: {
      description: 'Resize each uploaded photo, and save it in the database that the site uses too.',
      on: {
        job: { actions: 'startJob' },
        'timer.save': { actions: 'save' },
        answer: { actions: 'handleAnswer' },
        'timer.heartbeat': { actions: 'sendHeartbeat' },
        parameterChanged: { actions: 'sendHeartbeat' },
      },
    },
  },
};

export const workers = machineProcess<WorkersData>({
  machine: workersSetup.createMachine(config),
  inspect: ({ tasks, backlog }) => ({ tasks: tasks.filter((task) => task !== undefined), backlog }),
  keyFacts: ({ tasks }) => ({
    'Jobs in work': tasks.filter(Boolean).length,
    'Waiting for the database': tasks.filter((task) => task?.step === 'saving').length,
  }),
});
