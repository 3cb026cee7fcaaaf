import { normaliseLink } from '../simulation/scenarios/normaliseLink.ts';
import type { Checked } from '../simulation/scenarios/types.ts';
import { accept, refuse } from '../simulation/scenarios/validation.ts';
import { parseLessonQuery, validateLessonQuery } from '../state/lessonQuery.ts';
import { queryToLink } from '../state/queryLink.ts';

/** Matches the URL of a preset's preview page (`scripts/previews.ts`). */
const PREVIEW_URL = /\/s\/([\w-]+)\/?(?:index\.html)?(?:\?[^#]*)?(?:#([^/].*)?)?$/;
const LESSON_URL = /#\/learn\/([\w-]+)[?&]?(.*)$/;

/** Converts the URL of a run, a lesson or a preset's preview page to the scenario link that it opens. */
export function resolveSiteUrl(url: string): Checked<string> {
  const text = normaliseLink(url);
  const [, preset, params] = PREVIEW_URL.exec(text) ?? [];
  if (preset !== undefined) return accept(`#/play?s=${preset}${params ? `&${params}` : ''}`);
  const [, lesson, keys] = LESSON_URL.exec(text) ?? [];
  if (lesson === undefined) return accept(text);
  const query = new URLSearchParams(keys);
  query.set('lesson', lesson);
  const problem = validateLessonQuery(query);
  return problem
    ? refuse(problem.where, problem.sentence)
    : accept(queryToLink(query, parseLessonQuery(query)?.defaultPreset));
}
