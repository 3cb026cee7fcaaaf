import type { CodeEvent } from '#runs/grader/messages.ts';
import { getPoolSize } from '#runs/grader/programs/poolSize.ts';
import type { Level, Program } from '#worlds/common/programs/program.ts';
import { createRunner, type Runner } from '../exercises/runCode.ts';
import { type BatchResult, createGradingQueue } from './gradingQueue.ts';

type GradingRequest = {
  readonly program: Program;
  readonly code: string;
  readonly firstLevel: Level;
  /** Only one worker grades until this resolves, so that the others don't delay the picture. */
  readonly pictureShown?: Promise<void>;
};

/** All programs share them. There is a second one only if two gradings or searches have ever overlapped. */
const idlePools: Runner[][] = [];

export const getWorkerCount = (): number =>
  typeof Worker === 'undefined' ? 1 : getPoolSize(navigator.hardwareConcurrency || 1);

function takePool(): Runner[] {
  const idle = idlePools.pop();
  return Array.from({ length: getWorkerCount() }, (_, index) => idle?.[index] ?? createRunner());
}

/** Lends a pool until `signal` is aborted. */
export function borrowPool(signal: AbortSignal): readonly Runner[] {
  const pool = takePool();
  signal.addEventListener('abort', () => idlePools.push(pool));
  return pool;
}

/** Grades all levels in a pool of workers. The last event is always `over`. Returns a cancel function. */
export function gradeLevels(
  { program, code, firstLevel, pictureShown = Promise.resolve() }: GradingRequest,
  onEvent: (event: CodeEvent) => void,
): () => void {
  const queue = createGradingQueue([...new Set([firstLevel, ...program.levels])]);
  const pool = takePool();
  const cancellers = new Map<Runner, () => void>();
  let isStopped = false;

  function stop(): void {
    if (isStopped) return;
    isStopped = true;
    for (const cancel of cancellers.values()) cancel();
    idlePools.push(pool);
  }

  function report(event: CodeEvent): void {
    if (isStopped) return;
    if (event.kind === 'over') stop();
    onEvent(event);
  }

  function gradeNextBatch(runner: Runner): void {
    const batch = queue.take();
    if (batch === undefined) return;
    let result: BatchResult;
    const cancel = runner({ do: 'grade', exercise: program.id, code, ...batch }, (event) => {
      if (event.kind === 'graded' || event.kind === 'mistake') result = event;
      if (event.kind !== 'over') return;
      const events = queue.complete(batch, result);
      gradeNextBatch(runner);
      events.forEach(report);
    });
    cancellers.set(runner, cancel);
  }

  /** A worker that is slow to load, or fails to, must not hold a batch that the others could grade. */
  function joinWhenLoaded(runner: Runner): void {
    let hasFailed = false;
    const cancel = runner({ do: 'load', exercise: program.id }, (event) => {
      if (event.kind === 'mistake') hasFailed = true;
      if (event.kind === 'over' && !hasFailed) gradeNextBatch(runner);
    });
    cancellers.set(runner, cancel);
  }

  const [first, ...others] = pool;
  gradeNextBatch(first!);
  void pictureShown.then(() => {
    if (!isStopped) others.forEach(joinWhenLoaded);
  });
  return stop;
}
