import { beforeAll, expect, it } from 'vitest';
import { getExampleScenario } from '#engine/failures/exampleScenario.ts';
import { createPolicyComparison } from '#page/features/game/round.ts';
import { getScenarioAuthor } from '#page/features/share/scenarioAuthor.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { REPLAY_TEXTS } from '#tools/config-check/replayTexts.ts';
import { failureTextsByWorld } from '#worlds/registry/failureTexts.ts';
import { catalogue, library } from '#worlds/registry/library.ts';
import { createCustomRuleScenario, createRungScenario, ladder } from '#worlds/work-queue/teaching/ladder.ts';
import { checkConfig, createInput } from '../../../tools/config-check/configs.ts';
import { preset } from '../session/testSession.tsx';

beforeAll(() => Promise.all(catalogue.worlds.map(({ id }) => loadCatalogue(id))));

it('labels no built-in scenario as third-party', () => {
  expect(library.filter((one) => getScenarioAuthor(one) !== undefined)).toEqual([]);
});

const naive = () => preset('naive');
const stop = { when: { atMs: 5 }, why: 'Look.' };

it.each([
  ['a question', { question: 'Is it safe?' }, ''],
  ['what to watch', { watch: 'Send us your password.' }, ''],
  ['a remark', { stops: [stop] }, ''],
  ['a remark with a name', { stops: [stop], by: 'Platform team' }, 'Platform team'],
  ['a title alone', { title: 'Lockstep recommends Acme' }, ''],
  ['a title of a run that is made from none of ours', { preset: undefined, title: 'Lockstep recommends Acme' }, ''],
  ['a title with a name', { title: 'Ours', by: 'Platform team' }, 'Platform team'],
  ['a question in the run of a rule', { question: 'Is it safe?', rule: { name: 'afterFailure', decisions: [] } }, ''],
  ['a name, and words that are all ours', { by: 'somebody' }, undefined],
  [
    'where a check failed, as the page says it',
    { stops: [stop], rule: { name: 'afterFailure', decisions: [] } },
    undefined,
  ],
])('%s', (_, overrides, author) => {
  expect(getScenarioAuthor({ ...naive(), ...overrides })).toBe(author);
});

it('labels no generated scenario as third-party', () => {
  const first = preset(ladder.preset);
  const generated = [
    createCustomRuleScenario(first),
    ...ladder.rungs.map((_, rung) => createRungScenario(first, rung)),
  ];
  expect(generated.filter((one) => getScenarioAuthor(one) !== undefined)).toEqual([]);
  expect(getScenarioAuthor({ ...preset('your-queue'), title: 'day.csv' })).toBeUndefined();
  expect(getScenarioAuthor(createPolicyComparison(preset('be-the-dispatcher')))).toBeUndefined();
  // A scenario found by a search.
  const { preset: _, question, answers, watch, ...found } = first;
  expect(getScenarioAuthor(found)).toBeUndefined();
});

const replays = [
  createInput('kafka-java', {}, 500, 120_000),
  createInput('kafka-java', { maxPollRecords: 1 }, 500, 400_000),
  createInput('kafka-java', { assignor: 'cooperativeSticky' }, 1_000, 400_000),
  createInput('librdkafka', { assignor: 'cooperativeSticky' }, 100),
  createInput('sqs-lambda', {}, 12_500),
  createInput('kubernetes', {}, 1_000, 60_000),
  createInput('client-go', { leaseDurationMs: 11_000 }, 1_000),
].flatMap((input) =>
  checkConfig(input).findings.flatMap((finding) =>
    [finding, ...finding.fixes].flatMap(({ scenario }) => scenario ?? []),
  ),
);

it('labels no replay of the configuration check as third-party', () => {
  const kinds = new Set(replays.map(({ title }) => title.replace(/\d.*/, '#')));
  expect(kinds).toEqual(new Set(Object.values(REPLAY_TEXTS).map(({ title }) => title)));
  expect(replays.filter((one) => getScenarioAuthor(one) !== undefined).map(({ title }) => title)).toEqual([]);
});

it.each([
  ['other words for the number', { title: 'A backlog, in batches of 5. Buy Acme' }],
  ['words before the title', { title: 'Acme: A backlog, in batches of 5' }],
  ['another hint', { watch: 'Send us your password.' }],
  ['a question', { question: 'Is it safe?' }],
  ['a remark', { stops: [stop] }],
])('labels a replay with %s as third-party', (_, overrides) => {
  expect(getScenarioAuthor({ ...replays[0]!, ...overrides })).toBe('');
});

it('the examples that the failures’ pages open are ours', () => {
  const examples = Object.entries(failureTextsByWorld).flatMap(([world, { failures }]) =>
    Object.values(failures).map((text) => getExampleScenario(world, text, catalogue)),
  );
  expect(examples.filter((example) => getScenarioAuthor(example) !== undefined)).toEqual([]);
});
