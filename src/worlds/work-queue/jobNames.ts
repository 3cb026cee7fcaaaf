import { formatCounted } from '../../format/format.ts';
import type { CaptionContext } from '../../narration/captionContext.ts';
import { formatJobs } from '../../narration/wording.ts';
import type { WorkQueue } from './types.ts';

/* What captions call jobs. The cards of a bulk import have no numbers, so captions give none either. */

type Run = CaptionContext<WorkQueue>;

const isBulk = (id: number, run: Run): boolean => run.ofJob(id).last('itemCreated')?.data.isBulk === true;

/** "job 3", "an import job". */
export const nameJob = (id: number, run: Run): string => nameJobs([id], run);

/** "jobs 3 and 4", "2 import jobs", "an import job and job 3". */
export function nameJobs(ids: readonly number[], run: Run): string {
  const numbered = ids.filter((id) => !isBulk(id, run));
  const bulkCount = new Set(ids).size - new Set(numbered).size;
  if (bulkCount === 0) return formatJobs(ids);
  const bulk = bulkCount === 1 ? 'an import job' : formatCounted(bulkCount, 'import job');
  return numbered.length === 0 ? bulk : `${bulk} and ${formatJobs(numbered)}`;
}
