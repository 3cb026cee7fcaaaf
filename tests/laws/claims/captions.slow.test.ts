import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findSilentInstants } from '#engine/narration/silentChanges.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { explanationsByWorld } from '#worlds/registry/explanations.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { lawOptions } from '../../support/generatedScenario.ts';
import { openFirstSide } from '../../support/openLink.ts';
import { findFalseCaptions } from './findFalseCaptions.ts';
import { arbitraryUserRun } from './userRuns.ts';

describe.each(Object.keys(explanationsByWorld))('under random actions in %s', (id) => {
  test('the caption on screen is true at every instant, and each action is answered at once', async () => {
    const world = getWorld(id)!;
    await fc.assert(
      fc.property(arbitraryUserRun(world), fc.constantFrom(0.5, 1, 1, 5), fc.boolean(), (scenario, factor, isAuto) => {
        const { captions } = narrate(scenario, world, { speed: scenario.speed * factor, isAuto });
        expect(findFalseCaptions(scenario, captions)).toEqual([]);
        const silentTimes = findSilentInstants(recordRunCached(scenario, world));
        const unanswered = scenario.script.filter(
          ({ atMs }) =>
            atMs > (scenario.opensAtMs ?? 0) &&
            !silentTimes.has(msToMicros(atMs)) &&
            !captions.some((caption) => caption.isKey && Math.abs(caption.atMs - atMs) < 0.001),
        );
        expect(unanswered).toEqual([]);
      }),
      lawOptions(25),
    );
  });
});

test.each([
  'kill-the-coordinator&r=7&do=crash:leader@3883.136,restart:coordinator-1@4516.537&e=2',
  'kill-the-leader&r=7&until=3000&do=crash:leader@846.209,crash:leader@1265.365,crash:leader@1677.841&e=2',
  'worker-dies&r=3&set=gracePeriodMs:300&do=deploy:downMs=0;gapMs=0@2000,terminate:any-worker;forMs=1@4000,deploy@5500&e=2',
  'dead-worker&r=3&set=gracePeriodMs:300&do=deploy@1000,terminate:worker-3@1500,set:workers=1@9000&e=2',
  'paused-zombie',
  'partition-3-2',
])('the captions of %s stay true at any speed', (link) => {
  const opened = readLink(`#/play?s=${link}`, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const { scenario } = opened.value;
  for (const factor of [1, 4, 20])
    for (const isAuto of [true, false]) {
      const { captions } = narrate(scenario, getWorld(scenario.world)!, { speed: scenario.speed * factor, isAuto });
      expect(captions.length).toBeGreaterThan(1);
      expect(findFalseCaptions(scenario, captions)).toEqual([]);
    }
});

test.each(['several-at-once', 'whole-batch', 'poison-with-limit', 'herd', 'at-most-once'])(
  'in %s, no caption stays in the present tense once the run has moved on',
  (id) => {
    const scenario = catalogue.presets.find(({ preset }) => preset === id)!;
    const { captions } = narrate(scenario, getWorld(scenario.world)!);
    expect(captions.length).toBeGreaterThan(1);
    expect(findFalseCaptions(scenario, captions)).toEqual([]);
  },
);

test('a caption about “an import job” has to be true of some job of the import', () => {
  const scenario = getSideScenario(catalogue.presets.find(({ preset }) => preset === 'cloud-tasks-rate')!, 'first');
  const { captions } = narrate(scenario, getWorld(scenario.world)!);
  expect(findFalseCaptions(scenario, captions)).toEqual([]);
  const refusal = captions.find(({ text }) => text.includes('an import job got a 429'))!;
  const tooEarly = { ...refusal, text: 'An import job is lost.' };
  expect(findFalseCaptions(scenario, [tooEarly])).toEqual([expect.stringContaining('is false')]);
});

test.each([
  ['The queue ran empty: 14 done, 6 lost.', true],
  ['The queue ran empty: 14 done, 5 lost.', false],
  ['The queue ran empty: 14 done, 7 lost.', false],
  ['The queue ran empty: 13 done, 6 lost.', false],
  ['The queue ran empty: 15 done, 5 lost.', false],
  ['The queue ran empty: 14 done.', false],
  ['The queue ran empty: 14 done, 6 lost, 1 in the dead-letter queue.', false],
  ['The first 14 jobs are done.', false],
  ['The first 20 jobs are done.', false],
])('after more jobs have ended in naive, the verifier judges “%s” as %s', (text, isTrue) => {
  const scenario = catalogue.presets.find(({ preset }) => preset === 'naive')!;
  const outcome = narrate(scenario, getWorld(scenario.world)!).captions.find(({ ruleId }) => ruleId === 'outcome')!;
  const caption = { ...outcome, text, atMs: scenario.untilMs, untilMs: scenario.untilMs + 1 };
  expect(findFalseCaptions(scenario, [caption])).toEqual(isTrue ? [] : [expect.stringContaining('is false')]);
});

test.each([
  [
    'a restarted coordinator ends one rebalance and begins the next in the same instant',
    'commit-after&do=crash:coordinator@15550,set:consumers=3@15700,slowLink:from=consumer-2;to=coordinator;byMs=200@15800,restart:coordinator@19000',
  ],
  [
    'a static member exceeds its max poll interval, and still holds its partitions',
    'static-members&r=368&until=40000&do=crash:result-store@3998.402',
  ],
])('the captions stay true if %s', (_, link) => {
  const scenario = openFirstSide(link);
  for (const speed of [0.5, 1]) {
    const { captions } = narrate(scenario, getWorld(scenario.world)!, { speed, isAuto: true });
    expect(captions.length).toBeGreaterThan(1);
    expect(findFalseCaptions(scenario, captions)).toEqual([]);
  }
});

test('the lock delay’s caption ends when the lock opens, before that is on disk', () => {
  const scenario = openFirstSide('defaults-consul&r=1&do=crash:broker@4000.001');
  const { captions } = narrate(scenario, getWorld(scenario.world)!, { speed: 4, isAuto: false });
  expect(findFalseCaptions(scenario, captions)).toEqual([]);
  expect(captions.find(({ ruleId }) => ruleId === 'lockDelay')).toMatchObject({ atMs: 30_010, untilMs: 45_010 });
});

test.each([
  { when: 'while the caption is on screen', setAtMs: 1_100.031 },
  { when: 'before the delayed caption appears', setAtMs: 4_202.511 },
])('a connection lost during COMMIT is told truthfully if the retry fails too, $when', ({ setAtMs }) => {
  const scenario = openFirstSide(`rds-failover&r=1&do=set:idleTimeoutMs=1@${setAtMs}`);
  const { captions } = narrate(scenario, getWorld(scenario.world)!, { speed: 5, isAuto: false });
  expect(captions.map(({ ruleId }) => ruleId)).toContain('disconnected');
  expect(findFalseCaptions(scenario, captions)).toEqual([]);
});
