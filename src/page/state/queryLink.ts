/** Query keys that belong to the lesson, not to the scenario link. */
const LESSON_KEYS: readonly string[] = ['lesson', 'stage', 'step', 'steps', 'lang', 'join'];

/**
 * Converts the page's query to a `#/play?…` link, without the lesson's keys. If an app encoded the whole query, it
 * arrives as one key without a value, which the link parser decodes. If the query names no scenario, the link opens
 * `defaultPreset`.
 */
export function queryToLink(query: URLSearchParams, defaultPreset?: string): string {
  const hasScenario = query.has('s') || query.has('d') || defaultPreset === undefined;
  const parts = [...query]
    .filter(([key]) => !LESSON_KEYS.includes(key))
    .map(([key, value]) => (value === '' ? key : `${key}=${value}`));
  return `#/play?${(hasScenario ? parts : [`s=${defaultPreset}`, ...parts]).join('&')}`;
}
