import type { WorldWith } from '../kernel/types.ts';
import type { RecordedRun } from '../telling/chronicle.ts';
import type { Fault } from '../telling/entries.ts';
import { all, at } from '../telling/entries.ts';

type QueueWorld = WorldWith<{ kind: 'itemEnqueued' | 'effectApplied'; itemId: number }>;

export const jobOf = ({ data }: { readonly data: { readonly itemId: number } }): number => data.itemId;

/** The first job that the queue accepted but whose result was never stored, ignoring `excludedIds`. */
export function firstUndone(run: RecordedRun<QueueWorld>, excludedIds: readonly number[] = []): Fault | undefined {
  const settled = new Set([...all(run, 'effectApplied').map(jobOf), ...excludedIds]);
  const unfinished = all(run, 'itemEnqueued').find((entry) => !settled.has(jobOf(entry)));
  if (unfinished === undefined) return undefined;
  const end = { atMicros: run.scenario.untilMs * 1_000 };
  return { ...end, because: `Job ${jobOf(unfinished)} was not done when the run ended, ${at(end)}.` };
}
