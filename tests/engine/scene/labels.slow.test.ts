import { expect, it } from 'vitest';
import type { Viewport } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { createViewport, getTexts, runTo } from './support.ts';

const onPhone = (viewport: Viewport): Viewport => ({ ...viewport, isPhone: true, isUpright: true });

/** The stage on a phone of 360 × 640: during a lesson’s run, and at its lowest. */
const RUNNING = onPhone(createViewport(360, 364, 0, 48));
const ABOVE_VERDICT = onPhone(createViewport(360, 290));
const PHONE_LANDSCAPE = { ...createViewport(508, 346, 0, 48), isPhone: true };
const PROJECTOR = { ...createViewport(813, 612, 64, 59), unit: 1.22 };

/** One side of a comparison, in the same four places. */
const SIDES = [
  onPhone(createViewport(360, 170)),
  onPhone(createViewport(360, 98)),
  onPhone(createViewport(508, 125)),
  { ...createViewport(406, 325), unit: 1.22 },
];

const MAX_RUN_MS = 20_000;

it.each(catalogue.worlds.map(({ id }) => id))(
  'truncates no label of %s, and crowds no ring above a verdict',
  (world) => {
    const problems = new Set<string>();
    for (const scenario of catalogue.presets.filter((preset) => preset.world === world)) {
      const { run, draw } = runTo(scenario, 0);
      const isCompared = scenario.compare !== undefined;
      for (const share of [0, 0.3, 1]) {
        run.runUntil(msToMicros(Math.round(share * Math.min(scenario.untilMs, MAX_RUN_MS))));
        for (const viewport of isCompared ? SIDES : [RUNNING, ABOVE_VERDICT, PHONE_LANDSCAPE, PROJECTOR]) {
          const { scene, layout } = draw(viewport, isCompared);
          const marks = [
            ...scene.background,
            ...[...scene.nodes, ...scene.staticObjects].flatMap(({ marks }) => marks),
          ];
          const where = `${scenario.preset}, ${viewport.size.width} × ${viewport.size.height}`;
          for (const text of getTexts(marks)) if (text.endsWith('…')) problems.add(`${where}: ${text}`);
          // A partition reserves wider boxes for labels than most of them fill, so its ring can be crowded and still legible.
          const isCrowded = layout.isCrowded && layout.partitionGroups.length === 0;
          if (viewport === ABOVE_VERDICT && isCrowded) problems.add(`${where}: crowded`);
        }
      }
    }
    expect([...problems]).toEqual([]);
  },
);
