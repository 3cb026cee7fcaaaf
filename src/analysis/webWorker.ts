import type { AnalysisWorker } from './pool.ts';
import type { AnalysisRequest, AnalysisResponse } from './worker.ts';

/** The subset of the browser's `Worker` that the pool uses. */
export interface WebWorkerLike {
  postMessage(message: AnalysisRequest): void;
  addEventListener(type: 'message', listener: (event: { readonly data: AnalysisResponse }) => void): void;
  addEventListener(type: 'error', listener: (event: { readonly message?: string }) => void): void;
  terminate(): void;
}

/**
 * Adapts a Web Worker that runs `browserWorker.ts` for the pool. The caller creates it, since this layer can't use
 * browser APIs.
 */
export function wrapWebWorker(worker: WebWorkerLike): AnalysisWorker {
  return {
    post: (message) => worker.postMessage(message),
    listen(onMessage, onError) {
      worker.addEventListener('message', (event) => onMessage(event.data));
      // A worker script that fails to load reports an error without a message.
      worker.addEventListener('error', (event) => onError(event.message || 'the worker did not load'));
    },
    stop: () => worker.terminate(),
  };
}
