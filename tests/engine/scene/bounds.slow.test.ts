import { expect, it } from 'vitest';
import { contains, overlap } from '#engine/scene/parts/box.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { createViewport, EMBED, getPreset, getTexts, PHONE, runTo } from './support.ts';

const SMALL_VIEWPORTS = [
  PHONE,
  EMBED,
  createViewport(318, 376, 52, 48),
  createViewport(388, 306, 52, 48),
  // A short embed has its actions beside the stage.
  { ...createViewport(276, 246, 0, 48), unit: 0.7 },
];

it.each(catalogue.worlds.map(({ id }) => id))('cuts off nothing of %s on phones and in small embeds', (world) => {
  const problems = catalogue.presets
    .filter((scenario) => scenario.world === world)
    .flatMap((scenario) => {
      const { draw } = runTo(scenario, Math.min(scenario.untilMs / 2, 10_000));
      const isCompared = scenario.compare !== undefined;
      return SMALL_VIEWPORTS.flatMap((whole) => {
        const viewport = isCompared
          ? { ...createViewport(whole.size.width, whole.size.height / 2 - 50), unit: whole.unit }
          : whole;
        const { scene, layout } = draw(viewport, isCompared);
        const objects = [...scene.nodes, ...scene.staticObjects];
        const outside = objects.filter(({ key, box, cards }) =>
          [box, ...cards.map((card) => card.box)].some(
            (part) => !contains(key === 'legend' ? { ...viewport.size, x: 0, y: 0 } : layout.bounds, part, 1),
          ),
        );
        const covered = scene.staticObjects.filter(({ cards }) =>
          cards.some(({ box }) => scene.nodes.some(({ body }) => overlap(box, body))),
        );
        return [...outside, ...covered].map(
          ({ key }) => `${scenario.preset}, ${JSON.stringify(viewport.size)}: ${key}`,
        );
      });
    });
  expect(problems).toEqual([]);
});

it('counts the lost photos that do not fit on the floor', () => {
  const [floor] = runTo(getPreset('naive'), 20_000).draw(PHONE).scene.staticObjects;
  const texts = getTexts(floor!.marks);
  const lost = Number.parseInt(texts.find((text) => text.includes('lost'))!, 10);
  expect(texts).toContain(`+${lost - floor!.cards.length}`);
});
