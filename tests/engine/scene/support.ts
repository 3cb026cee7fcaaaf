import {
  buildScene,
  getLayoutKey,
  layoutScene,
  type SceneDescription,
  type SceneLayout,
  type SceneOptions,
} from '#engine/scene/buildScene.ts';
import { isDeepEqual } from '#engine/scene/parts/isDeepEqual.ts';
import type { Mark, Scene, Viewport } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { startPictureRun } from '../../support/leanRuns.ts';
import { stages } from '../../support/stages.ts';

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

/** A layout without its cache and its groups' functions. */
const getGeometry = ({ cache, placements, groups, ...rest }: SceneLayout) => ({
  ...rest,
  groups: groups.map((group) => group.placements),
});

/** Runs a scenario up to a moment, and returns functions that draw it. */
export function runTo(scenario: Scenario, atMs: number, stage: SceneDescription = stages[scenario.world]!) {
  const run = startPictureRun(scenario);
  run.runUntil(msToMicros(atMs));
  const { view } = run;
  const fold = <State>(id: string): State => run.foldState(id) as State;
  const getLink = getWorld(scenario.world)!.kernel.link;
  const defaults = { drops: [], fold, getLink, isCompared: false, script: scenario.script, introduction: scenario };
  const layouts = new Map<string, SceneLayout>();

  function draw(viewport: Viewport, isCompared = false, more: Partial<SceneOptions> = {}) {
    const options = { ...defaults, isCompared, ...more };
    const layout = layoutScene(stage, view, options, viewport);
    return { layout, scene: buildScene(stage, layout, view, view.nowMicros, options) };
  }

  /** For sweeps over many moments. Like the page, it redraws only what has changed, unless something has moved. */
  function drawPlaygroundFrame(viewport: Viewport) {
    const options = { ...defaults, isPlayground: true };
    const key = getLayoutKey(stage, { view, ...options }, viewport);
    const earlier = layouts.get(key);
    const fresh = layoutScene(stage, view, options, viewport);
    const isUnmoved = earlier !== undefined && isDeepEqual(getGeometry(earlier), getGeometry(fresh));
    const layout = isUnmoved ? { ...fresh, cache: earlier.cache } : fresh;
    layouts.set(key, layout);
    return { layout, scene: buildScene(stage, layout, view, view.nowMicros, options) };
  }

  return { run, draw, drawPlaygroundFrame };
}

export const getTexts = (marks: readonly Mark[]): string[] =>
  marks.flatMap(({ text, marks: inner = [] }) => text ?? getTexts(inner));

export const getLegendTexts = ({ staticObjects }: Pick<Scene, 'staticObjects'>): string[] =>
  getTexts(staticObjects.find(({ key }) => key === 'legend')?.marks ?? []);

const PROJECTOR_UNIT = 19.5552 / 16;

/**
 * The stage during a run with the panel open, and each side's stage in a comparison. Measured in Chromium: the
 * projector theme at 1280 × 720, a laptop at 1366 × 650 and a phone at 390 × 664.
 */
export const SCREENS = {
  projector: {
    single: { ...createViewport(813, 612, 52 * PROJECTOR_UNIT, 48 * PROJECTOR_UNIT), unit: PROJECTOR_UNIT },
    compared: { ...createViewport(406, 325), unit: PROJECTOR_UNIT },
  },
  laptop: { single: createViewport(938, 546, 52, 48), compared: createViewport(469, 326) },
  phone: {
    single: { ...createViewport(390, 388, 0, 48), isPhone: true, isUpright: true },
    compared: { ...createViewport(390, 162), isPhone: true, isUpright: true },
  },
} as const;

/** The ids of a node's faded cards. In a queue, these are its hidden jobs. */
export const getFadedIds = ({ marks }: { readonly marks: readonly Mark[] }): number[] =>
  marks.flatMap(({ key, marks: inner = [] }) =>
    inner.some((mark) => mark.key === 'faded') ? Number(key!.split(' ')[1]) : getFadedIds({ marks: inner }),
  );
