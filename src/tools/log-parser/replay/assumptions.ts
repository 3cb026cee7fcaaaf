import { formatCounted } from '#common/format/format.ts';
import { countWhere } from '../collections/lists.ts';
import type { QueueLog } from './history/log.ts';

/** What the replay assumes where it can't follow the log. */
export function describeAssumptions({ lostWorkers }: QueueLog, played: QueueLog): readonly string[] {
  const notes: string[] = [];
  const repeated = countWhere(played.jobs, ({ attempts }) => attempts.some(({ end }) => end === 'repeated'));
  if (repeated > 0)
    notes.push(
      `The replay can’t finish a job twice, so it hands ${formatCounted(repeated, 'job')} back after the earlier run. Its picture and counts show that as a retry.`,
    );
  if (lostWorkers.length > 0)
    notes.push(
      `${formatCounted(lostWorkers.length, 'attempt has', 'attempts have')} no end, so we assume that the worker crashed. The lines may also just be missing from the file.`,
    );
  return notes;
}
