/** Keys of a lesson's address that are no part of a scenario's link. */
const LESSON_KEYS: readonly string[] = ['lesson', 'stage'];

/**
 * A query of the page as the text of a link, `#/play?…`; what belongs to the lesson is left out. Where a program encoded the
 * whole query, all of it stands in one key without a value: the link's reader takes that apart. A lesson's address that names
 * no scenario opens the one that its stage `startsWith`.
 */
export function linkTextOf(query: URLSearchParams, startsWith?: string): string {
  const hasScenario = query.has('s') || query.has('d') || startsWith === undefined;
  const parts = [...query]
    .filter(([key]) => !LESSON_KEYS.includes(key))
    .map(([key, value]) => (value === '' ? key : `${key}=${value}`));
  return `#/play?${(hasScenario ? parts : [`s=${startsWith}`, ...parts]).join('&')}`;
}
