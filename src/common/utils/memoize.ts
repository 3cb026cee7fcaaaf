/** Some texts are all different, such as a column of ids. */
const MAX_CACHED_VALUES = 1_000;

/** Caches a pure function of a text. */
export function memoize<Result>(compute: (text: string) => Result): (text: string) => Result {
  const results = new Map<string, Result>();
  return (text) => {
    if (results.has(text)) return results.get(text)!;
    const result = compute(text);
    if (results.size < MAX_CACHED_VALUES) results.set(text, result);
    return result;
  };
}
