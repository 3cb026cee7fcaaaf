/**
 * Cuts a list down to `count` items, in their order. It keeps those of the highest rank, and among equals the first
 * ones, or with `keepsLatest` the last ones.
 */
export function selectShown<Item>(
  items: readonly Item[],
  count: number,
  getRank: (item: Item) => number,
  keepsLatest = false,
): readonly Item[] {
  if (items.length <= count) return items;
  const ranked = items.map((item, index) => ({ index, rank: getRank(item) }));
  ranked.sort((a, b) => b.rank - a.rank || (keepsLatest ? b.index - a.index : a.index - b.index));
  const kept = new Set(ranked.slice(0, Math.max(0, count)).map(({ index }) => index));
  return items.filter((_, index) => kept.has(index));
}
