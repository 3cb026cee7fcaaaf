import type { RunHistory } from '#engine/narration/runHistory.ts';
import type { EntryOf, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { WorkQueue } from '../../model/types.ts';

export type WorkQueueHistory = RunHistory<WorkQueue>;
export type Entry<Kind extends TraceEntry<WorkQueue>['kind']> = EntryOf<WorkQueue, Kind>;
