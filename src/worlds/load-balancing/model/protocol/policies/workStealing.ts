import type { DispatchPolicy } from './policy.ts';
import { roundRobin } from './roundRobin.ts';

/** Round robin; a worker that has nothing to do takes waiting jobs from another one (`worker.actions.ts`). */
export const workStealing: DispatchPolicy = {
  id: 'workStealing',
  label: 'Work stealing',
  sentence: 'The workers take turns. A worker with nothing to do takes jobs from the others.',
  chooseWorker: roundRobin.chooseWorker,
  steals: true,
};
