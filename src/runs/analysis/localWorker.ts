import type { World } from '#engine/simulation/scenarios/types.ts';
import type { AnalysisWorker } from './pool.ts';
import { type AnalysisRequest, type AnalysisResponse, createWorkerHandler } from './worker.ts';

/**
 * An in-process worker that runs jobs one at a time on the current thread. Used in tests, where no real worker is
 * available, and to use an otherwise idle main thread. In that last case `defer` must yield to the event loop between
 * jobs.
 */
export function createLocalWorker(
  getWorld: (id: string) => World | undefined,
  defer: (task: () => void) => void = (task) => void Promise.resolve().then(task),
): AnalysisWorker {
  let listener: (message: AnalysisResponse) => void = () => {};
  let isStopped = false;
  const serve = createWorkerHandler(getWorld, (message) => {
    if (!isStopped) listener(message);
  });
  return {
    queueDepth: 1,
    post(message: AnalysisRequest) {
      defer(() => {
        if (!isStopped) serve(message);
      });
    },
    listen(onMessage) {
      listener = onMessage;
    },
    stop() {
      isStopped = true;
    },
  };
}
