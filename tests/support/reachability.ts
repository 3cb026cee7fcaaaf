/** All objects reachable from a value, i.e. those that it keeps from being garbage collected. */
export function reachableFrom(value: unknown, found: Set<object> = new Set()): Set<object> {
  if (typeof value !== 'object' || value === null || found.has(value)) return found;
  found.add(value);
  for (const child of Object.values(value)) reachableFrom(child, found);
  return found;
}

/** How many objects of `next` are not shared with `previous`. */
export function countNewObjects(previous: unknown, next: unknown): number {
  const old = reachableFrom(previous);
  let count = 0;
  for (const object of reachableFrom(next)) if (!old.has(object)) count += 1;
  return count;
}
