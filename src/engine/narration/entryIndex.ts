import type { EntryKind, EntryOf, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';

type Predicate<Entry> = (entry: Entry) => boolean;

/** Trace entries, searchable by kind. */
export class EntryIndex<W extends WorldTypes = WorldTypes> {
  private readonly byKind = new Map<string, TraceEntry[]>();

  protected add(entry: TraceEntry): void {
    const list = this.byKind.get(entry.kind);
    if (list === undefined) this.byKind.set(entry.kind, [entry]);
    else list.push(entry);
  }

  /** Removes the entries after an id, and returns them. */
  protected truncateAfter(lastId: number): readonly TraceEntry[] {
    return [...this.byKind.values()].flatMap((list) => list.splice(list.findLastIndex(({ id }) => id <= lastId) + 1));
  }

  /** The entries of a kind, oldest first. */
  all<Kind extends EntryKind<W>>(kind: Kind, where?: Predicate<EntryOf<W, Kind>>): readonly EntryOf<W, Kind>[] {
    const list = (this.byKind.get(kind) ?? []) as EntryOf<W, Kind>[];
    return where === undefined ? list : list.filter(where);
  }

  /** The oldest entry of these kinds. */
  first<Kind extends EntryKind<W>>(
    kinds: Kind | readonly Kind[],
    where: Predicate<EntryOf<W, Kind>> = () => true,
  ): EntryOf<W, Kind> | undefined {
    let oldest: EntryOf<W, Kind> | undefined;
    for (const kind of typeof kinds === 'string' ? [kinds] : kinds) {
      const entry = this.all(kind).find(where);
      if (entry !== undefined && (oldest === undefined || entry.id < oldest.id)) oldest = entry;
    }
    return oldest;
  }

  /** The newest entry of these kinds. */
  last<Kind extends EntryKind<W>>(
    kinds: Kind | readonly Kind[],
    where: Predicate<EntryOf<W, Kind>> = () => true,
  ): EntryOf<W, Kind> | undefined {
    let newest: EntryOf<W, Kind> | undefined;
    for (const kind of typeof kinds === 'string' ? [kinds] : kinds) {
      const entry = this.all(kind).findLast(where);
      if (entry !== undefined && (newest === undefined || entry.id > newest.id)) newest = entry;
    }
    return newest;
  }
}
