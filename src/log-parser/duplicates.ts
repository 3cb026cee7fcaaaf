import { formatCounted } from '../format/format.ts';

type DedupeOptions<Item> = {
  /** The values that identify an item. */
  readonly getKey: (item: Item) => readonly unknown[];
  readonly getTime: (item: Item) => number | undefined;
  /** Whether an identical item is always a duplicate. */
  readonly isUnique?: (item: Item) => boolean;
};

/**
 * Removes the duplicate rows of a file to which exports are appended. An identical row is a duplicate if the log's time
 * has changed in between; otherwise the two may be separate attempts in the same second.
 */
export function removeDuplicates<Item>(
  items: readonly Item[],
  { getKey, getTime, isUnique = () => false }: DedupeOptions<Item>,
  warnings: string[],
): readonly Item[] {
  const seen = new Map<string, number>();
  let [sinceMs, since]: [number | undefined, number] = [undefined, 0];
  const unique = items.filter((item, index) => {
    const ms = getTime(item);
    if (ms !== sinceMs) [sinceMs, since] = [ms, index];
    const key = getKey(item).join('\0');
    const before = seen.get(key);
    seen.set(key, index);
    return before === undefined || (before >= since && !isUnique(item));
  });
  const duplicateCount = items.length - unique.length;
  if (duplicateCount > 0)
    warnings.push(
      `${formatCounted(duplicateCount, 'row is a repeat. We leave it out', 'rows are repeats. We leave them out')}.`,
    );
  return unique;
}
