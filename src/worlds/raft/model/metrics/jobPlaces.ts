import { formatTimes } from '#common/format/inWords.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { assignJobLocations, type JobLocation, MAX_LISTED_JOBS } from '#engine/simulation/metrics/jobLocations.ts';
import type { Server } from '../protocol/index.ts';
import type { RaftView } from '../types.ts';

/** Groups the jobs by location, according to the server that has applied the most entries. */
export function getReplicatedQueueJobPlaces(view: RaftView): readonly JobLocation[] {
  const servers = getProcesses(view, 'server').flatMap(({ data }) => data ?? []);
  const furthest = servers.reduce<Server | undefined>(
    (best, server) => (best === undefined || server.lastApplied > best.lastApplied ? server : best),
    undefined,
  );
  if (furthest === undefined) return [];
  const { waiting, inFlight, done, deadLetters } = furthest.machine.queue;
  const held = [...inFlight.values()].sort((a, b) => a.position - b.position);
  const results = new Map<number, { readonly who: string; readonly count: number }>();
  for (const { jobId, by } of done.slice(0)) {
    const count = (results.get(jobId)?.count ?? 0) + 1;
    // Delete before setting, so that the map is ordered by latest result.
    results.delete(jobId);
    results.set(jobId, { who: by, count });
  }
  const latest = [...results].slice(-MAX_LISTED_JOBS).reverse();
  return [
    ...assignJobLocations(
      [
        { title: 'Waiting', rank: 1, jobs: waiting.toArray().map(({ jobId }) => ({ id: jobId })) },
        {
          title: 'In flight',
          rank: 2,
          jobs: held.map(({ jobId, holder, receiveCount }) => ({
            id: jobId,
            who: holder,
            ...(receiveCount > 1 && { words: `delivered ${formatTimes(receiveCount)}` }),
          })),
        },
        {
          title: 'Dead letters',
          rank: 0,
          jobs: [...deadLetters.slice(0)].reverse().map(({ jobId, reason }) => ({ id: jobId, words: reason })),
        },
      ],
      (id) => results.has(id),
    ),
    {
      title: 'Done',
      count: results.size,
      jobs: latest.map(([id, { who, count }]) => ({
        id,
        who,
        ...(count > 1 && { words: `done ${formatTimes(count)}` }),
      })),
    },
  ];
}
