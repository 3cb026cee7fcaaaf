import { normaliseLink } from '../simulation/scenarios/normaliseLink.ts';
import type { Checked } from '../simulation/scenarios/types.ts';
import { accept, refuse } from '../simulation/scenarios/validation.ts';
import { lessonOf, lessonProblemOf } from '../state/lessonOf.ts';
import { linkTextOf } from '../state/queryLink.ts';

/** The page of a library scenario that shows a preview (`scripts/previews.ts`). */
const PREVIEW = /\/s\/([\w-]+)\/?(?:index\.html)?(?:\?[^#]*)?(?:#([^/].*)?)?$/;
const LESSON = /#\/learn\/([\w-]+)[?&]?(.*)$/;

/** The link that an address of the site opens: of a run, of a lesson, or of a scenario's own page. */
export function linkAt(address: string): Checked<string> {
  const text = normaliseLink(address);
  const [, preset, more] = PREVIEW.exec(text) ?? [];
  if (preset !== undefined) return accept(`#/play?s=${preset}${more ? `&${more}` : ''}`);
  const [, lesson, keys] = LESSON.exec(text) ?? [];
  if (lesson === undefined) return accept(text);
  const query = new URLSearchParams(keys);
  query.set('lesson', lesson);
  const problem = lessonProblemOf(query);
  return problem ? refuse(problem.where, problem.sentence) : accept(linkTextOf(query, lessonOf(query)?.startsWith));
}
