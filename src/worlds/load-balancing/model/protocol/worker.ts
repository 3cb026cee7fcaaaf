import { emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import type { Params } from '../parameters.ts';
import type { WorkerFact } from './facts.ts';
import type { Job } from './job.ts';
import type {
  DispatcherToWorker,
  WorkerToClient,
  WorkerToDispatcher,
  WorkerToResults,
  WorkerToWorker,
} from './messages.ts';

export type WorkerSpec = {
  data: WorkerData;
  params: Params;
  receives: DispatcherToWorker | WorkerToWorker;
  sends: WorkerToDispatcher | WorkerToWorker | WorkerToClient | WorkerToResults;
  facts: WorkerFact;
  commands: never;
  /** `ask` is the timeout of a steal request, `rest` the pause between two rounds of them. */
  timers: 'start' | 'finish' | 'fail' | 'pod' | 'podFail' | 'ask' | 'rest' | 'preStop' | 'refuse' | 'leave';
  disk: never;
};

/** Does one job at a time, oldest first. (`IWorker` in the workshop's C# series.) */
export type WorkerData = {
  readonly queue: PersistentDeque<Job>;
  /** The current job. */
  readonly working: Job | undefined;
  /** The numbers of the remaining victims in this round of work stealing. A request to the first is pending. */
  readonly remainingVictims: readonly number[];
  readonly done: number;
  /** The pods that a node runs, all at once. It has no `working` job. */
  readonly pods: readonly Job[];
  /** Health checks that it will answer after the current job. */
  readonly checks: readonly number[];
  /** The highest link delay so far. It bounds the messages in flight, also if links have become faster since. */
  readonly slowestLinkMs: number;
  /** Whether it has drained for so long that no job can still be on its way to it. */
  readonly mayLeave: boolean;
};

export const NEW_WORKER: WorkerData = {
  queue: emptyDeque(),
  working: undefined,
  remainingVictims: [],
  done: 0,
  pods: [],
  checks: [],
  slowestLinkMs: 0,
  mayLeave: false,
};

export const hasJob = ({ working, pods }: WorkerData): boolean => working !== undefined || pods.length > 0;

/** The jobs in work, and then those in the queue. */
export const getHeldJobs = (data: WorkerData | undefined): readonly Job[] =>
  data === undefined ? [] : [...(data.working === undefined ? data.pods : [data.working]), ...data.queue];
