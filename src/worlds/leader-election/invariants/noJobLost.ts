import type { Checker } from '../../../simulation/invariants/checker.ts';
import { type JobTracker, jobTrackerFold } from '../protocol/jobTracker.ts';
import type { LeaderElection } from '../types.ts';

/** Every job that the job board has acknowledged is either done or still held by some process. */
export const noJobLost: Checker<JobTracker, LeaderElection> = {
  id: 'noJobLost',
  title: 'No job is lost',
  sentence: 'Every job that was accepted is done, or still on the job list, assigned or on its way.',
  entryKinds: jobTrackerFold.entryKinds,
  start: jobTrackerFold.start,
  step: jobTrackerFold.step,
  verdict: ({ losses, lost }) => {
    const [first] = losses;
    if (first === undefined) return { kind: 'kept' };
    const others = lost === 1 ? '' : ` (the first of ${lost} so far)`;
    const reason = `${first.because.charAt(0).toUpperCase()}${first.because.slice(1)}`;
    return { kind: 'broken', atMicros: first.atMicros, entryId: first.entryId, because: `${reason}${others}.` };
  },
};
