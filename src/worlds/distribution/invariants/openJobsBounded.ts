import type { Checker } from '../../../simulation/invariants/checker.ts';
import { getProcess } from '../../../simulation/kernel/processLookup.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { DISPATCHER } from '../protocol/index.ts';
import type { Distribution } from '../types.ts';

type State = {
  /** The number of unfinished jobs at the previous dispatch. */
  readonly open: number;
  readonly first?: { readonly atMicros: Micros; readonly entryId: number; readonly because: string };
};

/** The dispatcher accepts a job only while fewer than `openJobsLimit` are unfinished. */
export const openJobsBounded: Checker<State, Distribution, 'jobDispatched'> = {
  id: 'openJobsBounded',
  title: 'The limit holds',
  sentence: 'The dispatcher never accepts a job beyond its limit of unfinished jobs.',
  entryKinds: ['jobDispatched'],
  start: { open: 0 },
  step(state, { atMicros, id: entryId }, view) {
    const limit = view.parameters.openJobsLimit;
    const open = getProcess(view, DISPATCHER)?.data?.open.size ?? 0;
    // Jobs that were accepted before the limit was lowered may stay.
    if (state.first || limit === 0 || open <= Math.max(limit, state.open)) return { ...state, open };
    return { open, first: { atMicros, entryId, because: `${open} jobs are unfinished; the limit is ${limit}.` } };
  },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};
