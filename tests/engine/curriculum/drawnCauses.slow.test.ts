import { beforeAll, expect, it } from 'vitest';
import { getGoalRule } from '#page/features/lessons/goalAttempt.ts';
import { getWrongFixScenario } from '#page/features/lessons/stepRun.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { deployWithoutRebalances } from '#worlds/streams/teaching/choices.ts';
import { drawLegibly, getTexts, getWords } from '../../support/legibleResult.ts';
import { getStill } from '../../support/stills.ts';
import type { Press } from './support/goalAttempts.ts';
import { getPreset, getPresetWorld } from './support/library.ts';
import { playGoal } from './support/playGoal.ts';
import { workshops } from './support/workshops.ts';

beforeAll(() => Promise.all(['work-queue', 'distribution', 'streams'].map((world) => loadCatalogue(world))));

/** The Result view at each size: for a preset, or with `presses` for an attempt at its goal. */
async function getDrawings(preset: string, presses?: readonly Press[]) {
  const world = getPresetWorld(preset);
  const { content, steps } = workshops.find(({ lesson }) => lesson.world === world.id)!;
  const [goal] = steps.flatMap((step) => (step.kind === 'run' && step.preset === preset ? (step.goal ?? []) : []));
  const run = presses
    ? { scenario: playGoal(preset, goal!, presses).scenario, rule: getGoalRule(world, goal!) }
    : { scenario: getPreset(preset) };
  const { facts } = await getLoaders(world.id).outcome();
  const { still } = getStill(facts, { ...run, evidence: content.verdicts[preset]!.evidence });
  return drawLegibly(still);
}

const getDrawnTexts = async (preset: string, presses?: readonly Press[]): Promise<string[]> =>
  (await getDrawings(preset, presses)).map((drawing) => getWords(drawing).join(' '));

it('puts each label of a stack nearest to its own card', async () => {
  for (const drawing of await getDrawings('two-grab-one')) {
    const findYs = (label: string) =>
      getTexts(drawing).flatMap(({ text, attributes }) => (text === label ? Number(attributes.y) : []));
    // The album's lane comes last, and its stack has the first result on top.
    const [first, second] = findYs('1')
      .slice(-2)
      .sort((a, b) => a - b);
    const middle = (first! + second!) / 2;
    expect(findYs('again').map((y) => y > middle)).toEqual([true]);
    expect(findYs('stored').map((y) => y < middle)).toEqual([true]);
  }
});

// The timeout is 2 s. The delivery, the round trip to the album and the delete each add 200 ms to the job time.
it.each([
  [1_000, /delete: 400 ms to spare/],
  [1_200, /delete: 200 ms to spare/],
  [1_500, /ended in time, but its delete came 100 ms late.*delete arrives 100 ms late/],
  [2_500, /network delays.*ended 900 ms after its timeout.*delete arrives 1\.1 s late/],
])('measures the delete of a job of %i ms against its timeout', async (jobMs, expected) => {
  for (const text of await getDrawnTexts('visibility-too-short', [[4_000, 'job-time', jobMs]]))
    expect(text).toMatch(expected);
});

it.each([
  ['requeue', /4 jobs ran out(.* lost){4}/],
  ['race-large-photo', /ended in time, but its delete/],
  ['ack-first', /deleted/],
  ['deploy-mid-job', /No renewal came within 20 s.*is killed.*grace period/],
  ['one-slow-worker', /worker 3 is 4× slower/],
  ['broken-worker', /worker 2 broken/],
  ['tune-checks', /lost jobs/],
  ['liveness-kills-busy', /check fails/],
  ['slow-spell', /retries\/s/],
  ['end-the-storm', /limit 8/],
  ['crash-before-commit', /session timeout/],
  ['finer-key', /overtakes|out of order/],
])('draws what the verdict of %s names: %s', async (preset, expected) => {
  for (const text of await getDrawnTexts(preset)) expect(text).toMatch(expected);
});

it.each<[string, string, Press[]]>([
  [
    'outage',
    'retry-at-once',
    [
      [5_000, 'outage'],
      [6_000, 'outage'],
    ],
  ],
  ['starts after', 'commit-first', [[9_500, 'kill-consumer']]],
  ['consumer 1', 'zombie', []],
])('draws “%s” after an attempt at the goal of %s', async (expected, preset, presses) => {
  for (const text of await getDrawnTexts(preset, presses)) expect(text).toContain(expected);
});

it('draws every rebalance that it counts', async () => {
  const fix = deployWithoutRebalances.wrong[1];
  const scenario = getWrongFixScenario(getPreset('static-members'), fix);
  const { facts } = await getLoaders('streams').outcome();
  const { still } = getStill(facts, { scenario, evidence: fix.evidence, rule: { when: [fix.failsWhen] } });
  for (const { lines } of drawLegibly(still)) {
    expect(lines).toContain('7 rebalances');
    expect(lines.join().match(/rebalance at/g)).toHaveLength(7);
  }
});
