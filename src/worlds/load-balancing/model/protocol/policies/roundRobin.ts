import { type DispatchPolicy, findNextWorker } from './policy.ts';

/** The workers take turns. */
export const roundRobin: DispatchPolicy = {
  id: 'roundRobin',
  label: 'Round robin',
  sentence: 'The workers take turns.',
  chooseWorker: (input) => findNextWorker(input, () => true),
};
