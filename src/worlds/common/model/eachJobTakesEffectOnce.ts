import { capitalize } from '#common/utils/text.ts';
import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { RESULT_STORE } from './addresses.ts';
import type { JobsWorld } from './world.ts';

type Violation = { readonly atMicros: Micros; readonly entryId: number; readonly itemId: number; readonly by: string };
type State = { readonly first: Violation | undefined; readonly count: number };

/** No job has more than one effect. It reads the ledger, not what the result store reports. */
export const createEffectOnceChecker = (noun: string): Checker<State, JobsWorld, 'effectApplied'> => ({
  id: 'eachJobTakesEffectOnce',
  title: 'No duplicate effects',
  sentence: `No ${noun} is stored twice in the results.`,
  entryKinds: ['effectApplied'],
  start: { first: undefined, count: 0 },
  step: (state, entry, view) => {
    const { itemId } = entry.data;
    const row = getProcess(view, RESULT_STORE)?.data?.ledger.get(itemId);
    if (row === undefined || row.times < 2) return state;
    const { atMicros, id: entryId } = entry;
    return { first: state.first ?? { atMicros, entryId, itemId, by: row.by }, count: state.count + 1 };
  },
  verdict: ({ first, count }) => {
    if (first === undefined) return { kind: 'kept' };
    const others = count === 1 ? '' : ` (the first of ${count} duplicates so far)`;
    const because = `${capitalize(noun)} ${first.itemId} was done twice, the second time by ${first.by}${others}.`;
    return { kind: 'broken', atMicros: first.atMicros, entryId: first.entryId, because };
  },
});

export const eachJobTakesEffectOnce = createEffectOnceChecker('job');
