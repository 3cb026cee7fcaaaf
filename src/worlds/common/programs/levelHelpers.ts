import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type { EntryKind, EntryOf, WorldTypes } from '#engine/simulation/kernel/types.ts';

export const listEntries = <W extends WorldTypes, K extends EntryKind<W>>({ entries }: RecordedRun<W>, kind: K) =>
  entries.filter((entry) => entry.kind === kind) as readonly unknown[] as readonly EntryOf<W, K>[];

/** Spreads a fault over three seconds, so that the seeds hit every line of a program. */
export const around = (ms: number, seed: number): number => ms + ((seed * 1_150) % 3_000);
