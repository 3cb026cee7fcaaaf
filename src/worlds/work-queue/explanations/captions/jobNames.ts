import { formatCounted } from '#common/format/format.ts';
import type { CaptionContext } from '#engine/narration/captionContext.ts';
import { formatJobs } from '#engine/narration/wording.ts';
import type { WorkQueue } from '../../model/types.ts';

/* What captions call jobs. The cards of a bulk import have no numbers, so captions give none either. */

type Run = CaptionContext<WorkQueue>;

const isBulk = (id: number, run: Run): boolean => run.ofJob(id).last('itemCreated')?.data.isBulk === true;

/** "job 3", "an import job". */
export const nameJob = (id: number, run: Run): string => nameJobs([id], run);

/** "jobs 3 and 4", "2 import jobs", or "3 jobs" if only some belong to an import. */
export function nameJobs(ids: readonly number[], run: Run): string {
  const all = [...new Set(ids)];
  const bulkCount = all.filter((id) => isBulk(id, run)).length;
  if (bulkCount === 0) return formatJobs(all);
  if (all.length === 1) return 'an import job';
  return formatCounted(all.length, bulkCount === all.length ? 'import job' : 'job');
}
