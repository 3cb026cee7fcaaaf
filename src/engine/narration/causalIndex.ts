import type { TraceEntry } from '../simulation/kernel/types.ts';

const NONE = -1;

/** Linked lists of positions: each entry's first effect, and the next entry with the same cause. */
type EffectLists = { readonly first: Int32Array; readonly next: Int32Array };

/** Finds entries by id and by cause. Maps would need more memory than the trace itself. */
export class CausalIndex<Entry extends Pick<TraceEntry, 'id' | 'causeId'>> {
  private effects: EffectLists | undefined;

  /** `entries` are sorted by id, and only the first `count` are indexed. */
  constructor(
    private readonly entries: readonly Entry[],
    private readonly count: number,
  ) {}

  get(id: number): Entry | undefined {
    const position = this.findPosition(id);
    return position === NONE ? undefined : this.entries[position];
  }

  /** The entries that an indexed entry caused directly, oldest first. */
  listEffects(id: number): readonly Entry[] {
    const cause = this.findPosition(id);
    if (cause === NONE) return [];
    this.effects ??= this.linkEffects();
    const { first, next } = this.effects;
    const found: Entry[] = [];
    for (let position = first[cause]!; position !== NONE; position = next[position]!)
      found.push(this.entries[position]!);
    return found;
  }

  private linkEffects(): EffectLists {
    const first = new Int32Array(this.count).fill(NONE);
    const next = new Int32Array(this.count);
    for (let position = this.count - 1; position >= 0; position--) {
      const cause = this.findPosition(this.entries[position]!.causeId);
      if (cause === NONE) continue;
      next[position] = first[cause]!;
      first[cause] = position;
    }
    return { first, next };
  }

  /** Binary search. Of several entries with one id, it finds the last. */
  private findPosition(id: number): number {
    let low = 0;
    let high = this.count;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.entries[middle]!.id <= id) low = middle + 1;
      else high = middle;
    }
    return this.entries[low - 1]?.id === id ? low - 1 : NONE;
  }
}
