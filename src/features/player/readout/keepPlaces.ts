/** Orders `wanted` so that those in `before` keep their index, and each new one takes a place that became free. */
export function keepPlaces<Item>(before: readonly Item[], wanted: readonly Item[]): readonly Item[] {
  if (before.length !== wanted.length) return wanted;
  const added = wanted.filter((item) => !before.includes(item));
  return before.map((item) => (wanted.includes(item) ? item : added.shift()!));
}
