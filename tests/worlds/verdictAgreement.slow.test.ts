import { expect, it } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getPreset, getTexts, runTo, SCREENS } from '../engine/scene/support.ts';

/* A run pauses at its verdict, so the headline, the caption and the picture of that moment must agree with it. */

function openAtVerdict(id: string) {
  const scenario = getPreset(id);
  const world = getWorld(scenario.world)!;
  const { atMicros, metrics } = playToVerdict(world, scenario);
  const getHeadline = (isShort = false) => world.headline(scenario.headline ?? '', metrics!, isShort);
  return { scenario, world, verdictMs: atMicros / 1_000, getHeadline };
}

it.each([{ isShort: false }, { isShort: true }])(
  'the headline of three-continents shows three to four times the earlier wait of 111 ms (short: $isShort)',
  ({ isShort }) => {
    const waitMs = Number(
      openAtVerdict('three-continents')
        .getHeadline(isShort)
        .match(/waited (\d+) ms/)?.[1],
    );
    expect(waitMs).toBeGreaterThan(3 * 111);
    expect(waitMs).toBeLessThan(4 * 111);
  },
);

it.each([
  ['two-grab-one', 'duplicates'],
  ['retry-at-once', 'lost'],
  ['visibility-too-short', 'duplicates'],
  ['broker-dies', 'submissionsFailed'],
  ['pending-pod', 'longestWaitMs'],
  ['one-queue-or-four', 'longestWaitMs'],
  ['gmail-2009', 'takenOut'],
] as const)('the result of %s says “so far”, because %s still grows', async (id, metricId) => {
  const { scenario, world, verdictMs } = openAtVerdict(id);
  const side = scenario.compare ? getSideScenario(scenario, 'first') : scenario;
  const measure = (untilMs: number) => Number(runScenario({ ...side, untilMs }, world).measures[metricId]);
  expect(measure(scenario.untilMs)).toBeGreaterThan(measure(verdictMs));
  expect((await getLoaders(world.id).outcome()).verdicts[id]!.result).toMatch(/so far$/);
});

it('busy-or-dead pauses while every worker is taken out', () => {
  const { scenario, world, verdictMs } = openAtVerdict('busy-or-dead');
  const caption = narrate(scenario, world).captions.find(
    ({ atMs, untilMs }) => atMs <= verdictMs && verdictMs < untilMs,
  );
  expect(caption?.text).toContain('every worker out of rotation');
});

it.each(['idempotent-consumer', 'one-transaction'])(
  '%s counts no duplicates under a headline with none',
  async (id) => {
    expect(openAtVerdict(id).getHeadline()).toContain('0 duplicates');
    expect((await getLoaders('streams').outcome()).verdicts[id]!.result).not.toContain('as duplicate');
  },
);

it('the answer of too-tight still holds once longer timeouts have let a leader win', () => {
  expect(getPreset('too-tight').answers!.find(({ right }) => right)!.text).not.toContain('never');
});

it('the one lost job of ack-first is singular', () => {
  const { scenario, verdictMs } = openAtVerdict('ack-first');
  const { staticObjects } = runTo(scenario, verdictMs).draw(SCREENS.laptop.single).scene;
  expect(staticObjects.flatMap(({ marks }) => getTexts(marks))).toContain('1 lost. Nobody looks for it.');
});
