import { capitalize } from '../../utils/text.ts';
import { allScenarios } from '../allScenarios.prepared.ts';
import { to } from '../route.ts';
import type { DescribedLink } from '../toolLinks.ts';
import type { Hit } from './hits.ts';
import { findNamedPages } from './pages.ts';
import { getContentWords, normalize } from './query.ts';
import { findMatchingErrorText, type SearchAnswer, searchScenarios } from './search.ts';

/* What the search shows for a query: the pages that it names, then failures, then scenarios. */

const MAX_FAILURES = 5;

export type Result = DescribedLink & {
  /** Where it belongs, such as "Streams". */
  readonly kind?: string;
  readonly errorText?: string | undefined;
};

export type Results = {
  /** Only those that have results. */
  readonly lists: readonly { readonly title: string; readonly results: readonly Result[] }[];
  readonly status: string;
  /** The query may be about something that Lockstep leaves out. */
  readonly isBeyondModel: boolean;
};

export function findResults(query: string): Results {
  const answer = searchScenarios(query);
  const pages = findNamedPages(query);
  const failureHits = answer.hits.filter(({ failure }) => failure !== undefined).slice(0, MAX_FAILURES);
  const failures = failureHits.flatMap((hit) => toFailureResult(hit, query) ?? []);
  const scenarios = answer.hits.flatMap((hit) => toScenarioResult(hit, query) ?? []);
  const lists = [
    { title: 'Pages', results: pages },
    { title: 'Failures', results: failures },
    { title: 'Scenarios', results: scenarios },
  ].filter(({ results }) => results.length > 0);
  const count = pages.length + failures.length + scenarios.length;
  if (pages.length > 0) return { lists, status: `${count} found.`, isBeyondModel: false };
  return { lists, status: describeAnswer(answer, count), isBeyondModel: count === 0 || answer.missing !== undefined };
}

function describeAnswer({ missing, nearestBy }: SearchAnswer, count: number): string {
  if (count === 0) return 'Nothing found. Try an error text, what went wrong, or the name of a product.';
  if (missing !== undefined) return `${missing} These come nearest.`;
  if (nearestBy === 'product') return 'Only the name of a product matched. These come nearest.';
  return nearestBy === 'someWords' ? 'Only some of these words matched. These come nearest.' : `${count} found.`;
}

const getWorldTitle = ({ world }: Hit) => allScenarios.find((index) => index.world === world)!.title;

function toFailureResult(hit: Hit, query: string): Result | undefined {
  if (hit.failure === undefined) return undefined;
  const { world, id, name, symptoms } = hit.failure;
  return {
    href: `#/failures/${world}/${id}`,
    title: name,
    kind: getWorldTitle(hit),
    about: `${capitalize(symptoms[0]!)}.`,
    errorText: findMatchingErrorText(hit.failure, query),
  };
}

/** Of a scenario's variants, it opens the one that the query names, or else the one that shows the hit's failure. */
function toScenarioResult(hit: Hit, query: string): Result | undefined {
  if (hit.entry === undefined) return undefined;
  const typed = getContentWords(query).map(normalize);
  const countWords = (text: string) => getContentWords(text).filter((word) => typed.includes(normalize(word))).length;
  const [best] = hit.entry.scenarios.toSorted(
    (a, b) =>
      countWords(`${b.title} ${b.preset}`) - countWords(`${a.title} ${a.preset}`) ||
      Number(b.preset === hit.failure?.preset) - Number(a.preset === hit.failure?.preset),
  );
  return { href: to.play(best!.preset), title: best!.title, kind: getWorldTitle(hit), about: best!.question };
}
