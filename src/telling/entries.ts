import type { EntryKind, EntryOf, Micros, TraceEntry, WorldTypes } from '../kernel/types.ts';
import type { RecordedRun } from './chronicle.ts';
import { moment, plainText } from './wording.ts';

/** Where a check fails: the moment, and a sentence with the numbers of that run. */
export type Fault = { readonly atMicros: Micros; readonly because: string };

/** "at 1.239 s". */
export const at = (entry: Pick<TraceEntry, 'atMicros'>): string => plainText(moment(entry));

/** The run's entries of one kind, oldest first. */
export const all = <W extends WorldTypes, Kind extends EntryKind<W>>(
  { entries }: RecordedRun<W>,
  kind: Kind,
): readonly EntryOf<W, Kind>[] =>
  entries.filter((entry): entry is TraceEntry<W> & EntryOf<W, Kind> => entry.kind === kind);
