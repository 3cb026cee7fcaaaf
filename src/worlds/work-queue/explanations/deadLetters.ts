import type { RunHistory } from '#engine/narration/runHistory.ts';
import type { WorkQueue } from '../model/types.ts';
import { isAboutItem } from './runQueries.ts';

/** What took a job out of the dead-letter queue: its redrive, or its expiry. Undefined while it is there. */
export function findDeadLetterExit(itemId: number, run: RunHistory<WorkQueue>) {
  const arrivalId = run.last('itemDeadLettered', isAboutItem(itemId))?.id ?? Infinity;
  return run.first(
    ['itemEnqueued', 'letterExpired', 'jobLost'],
    (entry) =>
      entry.id > arrivalId && isAboutItem(itemId)(entry) && (entry.kind !== 'itemEnqueued' || entry.data.redriven),
  );
}
