/** The page's end of a worker, or of a substitute that runs on the main thread. */
export interface WorkerConnection<Request, Response> {
  post(message: Request): void;
  listen(onMessage: (message: Response) => void, onError: (because: string) => void): void;
  stop(): void;
}

/** The reason given to `onError` when the worker's script could not be fetched. A worker posts it if an import fails. */
export const WORKER_LOAD_FAILURE = 'the background process could not be started';

/** The caller creates the worker, because Vite only bundles a literal `new Worker(new URL(…))`. */
export function wrapWebWorker<Request, Response>(worker: Worker): WorkerConnection<Request, Response> {
  return {
    post: (message) => worker.postMessage(message),
    listen(onMessage, onError) {
      worker.addEventListener('message', ({ data }) =>
        data === WORKER_LOAD_FAILURE ? onError(data) : onMessage(data),
      );
      // A script that fails to load reports an error without a message.
      worker.addEventListener('error', ({ message }) => onError(message || WORKER_LOAD_FAILURE));
    },
    stop: () => worker.terminate(),
  };
}

type RequestId = { readonly id: number };

/**
 * Sends requests to one worker, started on first use, and routes its responses by request id. A worker's error fails
 * all pending requests. After an error or `stop`, the next request starts a new worker.
 */
export function createWorkerClient<Request, Response extends RequestId>(
  connect: () => WorkerConnection<Request & RequestId, Response>,
) {
  let worker: ReturnType<typeof connect> | undefined;
  let lastRequestId = 0;
  const pending = new Map<number, { onResponse(response: Response): void; onError(because: string): void }>();

  /** Terminates the worker, and drops the pending requests without notifying them. */
  function stop(): void {
    worker?.stop();
    worker = undefined;
    pending.clear();
  }

  function fail(because: string): void {
    const failed = [...pending.values()];
    stop();
    for (const { onError } of failed) onError(because);
  }

  /** A request may get many responses, and is pending until the returned function unsubscribes from them. */
  function request(body: Request, onResponse: (response: Response) => void, onError: (because: string) => void) {
    if (worker === undefined) {
      worker = connect();
      worker.listen((response) => pending.get(response.id)?.onResponse(response), fail);
    }
    const id = ++lastRequestId;
    pending.set(id, { onResponse, onError });
    worker.post({ ...body, id });
    return (): void => void pending.delete(id);
  }

  /** Sends a message that gets no response, if the worker is running. */
  const notify = (body: Request): void => worker?.post({ ...body, id: ++lastRequestId });

  return { request, notify, stop };
}
