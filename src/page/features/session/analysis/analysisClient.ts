import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import type { AnalysisWorker } from '#runs/analysis/pool.ts';
import type { AnalysisRequest, AnalysisResponse } from '#runs/analysis/worker.ts';
import { createWorkerClient } from '../../../ui/workerClient.ts';
import { startWorker } from '../../../workers/startWorker.ts';

export type AnalysisRequestBody = AnalysisRequest extends infer Message
  ? Message extends { readonly id: number }
    ? Omit<Message, 'id'>
    : never
  : never;
type ResponseListener = (message: AnalysisResponse) => void;

export const createAnalysisWebWorker = (): AnalysisWorker => startWorker('analysis');

let workerFactory = createAnalysisWebWorker;

/** For tests, which supply a worker that runs on the main thread. */
export function setAnalysisWorkerFactory(factory: () => AnalysisWorker): void {
  workerFactory = factory;
  sharedClient.stop();
}

/** Uses half the cores (at most 4), and leaves the rest for rendering. */
export const getAnalysisWorkerCount = (): number =>
  Math.max(1, Math.min(4, Math.floor((navigator.hardwareConcurrency ?? 2) / 2)));

const createClient = () =>
  createWorkerClient<AnalysisRequestBody, Extract<AnalysisResponse, { readonly id: number }>>(() => {
    const worker = workerFactory();
    return {
      ...worker,
      // A `failed` response doesn't name its request, so it counts as an error of the whole worker.
      listen: (onMessage, onError) =>
        worker.listen((message) => {
          if ('id' in message) onMessage(message);
          else if (message.kind === 'failed') onError(message.because);
        }, onError),
    };
  });

const sharedClient = createClient();

/** Sends a request, by default to the shared worker. Returns a function that unsubscribes from its responses. */
export function requestAnalysis(
  request: AnalysisRequestBody,
  onResponse: ResponseListener,
  client = sharedClient,
): () => void {
  const fail = (because: string) => onResponse({ kind: 'failed', because });
  try {
    return client.request(request, onResponse, fail);
  } catch (error) {
    // The browser refused to start a worker.
    fail(String(error));
    return () => {};
  }
}

/** Sends a long-running request to a worker of its own, which ends with its last response or the returned function. */
export function requestDedicatedAnalysis(request: AnalysisRequestBody, onResponse: ResponseListener): () => void {
  const client = createClient();
  const onMessage: ResponseListener = (message) => {
    if (!('isFinal' in message) || message.isFinal) client.stop();
    onResponse(message);
  };
  requestAnalysis(request, onMessage, client);
  return client.stop;
}

/** The event limit, if that is why a request failed. */
export const getEventLimit = (message: AnalysisResponse): EventLimit | undefined =>
  message.kind === 'tooLong' ? message.limit : undefined;
