import { Worker } from 'node:worker_threads';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import type { AnalysisWorker } from '#runs/analysis/pool.ts';
import type { AnalysisResponse } from '#runs/analysis/worker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/**
 * Returns a worker factory for one sweep. The first worker runs on the main thread, which has all code loaded and would
 * otherwise idle; it yields between jobs to receive the others' results. The rest are worker threads.
 */
export function nodeWorkers(getUrl: () => URL): () => AnalysisWorker {
  let isFirst = true;
  return () => {
    if (!isFirst) return createNodeWorker(getUrl());
    isFirst = false;
    return createLocalWorker(getWorld, setImmediate);
  };
}

/** Runs an analysis worker in a worker thread. */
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
