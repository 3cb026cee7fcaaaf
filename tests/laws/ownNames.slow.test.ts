import { describe, expect, test } from 'vitest';
import { plainText } from '#engine/narration/wording.ts';
import { findMentions } from '#engine/scene/mentions.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Name, Scenario } from '#engine/simulation/scenarios/types.ts';
import { listNouns } from '#page/features/authoring/listNouns.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getTexts, runTo } from '../engine/scene/support.ts';
import { requestRandomRun } from '../runs/stories/support.ts';
import { memoize } from '../support/memoize.ts';
import { drawScenes, getNamedWorld, listPlaygroundTexts, listRunTexts, withEveryName } from '../support/namedRuns.ts';
import { PlaygroundDriver, SETUP_IDS } from '../support/playground/driver.ts';

const getLetter = (index: number) => 'bcdfghjkl'[index]!;

/** Its plural isn't the singular with an "s", and it has a capital that must stay. */
const getMarker = (index: number): Name => ({ one: `zz${getLetter(index)}Qy`, many: `zz${getLetter(index)}Qies` });
const MARKER = /zz([a-z])q(y|ies)/gi;

/** Names that are or contain our own nouns and addresses, or look like markup. */
const AWKWARD = [
  'worker',
  'payment job',
  'message broker',
  'main database server',
  '$& <b>*(x',
  '`{1500}` [a](b)',
  'תשלום',
  '💳 storage clients',
  'album',
];
const getAwkward = (index: number): Name => ({ one: AWKWARD[index]!, many: `${AWKWARD[index]} set` });

const LONG: Name = { one: 'Warehouse management ledger reconciliation of 支払い 💳💳', many: 'W'.repeat(60) };

const EXAMPLE_WORDS = ['job', 'photo', 'thumbnail', 'resize', 'resized', 'upload', 'uploaded', 'video', 'jpg', 'album'];
/** Industry terms, and verbs that are spelled like one of our nouns. */
const KEPT = /consumer group|vote request|outstanding request|client session|it records|and queues/gi;

const withoutMarks = (text: string) => plainText(text).replace(/[\u2060\u2068\u2069]/g, '');
/** An abbreviation such as "S1" has its name's initial, so that goes too. */
const withoutCaseOrArticle = (text: string) =>
  text
    .replace(/\b[A-Z](?=\d+\b)/g, '#')
    .toLowerCase()
    .replace(/\ban\b/g, 'a');

describe.each(SETUP_IDS)('%s, after some faults', (setupId) => {
  const getRequest = memoize(() => requestRandomRun(setupId, 1, 4));
  const name = (getName: (index: number) => Name) => withEveryName(getRequest().scenario, getName);
  const readTexts = async (scenario: Scenario) => ({
    ...(await listRunTexts(scenario, getRequest().endMicros)),
    ...listPlaygroundTexts({ ...getRequest(), scenario }),
  });
  const readMarked = memoize(() => readTexts(name(getMarker)));
  const flatten = (texts: Record<string, readonly (string | undefined)[]>) =>
    Object.values(texts).flatMap((list) => list.filter((text) => text !== undefined));

  test('runs the same with names', () => {
    const { scenario, endMicros } = getRequest();
    const getHash = (run: Scenario) =>
      new PlaygroundDriver(run, endMicros, { hash: true }).session.history().frontier.hash();
    expect(getHash(name(getMarker))).toBe(getHash(scenario));
  });

  test('has names in place of all our nouns, in the right form', async () => {
    const { scenario } = getRequest();
    const nouns = listNouns(getWorld(scenario.world)!, scenario).map(({ word }) => word);
    // A web app's jobs and uploads aren't its unit of work, so they keep their words.
    const examples = EXAMPLE_WORDS.filter((word) => getWorld(scenario.world)!.neutralTerms?.[word] !== word);
    const ours = new RegExp(`\\b(${[...nouns, ...examples].join('|')})s?\\b(?!-)`, 'i');
    const misspelt = /zz[a-z]q|zz[a-z]Q(ys|iess)|\ban zz/;
    const all = await readMarked();
    for (const place of ['picture', 'captions', 'cards', 'why', 'story'] as const)
      expect(all[place].join(), place).toMatch(/zz[a-z]Q/i);
    const texts = [...new Set(flatten(all))];
    expect(texts.filter((text) => ours.test(text.replace(KEPT, '')) || misspelt.test(text))).toEqual([]);
  });

  test('says the same with awkward names', async () => {
    const toAwkward = (text: string) =>
      withoutMarks(text).replace(MARKER, (_, letter, ending) => {
        const { one, many } = getAwkward('bcdfghjkl'.indexOf(letter));
        return ending === 'y' ? one : many!;
      });
    // What the picture says depends on the names' lengths.
    const { picture, ...marked } = await readMarked();
    const { picture: _, ...awkward } = await readTexts(name(getAwkward));
    const expected = new Set(flatten(marked).map(toAwkward).map(withoutCaseOrArticle));
    const actual = flatten(awkward).map(withoutMarks).map(withoutCaseOrArticle);
    expect([...new Set(actual)].filter((text) => !expected.has(text))).toEqual([]);
  });

  test.each([getMarker, getAwkward])('highlights what a sentence names (%#)', (getName) => {
    const scenario = name(getName);
    const world = getNamedWorld(scenario);
    const addresses = runTo(scenario, 1_000).run.view.addresses();
    for (const address of addresses) {
      const sentence = applyTerms(world, `Jobs 7 and 8 wait for ${withDisplayNames(world, address)}.`);
      const { findProcess, hasJob } = findMentions(sentence, world);
      expect(addresses.filter((other) => findProcess(other, []) !== undefined)).toEqual([address]);
      expect([7, 8, 9].map(hasJob)).toEqual([true, true, false]);
    }
  });

  test('shortens a long name in the picture, and nothing overlaps', () => {
    const { scenario, endMicros } = getRequest();
    const usual = drawScenes(scenario, endMicros).flatMap(({ problems }) => problems);
    const named = drawScenes(
      name(() => LONG),
      endMicros,
    );
    const problems = new Set(named.flatMap(({ problems }) => problems));
    expect([...problems].filter((problem) => !usual.includes(problem) && !problem.endsWith('is truncated'))).toEqual(
      [],
    );
    expect(named[0]!.scene.nodes.flatMap(({ marks }) => getTexts(marks)).join()).toMatch(/War.*…/);
  });
});
