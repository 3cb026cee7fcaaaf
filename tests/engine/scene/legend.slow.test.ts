import { describe, expect, it } from 'vitest';
import type { Viewport } from '#engine/scene/scene.ts';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { createSession } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { stages } from '../../support/stages.ts';
import { PLAYGROUND_SCREENS, PLAYGROUNDS } from './playgroundCases.ts';
import { createViewport, getLegendTexts, getPreset, runTo } from './support.ts';

const FRAME_MS = 100;

/** Opens a playground. `play` returns the scene of each frame. */
function openPlayground(preset: string, viewport: Viewport) {
  let nowMs = 0;
  const scenario = getPreset(preset);
  const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
  const session = createSession({ world, scenario, isPlayground: true, now: () => 0 });
  const controller = createSceneController(session, stages[world.id]!, viewport, undefined, () => nowMs);
  session.getState().play();
  const play = (seconds: number) =>
    Array.from({ length: (seconds * 1_000) / FRAME_MS }, () => {
      nowMs += FRAME_MS;
      session.getState().advance(FRAME_MS);
      controller.renew();
      return controller.picture();
    });
  return { session, controller, play };
}

const countChanges = (values: readonly unknown[]) =>
  values.filter((value, i) => i > 0 && value !== values[i - 1]).length;

describe.each(PLAYGROUNDS)('the legend of %s', (preset) => {
  it.each(['laptop', 'phone'] as const)('stands still in an untouched run on a %s', (screen) => {
    const lines = openPlayground(preset, PLAYGROUND_SCREENS[screen])
      .play(30)
      .map((scene) => getLegendTexts(scene).join());
    expect(lines[0]).not.toBe('');
    expect([...new Set(lines)]).toEqual([lines[0]]);
  });

  it('names a cut link, and neither flickers nor moves the picture', () => {
    const { session, controller, play } = openPlayground(preset, PLAYGROUND_SCREENS.laptop);
    const links = controller.getLinks();
    const { from, to } = links[1] ?? links[0]!;
    session.getState().perform({ do: 'cut', from, to, bothWays: true });
    const scenes = play(30).slice(1);
    const lines = scenes.map(getLegendTexts);
    expect(lines.at(-1)).toContain('cut link');
    // Every appearance lasts at least 6 s.
    for (const label of new Set(lines.flat()))
      expect(countChanges(lines.map((line) => line.includes(label))), label).toBeLessThanOrEqual(10);
    expect(countChanges(scenes.map(({ nodes }) => JSON.stringify(nodes.map(({ box }) => box))))).toBe(0);
  });

  it('is left out of comparisons, stills and low stages', () => {
    const { draw } = runTo(getPreset(preset), 1_000);
    const { laptop } = PLAYGROUND_SCREENS;
    for (const { layout } of [
      draw(laptop, true),
      draw(laptop, false, { isStill: true }),
      draw(createViewport(1_000, 291)),
    ])
      expect(layout.legendBox).toBeUndefined();
  });
});

it('names lost messages without a break while they occur, and not for long afterwards', () => {
  const { session, play } = openPlayground('sandbox-leader', PLAYGROUND_SCREENS.laptop);
  const setLoss = (value: number) =>
    session.getState().perform({ do: 'set', parameter: 'messageLossProbability', value });
  const healthy = play(1);
  setLoss(0.5);
  expect(countChanges([...healthy, ...play(30)].map((scene) => getLegendTexts(scene).includes('lost message')))).toBe(
    1,
  );
  setLoss(0);
  expect(getLegendTexts(play(10).at(-1)!)).not.toContain('lost message');
});

it('names only the forms of message that shared state draws', () => {
  const getLine = (preset: string, viewport: Viewport) =>
    getLegendTexts(runTo(getPreset(preset), 0).draw(viewport, false, { isPlayground: true }).scene);
  expect(getLine('sandbox-database', PLAYGROUND_SCREENS.laptop)).toContain('write');
  expect(getLine('sandbox-database', PLAYGROUND_SCREENS.laptop)).not.toContain('commit');
  expect(getLine('lose-a-like', PLAYGROUND_SCREENS.laptop)).toContain('commit');
  expect(getLine('sandbox-database', PLAYGROUND_SCREENS.phone)).not.toContain('write');
});
