/**
 * A list of lists that is stored as one. Most jobs have a single attempt, and an array for each job would take several
 * times the memory.
 */
export class Groups<Item> implements Iterable<readonly Item[]> {
  /** All items, group by group. */
  readonly items: readonly Item[];
  /** Where each group begins in `items`, and then where the last one ends. */
  private readonly offsets: Uint32Array;

  /** A counting sort: `getGroup` returns an index below `length`, and a group's items keep their order. */
  constructor(
    items: readonly Item[],
    readonly length: number,
    getGroup: (index: number) => number,
  ) {
    const offsets = new Uint32Array(length + 1);
    for (let index = 0; index < items.length; index++) offsets[getGroup(index)]!++;
    for (let group = 1; group <= length; group++) offsets[group]! += offsets[group - 1]!;
    // Filling each group from its end moves its offset to its beginning.
    const sorted = new Array<Item>(items.length);
    for (let index = items.length - 1; index >= 0; index--) sorted[--offsets[getGroup(index)]!] = items[index]!;
    this.items = sorted;
    this.offsets = offsets;
  }

  get(group: number): readonly Item[] {
    return this.items.slice(this.offsets[group], this.offsets[group + 1]);
  }

  /** Like `get(group)[index]`, without copying the group. */
  getItem(group: number, index: number): Item | undefined {
    const position = this.offsets[group]! + index;
    return position < this.offsets[group + 1]! ? this.items[position] : undefined;
  }

  getLast(group: number): Item | undefined {
    const end = this.offsets[group + 1]!;
    return end > this.offsets[group]! ? this.items[end - 1] : undefined;
  }

  map<Result>(convert: (items: readonly Item[], group: number) => Result): Result[] {
    const results = new Array<Result>(this.length);
    for (let group = 0; group < this.length; group++) results[group] = convert(this.get(group), group);
    return results;
  }

  *[Symbol.iterator](): Iterator<readonly Item[]> {
    for (let group = 0; group < this.length; group++) yield this.get(group);
  }
}
