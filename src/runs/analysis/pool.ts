import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import { MemoryLimitError } from './runObserver.ts';
import type { SweepLine, SweepPlan } from './sweep.ts';
import type { AnalysisRequest, AnalysisResponse } from './worker.ts';

/** A worker on any platform. The CLI and the app supply the implementations. */
export interface AnalysisWorker {
  /** The maximum number of jobs assigned at once, including the running one. Defaults to `DEFAULT_QUEUE_DEPTH`. */
  readonly queueDepth?: number;
  post(message: AnalysisRequest): void;
  /** Called once, before anything is posted. */
  listen(onMessage: (message: AnalysisResponse) => void, onError: (because: string) => void): void;
  stop(): void;
}

/** Jobs queued per worker, so that it doesn't idle while its last result is in transit. */
const DEFAULT_QUEUE_DEPTH = 3;

/**
 * Backpressure: the maximum number of jobs started beyond the oldest unreported one. Bounds the memory for buffered
 * results.
 */
const MAX_BUFFERED_RESULTS = 1_024;

type PoolWork<Line> = {
  /** The first message to each worker. */
  readonly open: AnalysisRequest;
  readonly count: number;
  readonly jobAt: (index: number) => AnalysisRequest;
  /** Extracts a job's result from a message. Returns undefined for other messages. */
  readonly getResult: (message: AnalysisResponse) => { readonly index: number; readonly line: Line } | undefined;
};

export type PoolOptions<Line> = {
  readonly createWorker: () => AnalysisWorker;
  /** At least 1. */
  readonly workerCount: number;
  /** Called with every result in job order. If it returns a promise, later results wait for it. */
  readonly onLine: (line: Line) => void | Promise<void>;
  /** Checked before each job. Once it is true, no more jobs start. */
  readonly isCancelled?: () => boolean;
};

/** Runs a sweep over workers. */
export const runSweep = (
  { jobs, scenario, hash, verdictsOnly }: SweepPlan,
  options: PoolOptions<SweepLine>,
): Promise<void> =>
  runInPool(
    {
      open: { kind: 'open', scenario, hash, verdictsOnly },
      count: jobs.length,
      jobAt: (index) => ({ kind: 'job', job: jobs[index]! }),
      getResult: (message) => (message.kind === 'done' ? message : undefined),
    },
    options,
  );

/**
 * Distributes jobs over a worker pool. Resolves after the last result is reported, and rejects on the first failure.
 */
async function runInPool<Line>(work: PoolWork<Line>, options: PoolOptions<Line>): Promise<void> {
  const workers: AnalysisWorker[] = [];
  try {
    await new Promise<void>((resolve, reject) => coordinate(work, options, workers, resolve, reject));
  } finally {
    for (const worker of workers) worker.stop();
  }
}

function coordinate<Line>(
  { open, count, jobAt, getResult }: PoolWork<Line>,
  options: PoolOptions<Line>,
  workers: AnalysisWorker[],
  resolve: () => void,
  reject: (error: unknown) => void,
): void {
  const finished = new Map<number, Line>();
  /** The number of jobs assigned to each worker. */
  const load = new Map<AnalysisWorker, number>();
  let nextJob = 0;
  let nextLine = 0;
  let isFlushing = false;

  const isDone = (): boolean => nextLine === count || options.isCancelled?.() === true;

  /**
   * The least loaded worker with spare capacity. Near the end, jobs aren't queued ahead, so that any free worker can
   * take them.
   */
  const nextWorker = (): AnalysisWorker | undefined => {
    const isNearEnd = count - nextJob < workers.length * DEFAULT_QUEUE_DEPTH;
    let found: AnalysisWorker | undefined;
    for (const worker of workers) {
      const capacity = isNearEnd ? 1 : (worker.queueDepth ?? DEFAULT_QUEUE_DEPTH);
      if (load.get(worker)! < capacity && (found === undefined || load.get(worker)! < load.get(found)!)) found = worker;
    }
    return found;
  };

  const dispatch = (): void => {
    while (nextJob < count && nextJob - nextLine < MAX_BUFFERED_RESULTS && !isDone()) {
      const worker = nextWorker();
      if (worker === undefined) return;
      load.set(worker, load.get(worker)! + 1);
      worker.post(jobAt(nextJob++));
    }
  };

  const flush = async (): Promise<void> => {
    if (isFlushing) return;
    isFlushing = true;
    for (let line = finished.get(nextLine); line !== undefined && !isDone(); line = finished.get(nextLine)) {
      finished.delete(nextLine);
      nextLine += 1;
      await options.onLine(line);
    }
    isFlushing = false;
    dispatch();
    if (isDone()) resolve();
  };

  const workerCount = Math.max(1, Math.min(options.workerCount, count));
  for (let started = 0; started < workerCount; started++) {
    const worker = options.createWorker();
    workers.push(worker);
    load.set(worker, 0);
    worker.listen(
      (message) => {
        if ('limit' in message && message.limit !== undefined)
          return reject(new EventLimitError(message.limit.maxEvents, message.limit.atMicros));
        if (message.kind === 'outOfMemory') return reject(new MemoryLimitError(message.reachedMicros));
        if (message.kind === 'failed') return reject(new Error(message.because));
        const answer = getResult(message);
        if (answer === undefined) return;
        finished.set(answer.index, answer.line);
        load.set(worker, load.get(worker)! - 1);
        dispatch();
        flush().catch(reject);
      },
      (because) => reject(new Error(because)),
    );
    worker.post(open);
  }
  dispatch();
  flush().catch(reject);
}
