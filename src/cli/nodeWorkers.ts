import { Worker } from 'node:worker_threads';
import { createLocalWorker } from '../analysis/localWorker.ts';
import type { AnalysisWorker } from '../analysis/pool.ts';
import type { AnalysisResponse } from '../analysis/worker.ts';
import { worldOf } from '../worlds/index.ts';

/**
 * Makes the workers of one sweep. The first is this very thread, which has all code loaded and would only wait; each
 * further one is a worker thread. Between two jobs the thread hears what the others have finished.
 */
export function nodeWorkers(urlOf: () => URL): () => AnalysisWorker {
  let isFirst = true;
  return () => {
    if (!isFirst) return createNodeWorker(urlOf());
    isFirst = false;
    return createLocalWorker(worldOf, setImmediate);
  };
}

/** The lab's worker as a worker thread. */
export function createNodeWorker(url: URL): AnalysisWorker {
  const thread = new Worker(url);
  let isStopped = false;
  return {
    post: (message) => thread.postMessage(message),
    listen(onMessage, onError) {
      thread.on('message', (message: AnalysisResponse) => onMessage(message));
      thread.on('error', (error) => onError(error instanceof Error ? (error.stack ?? error.message) : String(error)));
      thread.on('exit', (status) => {
        if (!isStopped) onError(`a worker thread ended with status ${status}`);
      });
    },
    stop() {
      isStopped = true;
      void thread.terminate();
    },
  };
}
