import { WORKER_LOAD_FAILURE } from '../ui/workerClient.ts';

/*
 * The entry point of every Web Worker that runs simulations. Vite bundles each entry point separately, so a second one
 * would repeat all worlds in the download. A worker loads only the handler for its name.
 */

const HANDLERS = {
  analysis: () => import('#runs/analysis/browserWorker.ts'),
  story: () => import('#runs/stories/browserWorker.ts'),
  incident: () => import('#runs/on-call/browserWorker.ts'),
  versions: () => import('#runs/grader/browserWorker.ts'),
  code: () => import('#runs/grader/codeWorker.ts'),
};

export type WorkerName = keyof typeof HANDLERS;

async function loadHandler(name: WorkerName) {
  try {
    // Each handler imports the worlds. Requesting them now saves a round trip.
    const [handler] = await Promise.all([HANDLERS[name](), import('#worlds/registry/worlds.ts')]);
    return handler;
  } catch {
    self.postMessage(WORKER_LOAD_FAILURE);
    return undefined;
  }
}

const loading = loadHandler(self.name as WorkerName);

self.addEventListener('message', ({ data }) => {
  // In a callback of its own, an exception reaches the page's `error` listener. A rejected promise would not.
  void loading.then((handler) => queueMicrotask(() => handler?.handleMessage(data)));
});
