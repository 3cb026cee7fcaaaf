import type { DispatchPolicy } from './policy.ts';

/** A person picks the worker (`assign`); until then the job waits at the dispatcher. */
export const byHand: DispatchPolicy = {
  id: 'byHand',
  label: 'By hand',
  sentence: 'You pick the worker.',
  chooseWorker: () => undefined,
};
