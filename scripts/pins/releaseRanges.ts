/** The key for some of the releases, such as `@1.0.0-1.2.0, 1.4.0+`. A range that reaches the latest release stays open. */
export function formatRanges(included: readonly string[], releases: readonly string[]): string {
  const ranges: string[][] = [[]];
  for (const release of releases) {
    if (included.includes(release)) ranges.at(-1)!.push(release);
    else ranges.push([]);
  }
  const format = (range: readonly string[]) => {
    if (range.at(-1) === releases.at(-1)) return `${range[0]}+`;
    return range.length === 1 ? range[0] : `${range[0]}-${range.at(-1)}`;
  };
  const formatted = ranges.filter((range) => range.length > 0).map(format);
  return `@${formatted.join(', ')}`;
}

/** The releases that a key from `formatRanges` stands for. */
export function parseRanges(key: string, releases: readonly string[]): readonly string[] {
  const ranges = key.slice(1).split(', ');
  return ranges.flatMap((range) => {
    const ends = range.replace('+', `-${releases.at(-1)}`).split('-');
    const [from = -1, to = from] = ends.map((release) => releases.indexOf(release));
    if (from < 0 || to < from) throw new Error(`"${key}" is no range of releases: expected ${releases.join(', ')}`);
    return releases.slice(from, to + 1);
  });
}
