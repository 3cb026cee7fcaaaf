import { formatCounted } from '#common/format/format.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import { formatRepeatedJobs } from '../../../common/programs/repeatedJobs.ts';
import type { WorkQueue } from '../../model/types.ts';

/** Says which work is done twice, and whether the album shows it. */
export function describeOutcome(run: RecordedRun<WorkQueue>): string {
  const jobs = formatCounted(listEntries(run, 'itemCreated').length, 'job');
  const resizes = listEntries(run, 'workStarted').map(({ data }) => data.itemId);
  const saves = listEntries(run, 'effectApplied').map(({ data }) => data.itemId);
  return `the album gets ${new Set(saves).size} of ${jobs}, ${formatRepeatedJobs(resizes)} resized again, and ${formatRepeatedJobs(saves)} saved twice`;
}
