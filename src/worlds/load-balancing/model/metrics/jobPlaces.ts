import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  assignJobLocations,
  type JobLocation,
  type ListedJob,
  lostJobs,
  MAX_LISTED_JOBS,
} from '#engine/simulation/metrics/jobLocations.ts';
import { CLIENTS, RESULTS, toJobId } from '../protocol/index.ts';
import { MAX_SHOWN_LOSSES } from '../protocol/workTracker.ts';
import type { View } from '../types.ts';
import type { DistributionTotals } from './totals.ts';

/** Groups the jobs by location: in transit or waiting, in progress, lost, done. Copies of a job count once. */
export function getDistributionJobPlaces(
  view: View,
  { tracker, givenUp, album }: DistributionTotals,
): readonly JobLocation[] {
  const place = (title: string, rank: number, copies: readonly (readonly [number, Address | undefined])[]) => ({
    title,
    rank,
    jobs: copies
      .toSorted(([a], [b]) => a - b)
      .map(([copy, who]): ListedJob => ({ id: toJobId(copy), ...(who !== undefined && { who }) })),
  });
  const waiting = [...tracker.waiting].map(([copy, { at }]) => [copy, at] as const);
  const [unassigned, assigned] = [waiting.filter(([, at]) => at === undefined), waiting.filter(([, at]) => at)];
  const endedBy = (how: 'failed' | 'refused') =>
    [...tracker.ended].flatMap(([id, end]) => (end === how ? [[id, undefined] as const] : []));
  const results = getProcess(view, RESULTS)?.data;
  const awaited = view.parameters.maxAttempts === 1 ? [] : (getProcess(view, CLIENTS)?.data?.waiting ?? []);
  const recent = new Set(results?.recent);
  const places = assignJobLocations(
    [
      place('Without a worker', 2, unassigned),
      place('Waiting for their worker', 3, assigned),
      place('In progress', 4, [...tracker.working]),
      { ...place('On the way to the album', 5, [...tracker.sent]), isRare: true },
      // The last copy is gone, but its client is still waiting and will retry.
      {
        ...place(
          'Waiting for a retry',
          -1,
          [...awaited].map(([id]) => [id, undefined]),
        ),
        isRare: true,
      },
      { ...place('Failed', 0, endedBy('failed')), isRare: true },
      { ...place('Rejected', 0, endedBy('refused')), isRare: true },
      { title: 'Abandoned by their client', rank: -2, jobs: givenUp.toArray().map((id) => ({ id })), isRare: true },
      lostJobs(
        tracker.lost.size,
        tracker.losses
          .slice(tracker.losses.size - MAX_SHOWN_LOSSES)
          .filter((loss) => tracker.lost.get(loss.itemId) === loss)
          .map(({ itemId, because }) => ({ id: itemId, words: because })),
      ),
      // The album has no disk.
      {
        title: 'Done, but lost when the album crashed',
        rank: 0,
        jobs: [],
        unnamed: album.done.size - album.stored.size,
        isRare: true,
      },
    ],
    (id) => recent.has(id) || tracker.done.has(id),
  );
  const latest = [...recent].slice(-MAX_LISTED_JOBS).reverse();
  return [...places, { title: 'Done', count: album.stored.size, jobs: latest.map((id) => ({ id })) }];
}
