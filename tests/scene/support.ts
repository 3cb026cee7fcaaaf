import { startRun } from '../../src/analysis/run.ts';
import { buildScene, layoutScene, type SceneDescription, type SceneOptions } from '../../src/scene/buildScene.ts';
import type { Mark, Scene, Viewport } from '../../src/scene/scene.ts';
import { msToMicros } from '../../src/simulation/kernel/time.ts';
import type { Scenario } from '../../src/simulation/scenarios/types.ts';
import { catalogue } from '../../src/worlds/registry/library.ts';
import { stages } from '../support/stages.ts';

export const createViewport = (width: number, height: number, top = 0, bottom = 0): Viewport => ({
  size: { width, height },
  unit: 1,
  insets: { top, bottom },
});

export const LAPTOP = createViewport(1310, 546, 52, 48);
export const PHONE = createViewport(390, 440, 0, 48);
/** An embed of the default height on a phone. */
export const EMBED = createViewport(388, 376, 52, 48);

export const getPreset = (id: string): Scenario => catalogue.presets.find(({ preset }) => preset === id)!;

/** Runs a scenario up to a moment, and returns a function that draws it. */
export function runTo(scenario: Scenario, atMs: number, stage: SceneDescription = stages[scenario.world]!) {
  const run = startRun(scenario, catalogue.worlds.find(({ id }) => id === scenario.world)!);
  run.runUntil(msToMicros(atMs));
  const draw = (viewport: Viewport, isCompared = false, more: Partial<SceneOptions> = {}) => {
    const options = {
      drops: [],
      fold: <State>(id: string): State => run.foldState(id) as State,
      isCompared,
      script: scenario.script,
      introduction: scenario,
      ...more,
    };
    const layout = layoutScene(stage, run.view, options, viewport);
    return { layout, scene: buildScene(stage, layout, run.view, run.view.nowMicros, options) };
  };
  return { run, draw };
}

export const getTexts = (marks: readonly Mark[]): string[] =>
  marks.flatMap(({ text, marks: inner = [] }) => text ?? getTexts(inner));

export const getLegendTexts = ({ staticObjects }: Pick<Scene, 'staticObjects'>): string[] =>
  getTexts(staticObjects.find(({ key }) => key === 'legend')?.marks ?? []);

const WALL_UNIT = 19.5552 / 16;

/**
 * The stage during a run with the panel open, and each side's stage in a comparison. Measured in Chromium: the
 * projector theme at 1280 × 720, a laptop at 1366 × 650 and a phone at 390 × 664.
 */
export const SCREENS = {
  wall: {
    single: { ...createViewport(813, 612, 52 * WALL_UNIT, 48 * WALL_UNIT), unit: WALL_UNIT },
    compared: { ...createViewport(406, 325), unit: WALL_UNIT },
  },
  laptop: { single: createViewport(938, 546, 52, 48), compared: createViewport(469, 326) },
  phone: {
    single: { ...createViewport(390, 388, 0, 48), isPhone: true, isUpright: true },
    compared: { ...createViewport(390, 162), isPhone: true, isUpright: true },
  },
} as const;
