import { type DispatchPolicy, findNextWorker } from './policy.ts';

/** The worker with the fewest unfinished jobs; among equals the next in turn. */
export const leastBusy: DispatchPolicy = {
  id: 'leastBusy',
  label: 'Least outstanding requests',
  sentence: 'Picks the worker with the fewest unfinished jobs.',
  chooseWorker(input) {
    const fewest = Math.min(...input.unfinished);
    return findNextWorker(input, (unfinished) => unfinished === fewest);
  },
};
