import { type WorkerConnection, wrapWebWorker } from '../ui/workerClient.ts';
import type { WorkerName } from './simulationWorker.ts';

/** Starts a new thread, which shares no state with the others. */
export const startWorker = <Request, Response>(name: WorkerName): WorkerConnection<Request, Response> =>
  wrapWebWorker(new Worker(new URL('./simulationWorker.ts', import.meta.url), { type: 'module', name }));
