import type { InFlight } from './types.ts';

/** The messages that were on their way at one instant, each beside its place on the agenda. */
export type FlightList = { readonly seqs: readonly number[]; readonly flights: readonly InFlight[] };

/** The gaps are closed once there are this many, and more of them than messages. */
const GAPS_LEAST = 16;

/**
 * The messages on their way, by their places on the agenda. Places only rise, so a list stays sorted by itself, and a message that
 * has arrived leaves a gap. A `Map` that gains and loses a key at every event would rebuild its table all the time.
 */
export class Flights {
  size: number;
  private readonly seqs: number[];
  private readonly slots: (InFlight | undefined)[];
  /** How many places of both lists are in use. */
  private end: number;
  private list: readonly InFlight[] | undefined;

  constructor({ seqs, flights }: FlightList = { seqs: [], flights: [] }) {
    this.seqs = seqs.slice();
    this.slots = flights.slice();
    this.size = flights.length;
    this.end = flights.length;
  }

  /** `seq` is higher than all before. */
  add(seq: number, flight: InFlight): void {
    const gaps = this.end - this.size;
    if (gaps >= GAPS_LEAST && gaps > this.size) this.closeGaps();
    this.seqs[this.end] = seq;
    this.slots[this.end++] = flight;
    this.size++;
    this.list = undefined;
  }

  get(seq: number): InFlight | undefined {
    const place = this.placeOf(seq);
    return place < 0 ? undefined : this.slots[place];
  }

  /** Replaces a message that is on its way. `undefined` removes it. */
  replace(seq: number, flight: InFlight | undefined): void {
    const place = this.placeOf(seq);
    if (place < 0 || this.slots[place] === undefined) return;
    this.slots[place] = flight;
    if (flight === undefined) this.size--;
    this.list = undefined;
  }

  /** In the order of their places; the same list until a message starts or arrives. */
  all(): readonly InFlight[] {
    if (this.list === undefined) {
      this.closeGaps();
      this.list = this.slots.slice(0, this.end) as InFlight[];
    }
    return this.list;
  }

  copy(): FlightList {
    const flights = this.all();
    return { seqs: this.seqs.slice(0, this.end), flights };
  }

  private placeOf(seq: number): number {
    const { seqs } = this;
    let low = 0;
    let high = this.end - 1;
    while (low <= high) {
      const middle = (low + high) >> 1;
      const there = seqs[middle]!;
      if (there === seq) return middle;
      if (there < seq) low = middle + 1;
      else high = middle - 1;
    }
    return -1;
  }

  private closeGaps(): void {
    const { seqs, slots, end } = this;
    let kept = 0;
    for (let place = 0; place < end; place++) {
      const flight = slots[place];
      if (flight === undefined) continue;
      slots[place] = undefined;
      seqs[kept] = seqs[place]!;
      slots[kept++] = flight;
    }
    this.end = kept;
  }
}
