import type { CheckFailure } from '#engine/narration/entries.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type { WorldWith } from '#engine/simulation/kernel/types.ts';

type QueueWorld = WorldWith<{ kind: 'itemEnqueued' | 'effectApplied'; itemId: number }>;

export const getEntryJobId = ({ data }: { readonly data: { readonly itemId: number } }): number => data.itemId;

/** The first job that the queue accepted but whose result was never stored, ignoring `excludedIds`. */
export function findFirstUnfinishedJob(
  run: RecordedRun<QueueWorld>,
  excludedIds: readonly number[] = [],
): CheckFailure | undefined {
  const settled = new Set([...getEntriesOfKind(run, 'effectApplied').map(getEntryJobId), ...excludedIds]);
  const unfinished = getEntriesOfKind(run, 'itemEnqueued').find((entry) => !settled.has(getEntryJobId(entry)));
  if (unfinished === undefined) return undefined;
  const end = { atMicros: run.scenario.untilMs * 1_000 };
  return {
    ...end,
    because: `Job ${getEntryJobId(unfinished)} still wasn’t done when the run ended, ${formatEntryTime(end)}.`,
  };
}
