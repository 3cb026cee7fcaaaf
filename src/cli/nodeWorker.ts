import { parentPort } from 'node:worker_threads';
import { invariant } from '#engine/simulation/kernel/invariant.ts';
import { observeRuns } from '#runs/analysis/runObserver.ts';
import { createWorkerHandler } from '#runs/analysis/worker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createMemoryGuard } from './memory.ts';

/* The entry point of the analysis worker in Node. The CLI bundles this file and starts it as a worker thread. */

invariant(parentPort !== null, 'the lab worker was started as a program: expected a worker thread');
observeRuns(createMemoryGuard());
const port = parentPort;
port.on(
  'message',
  createWorkerHandler(getWorld, (message) => port.postMessage(message)),
);
