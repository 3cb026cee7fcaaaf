import { assignJobLocations, type JobLocation, lostJobs } from '#engine/simulation/metrics/jobLocations.ts';
import { doneJobs, hasResult } from '../../../common/model/doneJobs.ts';
import { formatPartition } from '../protocol/records.ts';
import { getLiveConsumers, getTopics } from '../queries.ts';
import type { View } from '../types.ts';
import type { StreamsTotals } from './totals.ts';

/** Groups the records by location. */
export function getStreamsJobPlaces(view: View, { tracker }: StreamsTotals): readonly JobLocation[] {
  const waiting = [...tracker.open.values()]
    .sort((a, b) => a.entryId - b.entryId)
    .map(({ itemId, partition, offset }) => ({ id: itemId, words: `${formatPartition(partition)}, offset ${offset}` }));
  const inBatch = getLiveConsumers(view).flatMap(
    ({ address, data }) => data?.batch.slice(data.batchIndex).map(({ itemId }) => ({ id: itemId, who: address })) ?? [],
  );
  const deadLetters = getTopics(view)
    .deadLetters.toArray()
    .map(({ itemId }) => ({ id: itemId, isPoison: true }));
  const lost = [...tracker.lost.values()]
    .sort((a, b) => a.entryId - b.entryId)
    .map(({ itemId, because }) => ({ id: itemId, words: because }));
  const places = [
    { title: 'Waiting', rank: 2, jobs: waiting },
    { title: 'In a batch', rank: 3, jobs: inBatch },
    { title: 'Dead letters', rank: 4, jobs: deadLetters, isRare: true as const },
    lostJobs(lost.length, lost),
  ];
  return [...assignJobLocations(places, hasResult(view)), doneJobs(view)];
}
