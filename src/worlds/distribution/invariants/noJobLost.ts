import type { Checker } from '../../../simulation/invariants/checker.ts';
import { type WorkTracker, workTracker } from '../protocol/index.ts';
import type { Distribution } from '../types.ts';

/** Every job is done, failed or refused, or is still on its way. */
export const noJobLost: Checker<WorkTracker, Distribution> = {
  ...workTracker,
  id: 'noJobLost',
  title: 'No job is lost',
  sentence: 'Every job is done, has failed, was turned away, or is still on its way.',
  verdict({ losses, lostCount }) {
    const [first] = losses;
    if (first === undefined) return { kind: 'kept' };
    const others = lostCount === 1 ? '' : ` (the first of ${lostCount} so far)`;
    const { atMicros, entryId, itemId, because } = first;
    return { kind: 'broken', atMicros, entryId, because: `Job ${itemId} is lost: ${because}${others}.` };
  },
};
