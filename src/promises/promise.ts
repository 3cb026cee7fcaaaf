import type { EntryKind, Fold, Micros, WorldTypes, WorldView } from '../kernel/types.ts';

/** The result of a watcher. `pending`: there is still time. `unknown`: it could not decide, and that never counts as `kept`. */
export type Verdict =
  | { readonly kind: 'kept' }
  | { readonly kind: 'broken'; readonly atMicros: Micros; readonly entryId: number; readonly because: string }
  | { readonly kind: 'pending'; readonly because: string }
  | { readonly kind: 'unknown'; readonly because: string };

/** The state of a run at the moment of a verdict. */
export type Ending<W extends WorldTypes = WorldTypes> = { readonly atMicros: Micros; readonly view: WorldView<W> };

/**
 * Checks one promise over the trace, with a read-only view of processes and disks. The same watcher lights a lamp on the
 * page, fails a test, grades an exercise and guides the search for broken runs.
 */
export interface Watcher<S = unknown, W extends WorldTypes = WorldTypes, Kind extends EntryKind<W> = EntryKind<W>>
  extends Fold<S, W, Kind> {
  /** A short name for the lamp: "No job is lost". */
  readonly title: string;
  /** What is promised, in one plain sentence. */
  readonly sentence: string;
  verdict(state: S, ending: Ending<W>): Verdict;
}
