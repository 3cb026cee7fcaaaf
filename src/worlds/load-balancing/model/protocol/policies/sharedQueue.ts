import { type DispatchPolicy, findNextWorker } from './policy.ts';

/** Jobs wait at the dispatcher until a worker has nothing to do. */
export const sharedQueue: DispatchPolicy = {
  id: 'sharedQueue',
  label: 'One shared queue',
  sentence: 'Jobs wait in one queue. A worker gets the oldest one when it has nothing to do.',
  chooseWorker: (input) => findNextWorker(input, (unfinished) => unfinished <= 0),
};
