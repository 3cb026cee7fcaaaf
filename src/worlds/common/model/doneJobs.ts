import { formatTimes } from '#common/format/inWords.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import type { JobLocation, ListedJob } from '#engine/simulation/metrics/jobLocations.ts';
import { RESULT_STORE } from './addresses.ts';
import type { JobsWorld } from './world.ts';

/** Whether the store has the result of a job. */
export const hasResult =
  (view: WorldView<JobsWorld>) =>
  (id: number): boolean =>
    getDataOrDisk(getProcess(view, RESULT_STORE))?.ledger.has(id) === true;

/** The jobs that have a result, the latest first. */
export function doneJobs(view: WorldView<JobsWorld>): JobLocation {
  const store = getDataOrDisk(getProcess(view, RESULT_STORE));
  const jobs = [...(store?.recent ?? [])].reverse().map((row): ListedJob => {
    const words = [
      ...(row.times > 1 ? [`done ${formatTimes(row.times)}`] : []),
      ...(row.recognised > 0 ? [`duplicate ignored ${formatTimes(row.recognised)}`] : []),
    ];
    return { id: row.itemId, who: row.by, words: words.join('; ') };
  });
  return { title: 'Done', count: store?.ledger.size ?? 0, jobs };
}
