import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { resolveSiteUrl } from '#cli/input.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { parseLessonQuery, validateLessonQuery } from '#page/state/lessonQuery.ts';
import { queryToLink } from '#page/state/queryLink.ts';
import { parseRoute } from '#page/state/route.ts';
import { catalogue } from '#worlds/registry/library.ts';

/* Links mangled by mail, chat apps and trackers must still open the same run, in the page and in the CLI. */

const SITE = 'https://example.org/lockstep/';

const released = readFileSync(join(import.meta.dirname, '../../engine/simulation/scenarios/links/1.0.0.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line): string => JSON.parse(line).link);

/** One link of each kind: unchanged, with parameters, with actions and a selection, packed, and without a preset. */
const LINKS = [
  ...[/s=naive&r=\d+&e=1$/, /&set=/, /&do=.*&sel=/, /s=herd&.*&d=/, /\?r=.*&d=/].map(
    (kind) => released.find((link) => kind.test(link))!,
  ),
  '#/play?s=poison&r=42&set=workers:4,failureProbability:0.5&do=crash:worker-2@3000,pause:worker-1;forMs=2000@9000&e=1',
];

const parseScenario = (text: string) => {
  const opened = readLink(text, catalogue);
  return opened.ok ? opened.value.scenario : opened.problem.sentence;
};

function openInCli(text: string) {
  const link = resolveSiteUrl(text);
  return link.ok ? parseScenario(link.value) : link.problem.sentence;
}

/** Opens a pasted or clicked URL as the page does. */
function openInPage(url: string) {
  const route = parseRoute(new URL(url).hash);
  if (route.page === 'play') return parseScenario(queryToLink(route.query));
  if (route.page !== 'lesson') return route.page;
  const query = new URLSearchParams(route.query);
  query.set('lesson', route.lesson);
  return (
    validateLessonQuery(query)?.sentence ?? parseScenario(queryToLink(query, parseLessonQuery(query)?.defaultPreset))
  );
}

/** Text that is appended to a link, or changed within it, in transit. */
const MANGLINGS: readonly (readonly [what: string, form: (url: string) => string])[] = [
  ...[
    '.',
    ',',
    ')',
    ').',
    '>',
    '!',
    ';',
    ':',
    '?',
    '"',
    '”',
    '»',
    "'",
    '`',
    '*',
    '_',
    ']',
    '…',
    '。',
    '）',
    '\u200b',
    '\ufeff',
    '\u00a0',
  ].map((mark) => [JSON.stringify(mark), (url: string) => url + mark] as const),
  ...['を見て', ' \u200e'].map((words) => [words, (url: string) => url + words] as const),
  ...[
    'utm_source=newsletter&utm_medium=email',
    'fbclid=IwAR0abc-_1',
    'gclid=Cj0KCQ',
    'msclkid=1',
    '_gl=1*abc*_ga*MTk',
    'mc_cid=1&mc_eid=2',
    'utm_campaign=50%25%20off&utm_term=a+b',
    'utm_campaign=50%off',
    'some_tracker=abc',
  ].flatMap((keys) => [
    [`&${keys}`, (url: string) => `${url}&${keys}`] as const,
    [`?${keys}`, (url: string) => `${url}?${keys}`] as const,
    [`&${keys}.`, (url: string) => `${url}&${keys}.`] as const,
  ]),
  ['words of the page', (url) => `${url}:~:text=Worker%201,crashes`],
  ['&amp;', (url) => url.replaceAll('&', '&amp;')],
  ['all of it encoded', (url) => `${SITE}#${encodeURIComponent(url.slice(SITE.length + 1))}`],
  ['commas and colons encoded', (url) => url.replaceAll(',', '%2C').replaceAll(':', '%3A').replace('%3A', ':')],
  ['a space without width in the middle', (url) => `${url.slice(0, -9)}\u200b${url.slice(-9)}`],
  ['lines of a mail', (url) => url.replace(/.{76}/g, '$&\n')],
];

/** Wrappers that only the CLI sees: browsers unwrap them, or never open them. */
const WRAPPERS: typeof MANGLINGS = [
  ['<…>', (url) => `<${url}>`],
  ['a Markdown link', (url) => `[A worker dies](${url})`],
  ['lines of an answer', (url) => `> ${url.replace(/.{70}/g, '$&\r\n> ')}`],
  ['quoted-printable', (url) => url.replaceAll('=', '=3D').replace(/.{75}(?!3?D)/g, '$&=\r\n')],
  [
    'Safe Links',
    (url) =>
      `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(url)}&data=05%7C02%7Canna%40example.org%7C&sdata=a%2Fb%3D&reserved=0`,
  ],
  [
    'a link of Google',
    (url) => `https://www.google.com/url?q=${encodeURIComponent(url)}&sa=D&source=docs&ust=17&usg=AOv`,
  ],
  ['an encoded #', (url) => url.replace('#', '%23')],
];

describe.each(LINKS.map((link) => [link.slice(0, 90), link] as const))('%s', (_, link) => {
  const scenario = parseScenario(link);

  it('opens', () => expect(scenario).toHaveProperty('world'));

  test.each(MANGLINGS)('with %s', (_, mangle) => {
    const sent = mangle(SITE + link);
    expect(openInCli(sent), sent).toEqual(scenario);
    expect(openInPage(sent), sent).toEqual(scenario);
    const inLesson = mangle(SITE + link.replace('#/play?', '#/learn/01-work-queues?stage=observe&'));
    expect(openInCli(inLesson), inLesson).toEqual(scenario);
    expect(openInPage(inLesson), inLesson).toEqual(scenario);
  });

  test.each(WRAPPERS)('in %s', (_, mangle) => {
    const sent = mangle(SITE + link);
    expect(openInCli(sent), sent).toEqual(scenario);
  });
});

test('a released link survives tracking parameters, re-encoding and trailing punctuation combined', async () => {
  const one = (forms: typeof MANGLINGS) =>
    fc.option(fc.constantFrom(...forms.map(([, mangle]) => mangle)), { nil: String });
  const kinds = [/^[&?]\w+=[^.]*$/, /encoded|lines|middle/, /^.*"$/].map((kind) =>
    one(MANGLINGS.filter(([what]) => kind.test(what))),
  );
  await fc.assert(
    fc.property(fc.constantFrom(...released), fc.tuple(...kinds), (link, forms) => {
      const sent = forms.reduce((url, mangle) => mangle(url), SITE + link);
      expect([openInCli(sent), openInPage(sent)]).toEqual([parseScenario(link), parseScenario(link)]);
    }),
    { numRuns: 500 },
  );
});
