import type { Entry } from '#worlds/raft/model/protocol/index.ts';
import { getEntriesByIndex, isSameEntry, type ServerChange } from './servers.ts';

/** Every entry that any server has considered committed, by index, with the term of the first server that did. */
export class CommittedEntries {
  readonly entries = new Map<number, { readonly entry: Entry; readonly inTerm: number }>();

  /**
   * Records a server's newly committed entries. Returns the indexes at which another server committed a different
   * entry.
   */
  add({ before, now }: ServerChange): readonly number[] {
    const { disk, commitIndex, leadership } = now;
    const hasLed = leadership ?? (before?.disk.currentTerm === disk.currentTerm ? before.leadership : undefined);
    // A leader may commit an entry, compact it into a snapshot and step down in one event.
    const own = [
      ...(hasLed && before ? getEntriesByIndex(before.disk.log).values() : []),
      ...getEntriesByIndex(disk.log).values(),
    ];
    return own
      .filter(({ index }) => index > (before?.commitIndex ?? 0) && index <= commitIndex)
      .flatMap((entry) => {
        const first = this.entries.get(entry.index);
        if (first === undefined) this.entries.set(entry.index, { entry, inTerm: disk.currentTerm });
        return first === undefined || isSameEntry(first.entry, entry) ? [] : [entry.index];
      });
  }
}
