/* List operations for millions of items, where `flatMap` is slow and `filter` leaves large copies behind. */

export function countWhere<Item>(items: Iterable<Item>, matches: (item: Item) => boolean): number {
  let count = 0;
  for (const item of items) if (matches(item)) count++;
  return count;
}

/** Like `filter`, but returns the list itself if all items match. */
export function keepWhere<Item>(items: readonly Item[], matches: (item: Item) => boolean): readonly Item[] {
  return items.every(matches) ? items : items.filter(matches);
}

/** The attempts of all jobs or threads, in one new list. */
export function listAttempts<Attempt>(owners: readonly { readonly attempts: readonly Attempt[] }[]): Attempt[] {
  const all = new Array<Attempt>(owners.reduce((count, { attempts }) => count + attempts.length, 0));
  let index = 0;
  for (const { attempts } of owners) for (const attempt of attempts) all[index++] = attempt;
  return all;
}

export function takeFirst<Item>(items: Iterable<Item>, count: number): readonly Item[] {
  const first: Item[] = [];
  for (const item of items) if (first.push(item) === count) break;
  return first;
}

/** A binary search for the number of leading items that match, in a list in which no others do. */
export function countLeading<Item>(items: ArrayLike<Item>, matches: (item: Item) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (matches(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}
