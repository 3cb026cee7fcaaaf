import type { EntryKind, EntryOf, Micros, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import type { RecordedRun } from './runHistory.ts';
import { plainText, timeLink } from './wording.ts';

/** A failed check: its time, and an explanation with that run's numbers. */
export type CheckFailure = {
  readonly atMicros: Micros;
  readonly because: string;
  /** A shorter text for the stage, where `because` would cover the picture. */
  readonly caption?: string;
};

/** "at 1.239 s". */
export const formatEntryTime = (entry: Pick<TraceEntry, 'atMicros'>): string => plainText(timeLink(entry));

/** The run's entries of one kind, oldest first. */
export const getEntriesOfKind = <W extends WorldTypes, Kind extends EntryKind<W>>(
  { entries }: RecordedRun<W>,
  kind: Kind,
): readonly EntryOf<W, Kind>[] =>
  entries.filter((entry): entry is TraceEntry<W> & EntryOf<W, Kind> => entry.kind === kind);
