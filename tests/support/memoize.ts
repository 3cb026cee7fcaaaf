/**
 * Caches a deterministic function by the JSON of its arguments. Callers share the results, and must not change them.
 * With `maxSize`, only that many of the most recently used results are kept.
 */
export function memoize<Args extends readonly unknown[], Result>(
  compute: (...args: Args) => Result,
  maxSize = Number.POSITIVE_INFINITY,
): (...args: Args) => Result {
  const cache = new Map<string, Result>();
  return (...args) => {
    const key = JSON.stringify(args);
    const result = cache.has(key) ? (cache.get(key) as Result) : compute(...args);
    // A map keeps the order of insertion, so this moves the key to its end.
    cache.delete(key);
    cache.set(key, result);
    const [oldestKey] = cache.keys();
    if (cache.size > maxSize) cache.delete(oldestKey!);
    return result;
  };
}
