import { formatCounted } from '#common/format/format.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import { formatRepeatedJobs } from '../../../common/programs/repeatedJobs.ts';
import type { Run } from './history.ts';

/** Says whether jobs are assigned twice or not at all, and whether a fencing token stops an old leader. */
export function describeOutcome(run: Run): string {
  const jobs = formatCounted(listEntries(run, 'jobAdded').length, 'job');
  const writes = listEntries(run, 'writeAccepted').map(({ data }) => data.jobId);
  const refusals = listEntries(run, 'writeRefused').length;
  const fencing = refusals > 0 ? `storage refuses ${formatCounted(refusals, 'stale write')}, ` : '';
  return `your coordinators assign ${new Set(writes).size} of ${jobs}, ${fencing}and ${formatRepeatedJobs(writes)} assigned twice`;
}
