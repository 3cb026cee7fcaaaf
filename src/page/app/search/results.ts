import { formatCount } from '#common/format/format.ts';
import { GROUP_TITLES } from '#engine/failures/groups.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { allScenarios } from '#worlds/registry/scenarios/allScenarios.prepared.ts';
import { to } from '../../state/route.ts';
import { getServiceHref } from '../../state/serviceLinks.ts';
import type { DescribedLink } from '../toolLinks.ts';
import type { Quote } from './failureMatches.ts';
import { type FailureHit, searchFailures } from './failures.ts';
import { replaceFormerTerms } from './formerTerms.ts';
import type { ScenarioHit } from './hits.ts';
import { asksForProgram, findNamedPages } from './pages.ts';
import { Phrases } from './phrases.ts';
import { getContentWords, normalize } from './query.ts';
import { searchScenarios } from './scenarios.ts';
import type { NamedService } from './services.ts';
import { removeStackFrames } from './stackFrames.ts';
import { searchSubjects } from './subjects.ts';

/* What the search shows for a query: the subjects and pages that it names, then failures, then scenarios. */

const MAX_QUERY_LENGTH = 100_000;

const STATUS_LINES = {
  exact: 'This error text or name belongs to the first page.',
  named: 'The first result is about this topic.',
  possible: 'These may fit. Each page says how to confirm it.',
  none: 'No page fits. Try the exact error text, or describe what you see.',
};

export type Result = DescribedLink & {
  /** Where it belongs, such as "Streams". */
  readonly kind?: string;
  /** What tells a failure from its neighbours. */
  readonly sign?: string;
  readonly quote?: Quote | undefined;
};

type ResultList = { readonly title: string; readonly notice?: string | undefined; readonly results: readonly Result[] };

export type Results = {
  /** Only those that have results. */
  readonly lists: readonly ResultList[];
  readonly certainty: keyof typeof STATUS_LINES;
  readonly status: string;
};

export function findResults(typed: string): Results {
  const { text, isStackTrace } = removeStackFrames(typed.slice(0, MAX_QUERY_LENGTH));
  const query = new Phrases(replaceFormerTerms(text));
  const pages = findNamedPages(text);
  const { named, related } = asksForProgram(text) ? { named: [], related: [] } : searchSubjects(query.text);
  const usualName = named[0]?.names[0];
  const failures = searchWithFallback((phrases) => searchFailures(phrases, isStackTrace), query, usualName);
  const scenarios = searchWithFallback(searchScenarios, query, usualName);
  // A service's link opens its scenario, which needs no second row.
  const scenarioResults = scenarios.hits
    .map((hit) => toScenarioResult(hit, text, scenarios.service))
    .filter(({ href }) => !named.some(({ link }) => link.href === href));
  const lists = [
    { title: 'Topics', results: named.map(({ link }) => link) },
    { title: 'Pages', results: pages },
    { title: 'Failures', results: failures.hits.map(toFailureResult) },
    { title: 'Related workshops', results: related.map(({ link }) => link) },
    { title: 'Scenarios', notice: scenarios.missing, results: scenarioResults },
  ].filter(({ results }) => results.length > 0);

  // Below a named page, the failure's page is not the first.
  const isExact = failures.isExact && pages.length === 0;
  const certainty = named.length > 0 ? 'named' : getCertainty(isExact, lists);
  const isCut = typed.length > MAX_QUERY_LENGTH;
  const cutNotice = isCut ? ` Only the first ${formatCount(MAX_QUERY_LENGTH)} characters were searched.` : '';
  const nearest = failures.nearest.map((page) => toFailureResult({ page, quote: undefined }));
  if (certainty === 'none' && nearest.length > 0) lists.push({ title: 'Nearest pages', results: nearest });
  return { lists, certainty, status: STATUS_LINES[certainty] + cutNotice };
}

/** The full-text indexes may not know a spelling such as "back pressure", but they know the subject's usual name. */
function searchWithFallback<Answer extends { readonly hits: readonly unknown[] }>(
  search: (query: Phrases) => Answer,
  query: Phrases,
  usualName: string | undefined,
): Answer {
  const answer = search(query);
  return answer.hits.length > 0 || usualName === undefined ? answer : search(new Phrases(usualName));
}

function getCertainty(isExact: boolean, lists: readonly ResultList[]): Results['certainty'] {
  if (isExact) return 'exact';
  return lists.length > 0 ? 'possible' : 'none';
}

const toFailureResult = ({ page, quote }: FailureHit): Result => ({
  href: getPageAddress(page.id),
  title: page.title,
  kind: GROUP_TITLES[page.group],
  about: page.cause,
  sign: page.confirm[0],
  quote,
});

/** Of a scenario's variants and services, it opens the one that the query names. */
function toScenarioResult({ world, entry }: ScenarioHit, query: string, service: NamedService | undefined): Result {
  const typed = getContentWords(query).map(normalize);
  const countWords = (text: string) => getContentWords(text).filter((word) => typed.includes(normalize(word))).length;
  const [best] = entry.scenarios.toSorted(
    (a, b) => countWords(`${b.title} ${b.preset}`) - countWords(`${a.title} ${a.preset}`),
  );
  const { preset, title, question: about } = best!;
  if (service?.preset === preset) return { href: getServiceHref(service.id), title, kind: service.name, about };
  const kind = allScenarios.find((index) => index.world === world)!.title;
  return { href: to.play(preset), title, kind, about };
}
