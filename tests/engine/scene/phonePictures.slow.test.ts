import { describe, expect, it } from 'vitest';
import type { SceneLayout } from '#engine/scene/buildScene.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { SETUP_IDS } from '../../support/playground/driver.ts';
import {
  collectText,
  findCutOffText,
  findLayoutProblems,
  findLinksThroughLabels,
  findMarksOutsideDiscs,
  findSplitNumbers,
  type Screen,
} from './layoutProblems.ts';
import { getPlaygroundCases, PHONE_SCREENS, PLAYGROUND_SCREENS } from './playgroundCases.ts';
import { getPreset, getTexts, runTo } from './support.ts';

const { tall, short, ...OTHER_SCREENS } = PHONE_SCREENS;

/** Both heights get every moment, and the other phones take turns. */
function selectScreens(turn: number): [string, Screen][] {
  const others = Object.entries(OTHER_SCREENS);
  return [...Object.entries({ tall, short }), ...(IS_FULL_SWEEP ? others : [others[turn % others.length]!])];
}

const findProblems = ({ scene, layout }: { scene: Scene; layout: SceneLayout }, view: WorldView, screen: Screen) => [
  ...findLayoutProblems(scene, layout, view, screen),
  ...findCutOffText(scene, layout),
  ...findLinksThroughLabels(scene, layout, view),
  ...findMarksOutsideDiscs(scene),
  ...findSplitNumbers(scene),
];

const SETUPS = await Promise.all(SETUP_IDS.map(async (id) => [id, await getPlaygroundCases(id)] as const));

describe.each(SETUPS)('%s', (_, all) => {
  // The calmest picture, the fullest, and one that is split.
  const cases = all.filter(({ name }) => IS_FULL_SWEEP || /untouched, early|all controls, late|partition 2/.test(name));

  it.each(cases)('keeps links, labels and marks apart: $name', (testCase) => {
    const { run, drawPlaygroundFrame } = runTo(testCase.scenario, 0);
    const problems = testCase.momentsMs.flatMap((atMs, index) => {
      run.runUntil(msToMicros(atMs));
      return selectScreens(cases.indexOf(testCase) + index).flatMap(([name, screen]) =>
        findProblems(drawPlaygroundFrame(screen), run.view, screen).map(
          (problem) => `${name} at ${atMs} ms: ${problem}`,
        ),
      );
    });
    expect(problems).toEqual([]);
  });
});

const SCENARIOS = catalogue.presets.filter(({ preset }) => !preset!.startsWith('sandbox-'));

it.each(SCENARIOS)('keeps links, labels and marks apart in $preset', (scenario) => {
  const { opensAtMs = 0, untilMs } = scenario;
  const { run, draw } = runTo(scenario, 0);
  for (const atMs of [opensAtMs, (opensAtMs + untilMs) / 2, untilMs]) {
    run.runUntil(msToMicros(atMs));
    for (const [name, screen] of Object.entries({ tall, short }))
      expect(findProblems(draw(screen), run.view, screen), `${name} at ${atMs} ms`).toEqual([]);
  }
});

it.each([1_500, 90_000])('writes each server’s value with its key on every screen, at %i ms', (atMs) => {
  const { drawPlaygroundFrame } = runTo({ ...getPreset('sandbox-reads'), untilMs: atMs }, atMs);
  for (const [name, screen] of Object.entries({ ...PLAYGROUND_SCREENS, ...PHONE_SCREENS })) {
    const servers = drawPlaygroundFrame(screen).scene.nodes.filter(({ isRound }) => isRound);
    expect(
      servers.filter(({ marks }) => getTexts(marks).some((text) => /^x = \d+$/.test(text))),
      name,
    ).toHaveLength(5);
  }
});

it('gives the SQL and the rows of a tall picture a laptop’s text size', () => {
  const { nodes } = runTo(getPreset('sandbox-database'), 60_000).drawPlaygroundFrame(tall).scene;
  const texts = collectText(nodes.flatMap(({ marks }) => marks));
  const getPx = (start: string) => texts.find(({ text }) => text.startsWith(start))!.px;
  expect([getPx('SELECT'), getPx('done')]).toEqual([14, 14]);
});
