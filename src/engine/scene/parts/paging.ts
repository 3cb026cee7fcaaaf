/** A paged list is given at least this many of its latest items. */
const MAX_PAGE_SIZE = 60;

/**
 * The last page of a list that only grows: it fills its slots, clears, and fills them again, so that no item moves.
 * `latest` is the end of the list, and `count` its length. Every page but the first leaves one slot
 * for the number of earlier items.
 */
export function getLastPage<Item>(latest: readonly Item[], count: number, slots: number): readonly Item[] {
  const firstPageSize = Math.min(slots, MAX_PAGE_SIZE);
  if (count <= firstPageSize) return latest;
  const pageSize = firstPageSize - 1;
  if (pageSize < 1) return [];
  const length = ((count - firstPageSize - 1) % pageSize) + 1;
  return latest.slice(-length);
}
