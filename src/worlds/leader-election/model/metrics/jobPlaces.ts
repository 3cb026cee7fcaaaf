import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import {
  assignJobLocations,
  type JobLocation,
  type ListedJob,
  lostJobs,
  MAX_LISTED_JOBS,
} from '#engine/simulation/metrics/jobLocations.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { doneJobs, hasResult } from '../../../common/model/doneJobs.ts';
import { STORAGE } from '../protocol/addresses.ts';
import type { View } from '../types.ts';
import type { LeaderElectionTotals } from './totals.ts';

/** Groups the jobs by location: in flight, waiting, assigned, lost or done. */
export function getLeaderElectionJobPlaces(view: View, { stats }: LeaderElectionTotals): readonly JobLocation[] {
  const { lost, losses } = stats.work.tracker;
  const waiting = getDataOrDisk(getProcess(view, BROKER))?.waiting ?? [];
  const assigned = (getDataOrDisk(getProcess(view, STORAGE))?.open ?? []).filter(({ isFinished }) => !isFinished);
  const open = [...stats.work.tracker.open.keys()].sort((a, b) => a - b);
  const places = [
    { title: 'On the way', rank: 0, jobs: open.map(toJob), isRare: true },
    { title: 'Waiting to be assigned', rank: 2, jobs: waiting.map(toJob) },
    { title: 'Assigned', rank: 3, jobs: assigned.map(({ jobId, worker }) => ({ id: jobId, who: worker })) },
    lostJobs(
      lost,
      losses.slice(lost - MAX_LISTED_JOBS).map(({ jobId, because }) => ({ id: jobId, words: because })),
    ),
  ] as const;
  return [...assignJobLocations(places, hasResult(view)), doneJobs(view)];
}

const toJob = (id: number): ListedJob => ({ id });
