import type { AnalysisWorker } from '../../analysis/pool.ts';
import { wrapWebWorker } from '../../analysis/webWorker.ts';
import type { AnalysisRequest, AnalysisResponse } from '../../analysis/worker.ts';

type RequestBody = AnalysisRequest extends infer Message
  ? Message extends { readonly id: number }
    ? Omit<Message, 'id'>
    : never
  : never;
type ResponseListener = (message: AnalysisResponse) => void;

/** The shared analysis worker, started on first use. */
let worker: AnalysisWorker | undefined;
let lastRequestId = 0;
const listeners = new Map<number, ResponseListener>();

function dispatch(message: AnalysisResponse): void {
  if ('id' in message) listeners.get(message.id)?.(message);
  else if (message.kind === 'failed') fail(message.because);
}

/** Fails all pending requests. The next request starts a new worker. */
function fail(because: string): void {
  worker?.stop();
  worker = undefined;
  const pending = [...listeners.values()];
  listeners.clear();
  for (const listener of pending) listener({ kind: 'failed', because });
}

let workerFactory = (): AnalysisWorker =>
  wrapWebWorker(new Worker(new URL('../../analysis/browserWorker.ts', import.meta.url), { type: 'module' }));

/** For tests, which supply a worker that runs on the main thread. */
export function setAnalysisWorkerFactory(factory: () => AnalysisWorker): void {
  workerFactory = factory;
  worker = undefined;
}

export const createAnalysisWorker = (): AnalysisWorker => workerFactory();

/** Uses half the cores (at most 4), and leaves the rest for rendering. */
export const getAnalysisWorkerCount = (): number =>
  Math.max(1, Math.min(4, Math.floor((navigator.hardwareConcurrency ?? 2) / 2)));

/** Sends a request to the shared worker. Returns a function that unsubscribes from its responses. */
export function requestAnalysis(request: RequestBody, onResponse: ResponseListener): () => void {
  if (worker === undefined) {
    worker = workerFactory();
    worker.listen(dispatch, fail);
  }
  const id = ++lastRequestId;
  listeners.set(id, onResponse);
  worker.post({ ...request, id } as AnalysisRequest);
  return () => listeners.delete(id);
}

/** Sends a long-running request to a dedicated worker. Returns a function that terminates the worker. */
export function requestDedicatedAnalysis(request: RequestBody, onResponse: ResponseListener): () => void {
  const dedicated = workerFactory();
  dedicated.listen(onResponse, (because) => onResponse({ kind: 'failed', because }));
  dedicated.post({ ...request, id: ++lastRequestId } as AnalysisRequest);
  return dedicated.stop;
}
