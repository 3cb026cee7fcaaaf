import type { Micros } from './types.ts';

/** Anything with a moment and a place among equals. */
export type Scheduled = { readonly at: Micros; readonly seq: number };

/** A smaller agenda is never cleared out. */
const CROWDED_LEAST = 1_024;

/**
 * What is due, by (at, seq): a binary heap that only grows and pops. What was cancelled stays until it surfaces and is
 * skipped by its owner, so entries are immutable and a copy of the array is a snapshot.
 */
export class Agenda<T extends Scheduled> {
  private heap: T[];
  /** The moment of each entry: entries have many shapes, and reading them is slower than reading a list of numbers. */
  private ats: number[];
  /** How many entries were left when it was last cleared out. */
  private retained: number;

  constructor(heap: readonly T[] = []) {
    this.heap = heap.slice();
    this.ats = heap.map(({ at }) => at);
    this.retained = heap.length;
  }

  /** Whether it has doubled since it was last cleared out. So clearing out costs little for each entry. */
  get isCrowded(): boolean {
    return this.heap.length >= Math.max(CROWDED_LEAST, 2 * this.retained);
  }

  get size(): number {
    return this.heap.length;
  }

  peek(): T | undefined {
    return this.heap[0];
  }

  add(entry: T): void {
    const { heap, ats } = this;
    const { at } = entry;
    let hole = heap.length;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = ats[parent]!;
      if (above < at || (above === at && heap[parent]!.seq < entry.seq)) break;
      heap[hole] = heap[parent]!;
      ats[hole] = above;
      hole = parent;
    }
    heap[hole] = entry;
    ats[hole] = at;
  }

  pop(): T | undefined {
    const { heap, ats } = this;
    const first = heap[0];
    const last = heap.pop();
    const at = ats.pop()!;
    const size = heap.length;
    if (last === undefined || size === 0) return first;
    let hole = 0;
    for (let child = 1; child < size; child = 2 * hole + 1) {
      if (child + 1 < size) {
        const left = ats[child]!;
        const right = ats[child + 1]!;
        if (right < left || (right === left && heap[child + 1]!.seq < heap[child]!.seq)) child++;
      }
      const below = ats[child]!;
      if (at < below || (at === below && last.seq < heap[child]!.seq)) break;
      heap[hole] = heap[child]!;
      ats[hole] = below;
      hole = child;
    }
    heap[hole] = last;
    ats[hole] = at;
    return first;
  }

  /** Keeps what passes; for clearing out the cancelled when they are many. */
  retain(isWanted: (entry: T) => boolean): void {
    this.heap = this.heap.filter(isWanted).sort((a, b) => a.at - b.at || a.seq - b.seq);
    this.ats = this.heap.map(({ at }) => at);
    this.retained = this.heap.length;
  }

  /** The entries in heap order. Snapshots store them. */
  copy(): readonly T[] {
    return this.heap.slice();
  }
}
