import type { InFlight } from './types.ts';

/** A snapshot of the in-flight messages, with their sequence numbers in a parallel array. */
export type InFlightSnapshot = { readonly seqs: readonly number[]; readonly flights: readonly InFlight[] };

/** The arrays are compacted once there are this many gaps, and more gaps than messages. */
const MIN_GAPS_TO_COMPACT = 16;

/**
 * In-flight messages by sequence number. Sequence numbers only increase, so the arrays stay sorted; a delivered message
 * leaves a gap. A `Map` that gains and loses a key on every event would rehash constantly.
 */
export class InFlightMessages {
  size: number;
  private readonly seqs: number[];
  private readonly slots: (InFlight | undefined)[];
  /** The used length of both arrays. */
  private end: number;
  private list: readonly InFlight[] | undefined;

  constructor({ seqs, flights }: InFlightSnapshot = { seqs: [], flights: [] }) {
    this.seqs = seqs.slice();
    this.slots = flights.slice();
    this.size = flights.length;
    this.end = flights.length;
  }

  /** `seq` must be greater than all earlier ones. */
  add(seq: number, flight: InFlight): void {
    const gaps = this.end - this.size;
    if (gaps >= MIN_GAPS_TO_COMPACT && gaps > this.size) this.compact();
    this.seqs[this.end] = seq;
    this.slots[this.end++] = flight;
    this.size++;
    this.list = undefined;
  }

  get(seq: number): InFlight | undefined {
    const index = this.indexOf(seq);
    return index < 0 ? undefined : this.slots[index];
  }

  /** Replaces an in-flight message. `undefined` removes it. */
  replace(seq: number, flight: InFlight | undefined): void {
    const index = this.indexOf(seq);
    if (index < 0 || this.slots[index] === undefined) return;
    this.slots[index] = flight;
    if (flight === undefined) this.size--;
    this.list = undefined;
  }

  /** In sequence order. The array is cached until the messages change. */
  all(): readonly InFlight[] {
    if (this.list === undefined) {
      this.compact();
      this.list = this.slots.slice(0, this.end) as InFlight[];
    }
    return this.list;
  }

  copy(): InFlightSnapshot {
    const flights = this.all();
    return { seqs: this.seqs.slice(0, this.end), flights };
  }

  private indexOf(seq: number): number {
    const { seqs } = this;
    let low = 0;
    let high = this.end - 1;
    while (low <= high) {
      const middle = (low + high) >> 1;
      const candidate = seqs[middle]!;
      if (candidate === seq) return middle;
      if (candidate < seq) low = middle + 1;
      else high = middle - 1;
    }
    return -1;
  }

  private compact(): void {
    const { seqs, slots, end } = this;
    let kept = 0;
    for (let index = 0; index < end; index++) {
      const flight = slots[index];
      if (flight === undefined) continue;
      slots[index] = undefined;
      seqs[kept] = seqs[index]!;
      slots[kept++] = flight;
    }
    this.end = kept;
  }
}
