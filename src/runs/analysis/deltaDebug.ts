/**
 * Minimises a list by delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE
 * Transactions on Software Engineering 28(2), 2002): it tries removing halves, then quarters, and so on. No single item
 * can be removed from the result. To stop early with the best result so far, let `isEnough` return false from then on.
 */
export function deltaDebug<Item>(
  items: readonly Item[],
  isEnough: (remaining: readonly Item[]) => boolean,
): readonly Item[] {
  if (items.length === 0 || isEnough([])) return [];
  let remaining = items;
  let parts = 2;
  while (remaining.length > 1) {
    const size = Math.ceil(remaining.length / parts);
    let found: readonly Item[] | undefined;
    for (let from = 0; from < remaining.length && found === undefined; from += size) {
      const rest = [...remaining.slice(0, from), ...remaining.slice(from + size)];
      if (isEnough(rest)) found = rest;
    }
    if (found !== undefined) {
      remaining = found;
      parts = Math.max(2, parts - 1);
    } else if (size === 1) break;
    else parts = Math.min(remaining.length, 2 * parts);
  }
  return remaining;
}
