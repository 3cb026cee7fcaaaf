import { formatCounted } from '#common/format/format.ts';

type DedupeOptions<Item> = {
  /** The values that identify an item, together with `getKeyTime`. */
  readonly getKey: (item: Item) => readonly unknown[];
  readonly getKeyTime: (item: Item) => number;
  readonly getTime: (item: Item) => number | undefined;
  /** Whether an identical item is always a duplicate. */
  readonly isUnique?: (item: Item) => boolean;
};

/**
 * Maps the index of each repeated item to that of its previous occurrence. Only items with the same time are compared,
 * because the keys of all rows would take more memory than the file.
 */
function findRepeats<Item>(
  items: readonly Item[],
  { getKey, getKeyTime }: DedupeOptions<Item>,
): ReadonlyMap<number, number> {
  const timeAt = (index: number) => getKeyTime(items[index]!);
  const byTime = items.map((_, index) => index).sort((a, b) => timeAt(a) - timeAt(b));
  const repeats = new Map<number, number>();
  for (let from = 0, to = 0; from < byTime.length; from = to) {
    to = from + 1;
    while (to < byTime.length && timeAt(byTime[to]!) === timeAt(byTime[from]!)) to++;
    if (to - from === 1) continue;
    const seen = new Map<string, number>();
    for (const index of byTime.slice(from, to)) {
      const key = getKey(items[index]!).join('\0');
      const before = seen.get(key);
      if (before !== undefined) repeats.set(index, before);
      seen.set(key, index);
    }
  }
  return repeats;
}

/**
 * Removes the duplicate rows of a file to which exports are appended. An identical row is a duplicate if the log's time
 * has changed in between; otherwise the two may be separate attempts in the same second.
 */
export function removeDuplicates<Item>(
  items: readonly Item[],
  options: DedupeOptions<Item>,
  warnings: string[],
): readonly Item[] {
  const { getTime, isUnique = () => false } = options;
  const repeats = findRepeats(items, options);
  if (repeats.size === 0) return items;
  let [sinceMs, since]: [number | undefined, number] = [undefined, 0];
  const unique = items.filter((item, index) => {
    const ms = getTime(item);
    if (ms !== sinceMs) [sinceMs, since] = [ms, index];
    const before = repeats.get(index);
    return before === undefined || (before >= since && !isUnique(item));
  });
  const duplicateCount = items.length - unique.length;
  if (duplicateCount > 0)
    warnings.push(
      `${formatCounted(duplicateCount, 'row is a repeat. We leave it out', 'rows are repeats. We leave them out')}.`,
    );
  return unique;
}
