import type { Checker } from '../../../simulation/invariants/checker.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Distribution } from '../types.ts';

type State = { readonly first?: { readonly atMicros: Micros; readonly entryId: number; readonly because: string } };

/** No client gives up before it gets an answer. */
export const answeredInTime: Checker<State, Distribution, 'clientGaveUp'> = {
  id: 'answeredInTime',
  title: 'No client gives up',
  sentence: 'Each client gets an answer before it stops waiting. “Not now” is an answer, too.',
  entryKinds: ['clientGaveUp'],
  start: {},
  step: (state, { atMicros, id: entryId, data }) =>
    state.first ? state : { first: { atMicros, entryId, because: `The client of job ${data.itemId} gave up.` } },
  verdict: ({ first }) => (first === undefined ? { kind: 'kept' } : { kind: 'broken', ...first }),
};
