import { expect, test } from 'vitest';
import { openReplays, tellStory } from '#runs/stories/draftStory.ts';
import { helps } from '#runs/stories/effects.ts';
import { type HarmFindings, investigate } from '#runs/stories/findings.ts';
import { draftWithTable } from '../../support/storyTable.ts';
import { requestLink } from './support.ts';

function find(keys: string, outcomeId?: string) {
  const replays = openReplays(requestLink(`#/story?s=sandbox-${keys}&e=7`));
  const findings = investigate(replays, outcomeId);
  return { findings, story: tellStory(replays, findings) };
}

const restarts = (...targets: string[]) => targets.map((target) => ({ commands: [{ do: 'restart', target }] }));
const ONLY_APP = 'database&r=7&do=crash:app-1@12750.001&t=23865.94';
const WORKERS = [1, 2, 3, 4].map((number) => `worker-${number}`);

test.each([
  ['the only app of “Claim a job”', ONLY_APP, ['app-1']],
  ['the counter’s only app', 'counter&r=7&do=crash:app-1@10000&t=25000', ['app-1']],
  ['the broker', 'stream&r=7&do=crash:broker@10000&t=25000', ['broker']],
  ['every worker', `uneven&r=7&do=${WORKERS.map((name, index) => `crash:${name}@900${index}`)}&t=25000`, WORKERS],
])('killing %s is an outage, with a chart and the restart that ends it', (_, keys, targets) => {
  const { findings, story } = find(keys);
  expect(findings.recovery!.moves).toMatchObject(restarts(...targets));
  expect(story).toMatchObject({ chart: expect.anything(), why: expect.any(String), help: expect.any(String) });
  expect(findings.stoppage!.outage).toBeDefined();
});

test('a claim timeout is needed as well as a restart or a second app, and is no cure without one', () => {
  expect(find(ONLY_APP).findings).toMatchObject({
    kind: 'outage',
    recovery: { alternative: { commands: [{ parameter: 'apps', value: 2 }] } },
    damage: { outcome: { id: 'forgotten' } },
  });
  const { findings, story } = find(ONLY_APP, 'forgotten');
  expect((findings as HarmFindings).failure!.cures.find(helps)).toMatchObject({ horizon: 'repaired' });
  const { cures } = draftWithTable({ ...requestLink(`#/story?s=sandbox-${ONLY_APP}&e=7`), outcomeId: 'forgotten' });
  expect(cures.map(({ mark }) => mark)).toEqual([undefined]);
  expect([story.chart!.lines.length, story.stoppage]).toEqual([1, expect.any(String)]);
});

test('a stopped stream outranks its duplicate', () => {
  expect(find('stream&r=956&do=crash:consumer-2@10700.001,crash:broker@17700.002&t=31700').findings).toMatchObject({
    kind: 'outage',
    cause: { actions: [{ entries: [{ target: 'broker' }] }] },
    otherHarms: [{ outcome: { id: 'duplicates' }, amount: 1 }],
  });
});

test('a system that nobody asks for anything has not stopped', () => {
  expect(find('retries&r=7&do=set:arrivalRatePerSecond=0@9000&t=40000').findings.stoppage).toBeUndefined();
});

test('more tries leave a bad job waiting', () => {
  const { findings } = find(
    'retries&r=900&do=set:failureProbability=0.6@9000.001,set:poisonItems=27@18000.002,set:workers=8@26000.003&t=40000',
  );
  expect((findings as HarmFindings).failure!.cures.find(helps)!.endlessWait).toBeDefined();
});

test('timeouts that outlast a freeze are explained by the lack of spare workers', () => {
  const { findings } = find('overload&r=921&do=set:workers=3@10000.001,pause:dispatcher;forMs=4000@22000.002&t=36000');
  expect(findings).toMatchObject({
    failure: { match: { failure: { id: 'overload' } }, trigger: { command: { do: 'pause' } } },
  });
});
