import { getPlanKeys, type Plan } from '#engine/curriculum/plan.ts';
import { findMovedPage } from '#engine/simulation/scenarios/migrations/movedPages.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';

/** Routes are in the URL fragment, so that the site works from any folder of any static host. */
export type Route =
  | { readonly page: 'front'; readonly query: URLSearchParams }
  | { readonly page: 'play' | 'story' | 'on-call'; readonly query: URLSearchParams }
  | { readonly page: 'lesson'; readonly lesson: string; readonly query: URLSearchParams }
  | { readonly page: 'build' | 'tour'; readonly id: string; readonly query: URLSearchParams }
  | { readonly page: 'programs' | 'workshops' | 'scenarios' | 'check' | 'import'; readonly query: URLSearchParams }
  | { readonly page: 'cloud' | 'csharp' | 'lab' | 'limits' | 'notes' | 'reading'; readonly query: URLSearchParams }
  | { readonly page: 'trainers'; readonly query: URLSearchParams }
  /** A custom lesson: either encoded in the URL, or hosted under this name in the site's `lessons/` folder. */
  | { readonly page: 'own-lesson'; readonly name?: string | undefined; readonly query: URLSearchParams }
  | { readonly page: 'run-sheet'; readonly lesson?: string; readonly query: URLSearchParams }
  | { readonly page: 'concepts'; readonly concept?: string; readonly query: URLSearchParams }
  | { readonly page: 'failures'; readonly world?: string; readonly id?: string; readonly query: URLSearchParams }
  | { readonly page: 'unknown'; readonly path: string; readonly query: URLSearchParams };

/**
 * Parses a fragment, with or without `#`. Undoes what chat apps do to links: up to two extra levels of
 * percent-encoding, and trailing punctuation. An unrecognised path becomes `unknown`, never another page. A
 * former address gives the route that it redirects to.
 */
export function parseRoute(fragment: string): Route {
  const { path, query } = splitFragment(findRedirect(fragment) ?? fragment);
  const [first = '', second, ...more] = path.split('/').filter((part) => part !== '');
  const unknown: Route = { page: 'unknown', path: `/${path.replace(/^\/+/, '')}`, query };
  if (first === 'failures' && more.length <= 1)
    return { page: first, world: second && decode(second), id: more[0] && decode(more[0]), query };
  if (more.length > 0) return unknown;
  if (first === 'learn' && second !== undefined) return { page: 'lesson', lesson: decode(second), query };
  if ((first === 'build' || first === 'tour') && second !== undefined)
    return { page: first, id: decode(second), query };
  if (first === 'lesson') return { page: 'own-lesson', name: second && decode(second), query };
  if (first === 'run-sheet') return { page: first, lesson: second && decode(second), query };
  if (first === 'concepts') return { page: first, concept: second && decode(second), query };
  if (second !== undefined) return unknown;
  switch (first) {
    case '':
      return { page: 'front', query };
    case 'build':
      return { page: 'programs', query };
    case 'play':
    case 'story':
    case 'on-call':
    case 'workshops':
    case 'trainers':
    case 'scenarios':
    case 'check':
    case 'import':
    case 'cloud':
    case 'csharp':
    case 'lab':
    case 'limits':
    case 'notes':
    case 'reading':
      return { page: first, query };
    default:
      return unknown;
  }
}

/** Today's address of a page that has moved, with the same keys. Undefined for any other address. */
export function findRedirect(fragment: string): string | undefined {
  const { path, query } = splitFragment(fragment);
  const moved = findMovedPage(path.replace(/^\/+|\/+$/g, ''), Object.fromEntries(query));
  return moved && moved.href + toSearch(moved.keys);
}

export function splitFragment(fragment: string): { readonly path: string; readonly query: URLSearchParams } {
  let text = fragment.replace(/^#/, '');
  for (let i = 0; i < 2 && /^%(25)*2F/i.test(text); i += 1) text = decode(text);
  // Link trackers may append their own `?` or `&`.
  const [path = '', ...keys] = text.split(/[?&](?:amp;)?/);
  const query = [...new URLSearchParams(keys.join('&'))];
  const last = query.pop();
  if (last === undefined) return { path: stripTrailingPunctuation(path), query: new URLSearchParams() };
  // In a search, punctuation is part of the text, as in `C#`.
  const value = last[0] === 'q' ? last[1] : stripTrailingPunctuation(last[1]);
  return { path, query: new URLSearchParams([...query, [last[0], value]]) };
}

/** Strips punctuation that follows a URL in prose: `.`, `)`, `>` or a quote. */
function stripTrailingPunctuation(text: string): string {
  const stripped = decode(text).replace(/[^\p{L}\p{N}/=_-]+$/u, '');
  return text.startsWith(stripped) ? stripped : text;
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** A query string of the values that are not empty. */
function toSearch(values: { readonly [key: string]: string }): string {
  const search = String(new URLSearchParams(Object.entries(values).filter(([, value]) => value !== '')));
  return search && `?${search}`;
}

/** Adds a plan's keys to an href. Unlike `toSearch`, it leaves the commas readable. */
export const withPlan = (href: string, plan: Plan | undefined): string =>
  getPlanKeys(plan).reduce((link, key) => `${link}${link.includes('?') ? '&' : '?'}${key}`, href);

const MAX_ADDRESS_QUERY_LENGTH = 300;

/** The part of a search that its address holds. It never ends in half a surrogate pair. */
export const shortenQuery = (query: string): string =>
  query
    .trim()
    .slice(0, MAX_ADDRESS_QUERY_LENGTH)
    .replace(/[\ud800-\udbff]$/, '');

/** The link to the story of the run that a `#/play?…` link opens. */
export const toStoryLink = (playLink: string): string => playLink.replace('#/play?', '#/story?');

/** The key of `#/story` that names a story saved in this browser. */
export const SAVED_STORY_KEY = 'kept';

/** The hrefs of the site's pages. */
export const to = {
  front: '#/',
  playground: `#/play?s=${PLAYGROUNDS['replicated-queue'].preset}`,
  play: (preset: string) => `#/play?s=${encodeURIComponent(preset)}`,
  lesson: (lesson: string, stage = '', step = '', plan?: Plan) =>
    withPlan(`#/learn/${encodeURIComponent(lesson)}${toSearch({ stage, step })}`, plan),
  tour: (name: string) => `#/tour/${encodeURIComponent(name)}`,
  /** The front page's cards, each of which starts with its tour. */
  tours: '#/?section=systems',
  savedStory: (key: string) => `#/story${toSearch({ [SAVED_STORY_KEY]: key })}`,
  onCall: '#/on-call',
  programs: '#/build',
  build: (id: string) => `#/build/${encodeURIComponent(id)}`,
  lessonEditor: '#/play?s=naive&p=editor',
  workshops: '#/workshops',
  trainers: '#/trainers',
  scenarios: '#/scenarios',
  /** The key `q` puts the focus in the search field, even if it is empty. */
  search: (query = '') => `#/failures?${new URLSearchParams({ q: shortenQuery(query) })}`,
  importLog: '#/import',
  check: (stack = '') => `#/check${toSearch({ stack })}`,
  cloud: '#/cloud',
  csharp: '#/csharp',
  concepts: '#/concepts',
  concept: (id: string) => `#/concepts/${encodeURIComponent(id)}`,
  failures: (world?: string) => (world ? `#/failures/${world}` : '#/failures'),
  failureGroup: (group: string) => `#/failures${toSearch({ group })}`,
  lab: '#/lab',
  limits: '#/limits',
  worldLimits: (world: string) => `#/limits?section=${world}`,
  reading: '#/reading',
  runSheet: (lesson: string, plan?: Plan) => withPlan(`#/run-sheet/${encodeURIComponent(lesson)}`, plan),
} as const;
