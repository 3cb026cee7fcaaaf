import { worldOf } from '../worlds/index.ts';
import { serveJobs, type ToWorker } from './worker.ts';

/* The entry point of the analysis Web Worker. Start it as a module worker. */

const serve = serveJobs(worldOf, (message) => self.postMessage(message));
self.addEventListener('message', (event: MessageEvent<ToWorker>) => serve(event.data));
