import { SANDBOXES } from '../worlds/sandboxes.ts';

/** Routes are in the URL fragment, so that the site works from any folder of any static host. */
export type Route =
  | { readonly page: 'front'; readonly query: URLSearchParams }
  | { readonly page: 'play'; readonly query: URLSearchParams }
  | { readonly page: 'lesson'; readonly lesson: string; readonly query: URLSearchParams }
  | { readonly page: 'workshops' | 'scenarios' | 'reference' | 'trainers' | 'check'; readonly query: URLSearchParams }
  | { readonly page: 'cloud' | 'csharp' | 'limits' | 'notes' | 'reading'; readonly query: URLSearchParams }
  /** A custom lesson: either encoded in the URL, or hosted under this name in the site's `lessons/` folder. */
  | { readonly page: 'own-lesson'; readonly name?: string | undefined; readonly query: URLSearchParams }
  | { readonly page: 'run-sheet'; readonly lesson?: string; readonly query: URLSearchParams }
  | { readonly page: 'concepts'; readonly concept?: string; readonly query: URLSearchParams }
  | { readonly page: 'failures'; readonly world?: string; readonly id?: string; readonly query: URLSearchParams }
  | { readonly page: 'unknown'; readonly path: string; readonly query: URLSearchParams };

/**
 * Parses a fragment, with or without `#`. Undoes what chat apps do to links: up to two extra levels of
 * percent-encoding, and trailing punctuation. An unrecognised path becomes `unknown`, never another page.
 */
export function parseRoute(fragment: string): Route {
  const { path, query } = splitFragment(fragment);
  const [first = '', second, ...more] = path.split('/').filter((part) => part !== '');
  const unknown: Route = { page: 'unknown', path: `/${path.replace(/^\/+/, '')}`, query };
  if (first === 'failures' && more.length <= 1)
    return { page: first, world: second && decode(second), id: more[0] && decode(more[0]), query };
  if (more.length > 0) return unknown;
  if (first === 'learn' && second !== undefined) return { page: 'lesson', lesson: decode(second), query };
  if (first === 'lesson') return { page: 'own-lesson', name: second && decode(second), query };
  if (first === 'run-sheet') return { page: first, lesson: second && decode(second), query };
  if (first === 'concepts') return { page: first, concept: second && decode(second), query };
  if (second !== undefined) return unknown;
  switch (first) {
    case '':
      return { page: 'front', query };
    case 'play':
    case 'workshops':
    case 'scenarios':
    case 'reference':
    case 'trainers':
    case 'check':
    case 'cloud':
    case 'csharp':
    case 'limits':
    case 'notes':
    case 'reading':
      return { page: first, query };
    default:
      return unknown;
  }
}

function splitFragment(fragment: string): { readonly path: string; readonly query: URLSearchParams } {
  let text = fragment.replace(/^#/, '');
  for (let i = 0; i < 2 && /^%(25)*2F/i.test(text); i += 1) text = decode(text);
  // Link trackers may append their own `?` or `&`.
  const [path = '', ...keys] = text.split(/[?&](?:amp;)?/);
  const query = [...new URLSearchParams(keys.join('&'))];
  const last = query.pop();
  if (last === undefined) return { path: stripTrailingPunctuation(path), query: new URLSearchParams() };
  return { path, query: new URLSearchParams([...query, [last[0], stripTrailingPunctuation(last[1])]]) };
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

/** The hrefs of the site's pages. */
export const to = {
  front: '#/',
  playground: `#/play?s=${SANDBOXES['replicated-queue'].preset}`,
  play: (preset: string) => `#/play?s=${encodeURIComponent(preset)}`,
  lesson: (lesson: string, stage = '', step = '') =>
    `#/learn/${encodeURIComponent(lesson)}${toSearch({ stage, step })}`,
  lessonEditor: '#/play?s=naive&p=editor',
  workshops: '#/workshops',
  scenarios: ({ query = '', topic = '' } = {}) => `#/scenarios${toSearch({ topic, q: query })}`,
  reference: '#/reference',
  trainers: '#/trainers',
  check: (stack = '') => `#/check${toSearch({ stack })}`,
  cloud: '#/cloud',
  csharp: '#/csharp',
  concepts: '#/concepts',
  concept: (id: string) => `#/concepts/${encodeURIComponent(id)}`,
  /** All failures, those of a world, or one. */
  failures: (...worldAndId: readonly string[]) => ['#/failures', ...worldAndId].join('/'),
  limits: '#/limits',
  reading: '#/reading',
  runSheet: (lesson: string) => `#/run-sheet/${encodeURIComponent(lesson)}`,
} as const;

/** The title of the browser's tab. */
export function getPageTitle(route: Route): string {
  const name = {
    front: undefined,
    play: 'Playground',
    lesson: 'Lesson',
    workshops: 'Workshops',
    scenarios: 'Scenarios',
    reference: 'Reference',
    trainers: 'For trainers',
    check: 'Check your configuration',
    cloud: 'In the cloud',
    csharp: 'For C# developers',
    concepts: 'Concepts and patterns',
    failures: 'Failures',
    limits: 'What this does not model',
    notes: 'Facilitator notes',
    'own-lesson': 'Lesson',
    reading: 'Further reading',
    'run-sheet': 'Lead a workshop',
    unknown: 'Page not found',
  }[route.page];
  return name ? `${name} · Lockstep` : 'Lockstep: watch work get lost, and find out why';
}
