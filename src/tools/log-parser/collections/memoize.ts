/** Statuses and workers' names have far fewer distinct values. Free text would only fill the cache. */
const MAX_CACHED_VALUES = 1_000;

/** Caches a pure function of a cell's text. */
export function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    if (results.has(text)) return results.get(text)!;
    const result = compute(text);
    if (results.size < MAX_CACHED_VALUES) results.set(text, result);
    return result;
  };
}
