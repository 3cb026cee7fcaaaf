import { getWorld } from '#worlds/registry/worlds.ts';
import { createWorkerHandler } from './worker.ts';

/** Handles the messages of the analysis Web Worker. */
export const handleMessage = createWorkerHandler(getWorld, (message) => self.postMessage(message));
