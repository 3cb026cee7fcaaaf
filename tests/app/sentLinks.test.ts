import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { parseRoute } from '../../src/app/route.ts';
import { linkAt } from '../../src/cli/address.ts';
import { readLink } from '../../src/simulation/scenarios/link.ts';
import { lessonOf, lessonProblemOf } from '../../src/state/lessonOf.ts';
import { linkTextOf } from '../../src/state/queryLink.ts';
import { catalogue } from '../../src/worlds/released.ts';

/* Links as mail, chats and trackers leave them: they open the run that was sent, on the page and in the terminal. */

const SITE = 'https://example.org/lockstep/';

const released = readFileSync(join(import.meta.dirname, '../simulation/scenarios/links/1.0.0.jsonl'), 'utf8')
  .trim()
  .split('\n')
  .map((line): string => JSON.parse(line).link);

/** One of each kind: as it is, changed, with a view, with much that was changed, without the library. */
const SENT = [
  ...[/s=naive&r=\d+&e=1$/, /&set=/, /&do=.*&sel=/, /s=herd&.*&d=/, /\?r=.*&d=/].map(
    (kind) => released.find((link) => kind.test(link))!,
  ),
  '#/play?s=poison&r=42&set=workers:4,failureProbability:0.5&do=crash:worker-2@3000,pause:worker-1;forMs=2000@9000&e=1',
];

const scenarioOf = (text: string) => {
  const opened = readLink(text, catalogue);
  return opened.ok ? opened.value.scenario : opened.problem.sentence;
};

function inTerminal(text: string) {
  const link = linkAt(text);
  return link.ok ? scenarioOf(link.value) : link.problem.sentence;
}

/** What the browser makes of an address that somebody pastes or clicks. */
function onPage(address: string) {
  const route = parseRoute(new URL(address).hash);
  if (route.page === 'play') return scenarioOf(linkTextOf(route.query));
  if (route.page !== 'lesson') return route.page;
  const query = new URLSearchParams(route.query);
  query.set('lesson', route.lesson);
  return lessonProblemOf(query)?.sentence ?? scenarioOf(linkTextOf(query, lessonOf(query)?.startsWith));
}

/** What stands behind a link, or in it, when it arrives. */
const ADDED: readonly (readonly [what: string, form: (address: string) => string])[] = [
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
  ].map((mark) => [JSON.stringify(mark), (address: string) => address + mark] as const),
  ...['を見て', ' \u200e'].map((words) => [words, (address: string) => address + words] as const),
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
    [`&${keys}`, (address: string) => `${address}&${keys}`] as const,
    [`?${keys}`, (address: string) => `${address}?${keys}`] as const,
    [`&${keys}.`, (address: string) => `${address}&${keys}.`] as const,
  ]),
  ['words of the page', (address) => `${address}:~:text=Worker%201,crashes`],
  ['&amp;', (address) => address.replaceAll('&', '&amp;')],
  ['all of it encoded', (address) => `${SITE}#${encodeURIComponent(address.slice(SITE.length + 1))}`],
  ['commas and colons encoded', (address) => address.replaceAll(',', '%2C').replaceAll(':', '%3A').replace('%3A', ':')],
  ['a space without width in the middle', (address) => `${address.slice(0, -9)}\u200b${address.slice(-9)}`],
  ['lines of a mail', (address) => address.replace(/.{76}/g, '$&\n')],
];

/** What only the terminal gets to see: browsers unpack it, or never open it. */
const AROUND: typeof ADDED = [
  ['<…>', (address) => `<${address}>`],
  ['a Markdown link', (address) => `[A worker dies](${address})`],
  ['lines of an answer', (address) => `> ${address.replace(/.{70}/g, '$&\r\n> ')}`],
  ['quoted-printable', (address) => address.replaceAll('=', '=3D').replace(/.{75}(?!3?D)/g, '$&=\r\n')],
  [
    'Safe Links',
    (address) =>
      `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(address)}&data=05%7C02%7Canna%40example.org%7C&sdata=a%2Fb%3D&reserved=0`,
  ],
  [
    'a link of Google',
    (address) => `https://www.google.com/url?q=${encodeURIComponent(address)}&sa=D&source=docs&ust=17&usg=AOv`,
  ],
  ['an encoded #', (address) => address.replace('#', '%23')],
];

describe.each(SENT.map((link) => [link.slice(0, 90), link] as const))('%s', (_, link) => {
  const scenario = scenarioOf(link);

  it('opens', () => expect(scenario).toHaveProperty('world'));

  test.each(ADDED)('with %s', (_, form) => {
    const sent = form(SITE + link);
    expect(inTerminal(sent), sent).toEqual(scenario);
    expect(onPage(sent), sent).toEqual(scenario);
    const inLesson = form(SITE + link.replace('#/play?', '#/learn/01-work-queues?stage=observe&'));
    expect(inTerminal(inLesson), inLesson).toEqual(scenario);
    expect(onPage(inLesson), inLesson).toEqual(scenario);
  });

  test.each(AROUND)('in %s', (_, form) => {
    const sent = form(SITE + link);
    expect(inTerminal(sent), sent).toEqual(scenario);
  });
});

test('a released link opens its run, whatever a tracker, a mail program and a sentence make of it, one after the other', () => {
  const one = (forms: typeof ADDED) => fc.option(fc.constantFrom(...forms.map(([, form]) => form)), { nil: String });
  const kinds = [/^[&?]\w+=[^.]*$/, /encoded|lines|middle/, /^.*"$/].map((kind) =>
    one(ADDED.filter(([what]) => kind.test(what))),
  );
  fc.assert(
    fc.property(fc.constantFrom(...released), ...kinds, (link, ...forms) => {
      const sent = forms.reduce((address, form) => form(address), SITE + link);
      expect([inTerminal(sent), onPage(sent)]).toEqual([scenarioOf(link), scenarioOf(link)]);
    }),
    { numRuns: 500 },
  );
});
