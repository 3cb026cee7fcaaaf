import type { Micros } from './types.ts';

/** `seq` breaks ties between events at the same time. */
export type Scheduled = { readonly at: Micros; readonly seq: number };

/** A smaller queue is never compacted. */
const MIN_COMPACTION_SIZE = 1_024;

/**
 * A binary min-heap ordered by (at, seq), with lazy deletion: a cancelled entry stays until it reaches the top, where
 * the caller skips it. Entries are immutable, so a copy of the array is a snapshot.
 */
export class EventQueue<T extends Scheduled> {
  private heap: T[];
  /** The time of each entry, in a parallel array: entries are polymorphic, so reading `at` from them is slower. */
  private dueTimes: number[];
  /** The size after the last compaction. */
  private retained: number;

  constructor(heap: readonly T[] = []) {
    this.heap = heap.slice();
    this.dueTimes = heap.map(({ at }) => at);
    this.retained = heap.length;
  }

  /** Whether the queue has doubled since the last compaction. This keeps the amortised cost of compaction low. */
  get needsCompaction(): boolean {
    return this.heap.length >= Math.max(MIN_COMPACTION_SIZE, 2 * this.retained);
  }

  get size(): number {
    return this.heap.length;
  }

  peek(): T | undefined {
    return this.heap[0];
  }

  add(entry: T): void {
    const { heap, dueTimes } = this;
    const { at } = entry;
    let hole = heap.length;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = dueTimes[parent]!;
      if (above < at || (above === at && heap[parent]!.seq < entry.seq)) break;
      heap[hole] = heap[parent]!;
      dueTimes[hole] = above;
      hole = parent;
    }
    heap[hole] = entry;
    dueTimes[hole] = at;
  }

  pop(): T | undefined {
    const { heap, dueTimes } = this;
    const first = heap[0];
    const last = heap.pop();
    const at = dueTimes.pop()!;
    const size = heap.length;
    if (last === undefined || size === 0) return first;
    let hole = 0;
    for (let child = 1; child < size; child = 2 * hole + 1) {
      if (child + 1 < size) {
        const left = dueTimes[child]!;
        const right = dueTimes[child + 1]!;
        if (right < left || (right === left && heap[child + 1]!.seq < heap[child]!.seq)) child++;
      }
      const below = dueTimes[child]!;
      if (at < below || (at === below && last.seq < heap[child]!.seq)) break;
      heap[hole] = heap[child]!;
      dueTimes[hole] = below;
      hole = child;
    }
    heap[hole] = last;
    dueTimes[hole] = at;
    return first;
  }

  /** Keeps only the entries that match. Used to remove cancelled entries. */
  retain(shouldKeep: (entry: T) => boolean): void {
    this.heap = this.heap.filter(shouldKeep).sort((a, b) => a.at - b.at || a.seq - b.seq);
    this.dueTimes = this.heap.map(({ at }) => at);
    this.retained = this.heap.length;
  }

  /** The entries in heap order. Snapshots store them. */
  copy(): readonly T[] {
    return this.heap.slice();
  }
}
