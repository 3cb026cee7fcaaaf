import type { Worker } from 'node:worker_threads';
import type { ProgramRequest } from '#runs/grader/messages.ts';
import type { PlanOutcome, PlanRunner } from '#runs/grader/search/tryPlan.ts';

/** `start` starts a `gradingThread.ts`. */
export type SearchThreads = { readonly count: number; start(): Worker };

/**
 * Starts threads that each try one plan at a time. `fallback` tries any plan that a thread has no outcome for, so a
 * thread that dies doesn't change the result, and any error that matters is thrown on the main thread.
 */
export function startSearchThreads(
  { count, start }: SearchThreads,
  source: { readonly exercise: string; readonly code: string },
  fallback: PlanRunner,
) {
  const workers = Array.from({ length: count }, start);
  const runners = workers.map((worker): PlanRunner => {
    const waiting: ((outcome?: PlanOutcome) => void)[] = [];
    let hasExited = false;
    worker.on('message', (outcome?: PlanOutcome) => waiting.shift()?.(outcome));
    worker.on('exit', () => {
      hasExited = true;
      for (const resolve of waiting.splice(0)) resolve();
    });
    const ask = (request: ProgramRequest) =>
      new Promise<PlanOutcome | undefined>((resolve) => {
        if (hasExited) return resolve(undefined);
        waiting.push(resolve);
        worker.postMessage(request);
      });
    return async (plan) => (await ask({ do: 'tryPlan', ...source, plan })) ?? fallback(plan);
  });
  return {
    runners,
    stop(): void {
      for (const worker of workers) void worker.terminate();
    },
  };
}
