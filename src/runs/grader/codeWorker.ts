import { handleCodeRequest } from './codeRunner.ts';
import { fetchEngine } from './engine.ts';
import type { CodeEvent, CodeRequest } from './messages.ts';

/* Web Worker that runs a learner's code off the main thread. */

/** Each message cancels the running request; one without `request` does only that. */
export type ToCodeWorker = { readonly id: number; readonly request?: CodeRequest };

/** A message without `event` is a heartbeat. */
export type FromCodeWorker = { readonly id: number; readonly event?: CodeEvent };

const HEARTBEAT_INTERVAL_MS = 100;

let latestRequestId = 0;
let lastPostMs = 0;

function post(message: FromCodeWorker): void {
  lastPostMs = performance.now();
  self.postMessage(message);
}

async function run(id: number, request: CodeRequest): Promise<void> {
  const engine = await fetchEngine();
  const heartbeat = () => performance.now() - lastPostMs > HEARTBEAT_INTERVAL_MS && post({ id });
  if (latestRequestId === id) post({ id });
  for await (const event of handleCodeRequest(request, engine, heartbeat)) {
    if (latestRequestId !== id) return;
    post({ id, event });
    // Yield to the event loop: a newer request may be waiting.
    await new Promise((resolve) => setTimeout(resolve));
  }
}

export function handleMessage({ id, request }: ToCodeWorker): void {
  latestRequestId = id;
  // Report it as an uncaught error: a rejected promise would not reach the page's `error` listener.
  if (request !== undefined) run(id, request).catch((error) => setTimeout(() => reportError(error)));
}
