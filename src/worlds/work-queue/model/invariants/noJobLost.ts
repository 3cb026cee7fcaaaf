import { capitalize } from '#common/utils/text.ts';
import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { type TrackedKind, type WorkTracker, workTrackerFold } from '../protocol/index.ts';
import type { WorkQueue } from '../types.ts';

/** Every submitted job is completed, dead-lettered, or still on its way. */
export const noJobLost: Checker<WorkTracker, WorkQueue, TrackedKind> = {
  id: 'noJobLost',
  title: 'No job is lost',
  sentence: 'Every submitted job is done, in the dead-letter queue, or still on its way.',
  entryKinds: workTrackerFold.entryKinds,
  start: workTrackerFold.start,
  step: workTrackerFold.step,
  verdict: (tracker) => {
    const { first } = tracker.losses;
    if (first === undefined) return { kind: 'kept' };
    const others =
      tracker.lostCount === 1 ? '' : ` (the first of ${tracker.lostCount} ${tracker.lossWord} jobs so far)`;
    return {
      kind: 'broken',
      atMicros: first.atMicros,
      entryId: first.entryId,
      because: `${capitalize(first.because)}${others}.`,
    };
  },
};
