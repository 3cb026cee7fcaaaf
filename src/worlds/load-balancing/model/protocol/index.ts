/** Sharing work among many workers: one dispatcher, a queue in front of each worker. */
export * from './addresses.ts';
export { clients, clientsMachine } from './clients.machine.ts';
export type { ClientsData } from './clients.ts';
export { dispatcher, dispatcherMachine } from './dispatcher.machine.ts';
export type { DispatcherData } from './dispatcher.ts';
export { isDeregistered, isEjected } from './dispatching.ts';
export { getCopyId, type Job, toJobId } from './job.ts';
export { getIncomingJobs, getUnassignedJobs } from './manualDispatch.ts';
export { type DistributionMessage, getCarriedJobs } from './messages.ts';
export { getPolicy, policies } from './policies/index.ts';
export type { DispatchPolicy, PolicyId, WorkerChoice } from './policies/policy.ts';
export { type ResultsData, results, resultsMachine } from './results.machine.ts';
export { worker, workerMachine } from './worker.machine.ts';
export type { WorkerData } from './worker.ts';
export { type WorkTracker, workTracker } from './workTracker.ts';
