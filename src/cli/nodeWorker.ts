import { parentPort } from 'node:worker_threads';
import { observeRuns } from '../analysis/runObserver.ts';
import { createWorkerHandler } from '../analysis/worker.ts';
import { invariant } from '../simulation/kernel/invariant.ts';
import { getWorld } from '../worlds/registry/worlds.ts';
import { createMemoryGuard } from './memory.ts';

/* The entry point of the analysis worker in Node. The CLI bundles this file and starts it as a worker thread. */

invariant(parentPort !== null, 'the lab worker was started as a program: expected a worker thread');
observeRuns(createMemoryGuard());
const port = parentPort;
port.on(
  'message',
  createWorkerHandler(getWorld, (message) => port.postMessage(message)),
);
